package folkmoot.workflow;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Keeps a method that only Folkmoot calls out of the published API. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Internal {}
