package folkmoot.entity.json;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the collections of Scala by reflection, since the client does not depend on Scala. */
final class ScalaCollections {
  private ScalaCollections() {}

  static boolean isOne(Object value) {
    return value.getClass().getName().startsWith("scala.collection.")
        && trait("Iterable", value).isInstance(value);
  }

  /** Returns the first of the traits that decide how a collection behaves. */
  static Class<?> kind(Object collection) {
    return Stream.of("SortedMap", "SortedSet", "Map", "Set", "Seq", "Iterable")
        .<Class<?>>map(name -> trait(name, collection))
        .filter(trait -> trait.isInstance(collection))
        .findFirst()
        .orElseThrow();
  }

  private static Class<?> trait(String name, Object value) {
    try {
      return Class.forName("scala.collection." + name, false, value.getClass().getClassLoader());
    } catch (ClassNotFoundException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Returns its elements in their order. Those of a map are pairs. */
  static List<Object> elements(Object collection) {
    try {
      Method open = trait("Iterable", collection).getMethod("iterator");
      Object iterator = open.invoke(collection);
      Method hasNext = open.getReturnType().getMethod("hasNext");
      Method next = open.getReturnType().getMethod("next");
      List<Object> elements = new ArrayList<>();
      while ((Boolean) hasNext.invoke(iterator)) elements.add(next.invoke(iterator));
      return elements;
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
