package folkmoot.entity.json;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the collections of Scala by reflection, since the client does not depend on Scala. */
final class ScalaCollections {
  private static final Pattern BASIC_ORDERING =
      Pattern.compile("scala\\.math\\.Ordering\\$\\w+\\$");

  private static final ClassValue<Map<String, Class<?>>> SUPERTYPES =
      new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> type) {
          Map<String, Class<?>> byName = new HashMap<>(Map.of(type.getName(), type));
          if (type.getSuperclass() != null) byName.putAll(get(type.getSuperclass()));
          for (Class<?> trait : type.getInterfaces()) byName.putAll(get(trait));
          return byName;
        }
      };

  private ScalaCollections() {}

  static boolean isOne(Object value) {
    return value.getClass().getName().startsWith("scala.collection.")
        && trait("Iterable", value) != null;
  }

  /** Tells whether a class is that of a collection, an option or a tuple. */
  static boolean isContainer(Class<?> type) {
    return type.getName().startsWith("scala.")
        && (type.getName().startsWith("scala.Tuple")
            || SUPERTYPES.get(type).containsKey("scala.Option")
            || SUPERTYPES.get(type).containsKey("scala.collection.Iterable"));
  }

  static List<Object> contents(Object container) {
    return trait("Iterable", container) == null
        ? ScalaProducts.elements(container)
        : elements(container);
  }

  static boolean isSet(Class<?> type) {
    return type.getName().startsWith("scala.")
        && SUPERTYPES.get(type).containsKey("scala.collection.Set");
  }

  /** Returns the first of the traits that decide how a collection behaves. */
  static Class<?> kind(Object collection) {
    return Stream.of("SortedMap", "SortedSet", "Map", "Set", "Seq", "Iterable")
        .<Class<?>>map(name -> trait(name, collection))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  /** Tells whether its order is that of hash codes, on which no program can rely. */
  static boolean isHashed(Object collection) {
    return collection.getClass().getSimpleName().startsWith("Hash");
  }

  static boolean hasDefault(Object collection) {
    return collection.getClass().getSimpleName().equals("WithDefault");
  }

  /** Both must be of one kind. Jackson gives a sorted collection the natural order. */
  static boolean losesOrdering(Object given, Object read) {
    if (!kind(given).getSimpleName().startsWith("Sorted")) return false;
    Class<?> ordering = orderingOf(given);
    return ordering != orderingOf(read) && !isNatural(ordering);
  }

  /** Scala makes the ordering of a comparable class beside the one that wraps any comparator. */
  private static boolean isNatural(Class<?> ordering) {
    return BASIC_ORDERING.matcher(ordering.getName()).matches()
        || (ordering.getName().startsWith("scala.math.LowPriorityOrderingImplicits")
            && Stream.of(ordering.getDeclaredFields())
                .noneMatch(field -> field.getType() == Comparator.class));
  }

  private static Class<?> orderingOf(Object sorted) {
    try {
      return trait("SortedOps", sorted).getMethod("ordering").invoke(sorted).getClass();
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** Returns null if the value does not have that trait. */
  private static Class<?> trait(String name, Object value) {
    return SUPERTYPES.get(value.getClass()).get("scala.collection." + name);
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
