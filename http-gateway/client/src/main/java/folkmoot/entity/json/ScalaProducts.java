package folkmoot.entity.json;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/** Reads the case classes, options and tuples of Scala by reflection. */
final class ScalaProducts {
  private ScalaProducts() {}

  static boolean isTuple(Object value) {
    return value.getClass().getName().startsWith("scala.Tuple");
  }

  static List<Object> elements(Object tuple) {
    try {
      return ask(tuple, "productElement");
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** Tells whether a field is a parameter of a case class, and not a lazy value in its body. */
  static boolean isElement(Object owner, Field field) {
    try {
      return ask(owner, "productElementName").contains(field.getName());
    } catch (ReflectiveOperationException noProduct) {
      return false;
    }
  }

  private static List<Object> ask(Object product, String methodOfIndex)
      throws ReflectiveOperationException {
    Class<?> type = product.getClass();
    int arity = (Integer) type.getMethod("productArity").invoke(product);
    List<Object> answers = new ArrayList<>(arity);
    for (int index = 0; index < arity; index++)
      answers.add(type.getMethod(methodOfIndex, int.class).invoke(product, index));
    return answers;
  }
}
