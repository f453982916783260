package folkmoot.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Keeps a package, a type or a member from adding to the published API. The mark of a package or a
 * type holds for all that is declared in it.
 *
 * <p>What {@code docs/published-api.txt} lists stays published, also under this mark. All else may
 * change in any release: so a release may add a record to a sealed type with this mark.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({
  ElementType.PACKAGE,
  ElementType.TYPE,
  ElementType.CONSTRUCTOR,
  ElementType.METHOD,
  ElementType.FIELD
})
public @interface Internal {}
