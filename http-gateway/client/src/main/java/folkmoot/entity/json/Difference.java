package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.function.UnaryOperator;

/**
 * Names the first place at which a value that was read from JSON is not the one that was written.
 * It looks at the fields, because many classes have no {@code equals}, and that of collections
 * ignores their order. Inside this class, null stands for no difference.
 *
 * @param path of the field, such as {@code .lines[2].price}; empty for the value itself
 * @param what ends a sentence about that field
 */
record Difference(String path, String what) {
  private static final int SHOWN_CHARS = 40;
  private static final String NO_COMPARATOR = "comes back without its comparator";
  private static final String NO_DEFAULT = "comes back without its default value";
  private static final Set<String> KOTLIN_MAPS_WITH_DEFAULTS =
      Set.of(
          "kotlin.collections.MapWithDefaultImpl", "kotlin.collections.MutableMapWithDefaultImpl");

  static Optional<Difference> between(Object given, Object read) {
    return Optional.ofNullable(new Search(true).compare(given, read));
  }

  /** Ignores the order of sets, which a mapper of the user reads as it likes. */
  static Optional<Difference> exceptInOrder(Object given, Object read) {
    return Optional.ofNullable(new Search(false).compare(given, read));
  }

  /** Tells what a container loses if only its elements are written. */
  static Optional<Difference> ofContainer(Object given) {
    if (ScalaCollections.isOne(given) && ScalaCollections.hasDefault(given))
      return Optional.of(here(NO_DEFAULT));
    return Optional.ofNullable(new Search(true).lostByContainer(given, List.of()));
  }

  static Difference unreadable(JsonMappingException failure) {
    return new Difference(
        EntityJson.pathOf(failure), "cannot be read again: " + failure.getOriginalMessage());
  }

  static Difference notWritten(Field field) {
    return here("is not written: give it a getter, or make it transient")
        .below("." + field.getName());
  }

  static Difference here(String what) {
    return new Difference("", what);
  }

  private static Difference ofClasses(Object given, Object read) {
    return here(
        "is a " + given.getClass().getName() + " and comes back as a " + read.getClass().getName());
  }

  private static Difference ofValues(Object given, Object read) {
    if (given != null
        && read != null
        && given.getClass() != read.getClass()
        && shown(given).equals(shown(read))) return ofClasses(given, read);
    return here("is " + shown(given) + " and comes back as " + shown(read));
  }

  private static Difference ofSizes(int given, int read) {
    return here("has " + given + " elements and comes back with " + read);
  }

  private Difference below(String step) {
    return new Difference(step + path, what);
  }

  private static String shown(Object value) {
    String text = String.valueOf(value);
    return text.codePointCount(0, text.length()) <= SHOWN_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS)) + "…";
  }

  private static final class Search {
    /** Objects other than records may refer to their parents. */
    private Set<Object> visited;

    private final boolean countsOrderOfSets;

    Search(boolean countsOrderOfSets) {
      this.countsOrderOfSets = countsOrderOfSets;
    }

    @SuppressWarnings("ReferenceEquality") // It is a short cut.
    Difference compare(Object given, Object read) {
      if (given == read) return null;
      if (given == null)
        return read instanceof NullNode || Optional.empty().equals(read)
            ? null
            : ofValues(null, read);
      if (read == null) return ofValues(given, null);
      if (given instanceof Record && given.getClass() == read.getClass())
        return objects(given, read);
      if (given instanceof String || given instanceof Long || given instanceof Integer)
        return leaves(given, read);
      if (given instanceof JsonNode tree && read instanceof JsonNode other)
        return tree.equals(Search::compareScalars, other) ? null : ofValues(given, read);
      if (given instanceof Optional<?> some && read instanceof Optional<?> other)
        return some.isPresent() != other.isPresent()
            ? ofValues(given, read)
            : compare(some.orElse(null), other.orElse(null));
      Difference lost = lostByContainer(given, read);
      if (lost != null) return lost;
      if (given instanceof Map<?, ?> map && read instanceof Map<?, ?> other)
        return maps(map, other);
      if (given instanceof Collection<?> items && read instanceof Collection<?> other)
        return collections(items, other);
      if (given instanceof Object[] items && read instanceof Object[] other)
        return collections(Arrays.asList(items), Arrays.asList(other));
      if (Shape.isOfTheJdk(given.getClass())) return leaves(given, read);
      if (ScalaCollections.isOne(given) && ScalaCollections.isOne(read))
        return ofScala(given, read);
      // A tuple of numbers has a class of its own, and comes back as a plain one.
      if (ScalaProducts.isTuple(given) && ScalaProducts.isTuple(read))
        return collections(ScalaProducts.elements(given), ScalaProducts.elements(read));
      if (given.getClass() != read.getClass()) return ofClasses(given, read);
      if (visited == null) visited = Collections.newSetFromMap(new IdentityHashMap<>());
      return visited.add(given) ? objects(given, read) : null;
    }

    private Difference lostByContainer(Object given, Object read) {
      if (!(given instanceof Map || given instanceof Collection)) return null;
      if (!isNatural(comparatorOf(given)) && isNatural(comparatorOf(read)))
        return here(NO_COMPARATOR);
      if (KOTLIN_MAPS_WITH_DEFAULTS.contains(given.getClass().getName())) return here(NO_DEFAULT);
      if (!Shape.extendsAContainerOfTheJdk(given.getClass())) return null;
      for (Field field : Shape.of(given.getClass()).fields())
        if (given.getClass() != read.getClass()
            || compare(Shape.valueOf(field, given), Shape.valueOf(field, read)) != null)
          return here("comes back without its field " + field.getName());
      return null;
    }

    private static Comparator<?> comparatorOf(Object container) {
      if (container instanceof SortedMap<?, ?> map) return map.comparator();
      return container instanceof SortedSet<?> set ? set.comparator() : null;
    }

    /** A tree does not keep the width of its numbers. */
    private static int compareScalars(JsonNode given, JsonNode read) {
      if (given.equals(read)) return 0;
      if (!given.isNumber() || !read.isNumber()) return 1;
      return new BigDecimal(given.asText()).compareTo(new BigDecimal(read.asText()));
    }

    private static Difference leaves(Object given, Object read) {
      if (Objects.deepEquals(given, read)) return null;
      if (given.getClass() != read.getClass()) return ofClasses(given, read);
      return !hasEquals(given) && json(given).equals(json(read)) ? null : ofValues(given, read);
    }

    private static boolean hasEquals(Object value) {
      try {
        return value.getClass().getMethod("equals", Object.class).getDeclaringClass()
            != Object.class;
      } catch (NoSuchMethodException impossible) {
        throw new IllegalStateException(impossible);
      }
    }

    private static String json(Object value) {
      try {
        return EntityJson.MAPPER.writeValueAsString(value);
      } catch (JsonProcessingException noData) {
        return "";
      }
    }

    private Difference objects(Object given, Object read) {
      Shape shape = Shape.of(given.getClass());
      if (shape.fields().isEmpty())
        return json(given).equals(json(read)) ? null : ofValues(given, read);
      for (Field field : shape.fields()) {
        Difference found = compare(Shape.valueOf(field, given), Shape.valueOf(field, read));
        if (found == null) continue;
        // The equals of Scala ignores the class of a number, and the order of a collection.
        if (ScalaProducts.isElement(given, field)) return found.below("." + field.getName());
        if (field.getType() == MathContext.class) return found.below("." + field.getName());
        // The equals that Kotlin and Scala generate ignores the fields in the body of a class.
        if (SealedTypes.isLikeRecord(given.getClass()) && !Shape.isLazy(field))
          return shape.isWritten(field) ? found.below("." + field.getName()) : notWritten(field);
        // A class may round a number that it writes, and its equals then says that this is the
        // same.
        if (found.path().isEmpty()
            && !shape.isLeftOut(field)
            && Shape.valueOf(field, given) instanceof Comparable
            && !(given instanceof Record)
            && given.equals(read)) continue;
        if (shape.isWritten(field)) return found.below("." + field.getName());
        // The class itself may say that a cache does not count. Its equals may also compare only
        // an id, so it does not excuse other fields.
        if (shape.isLeftOut(field) || !given.equals(read)) return notWritten(field);
      }
      return null;
    }

    private Difference collections(Collection<?> given, Collection<?> read) {
      if ((given instanceof List && !(read instanceof List))
          || (given instanceof Set && !(read instanceof Set))
          || (given instanceof PriorityQueue && !(read instanceof PriorityQueue)))
        return ofClasses(given, read);
      if (given instanceof PriorityQueue<?> queue && !isNatural(queue.comparator()))
        return here(NO_COMPARATOR);
      if (given instanceof SortedSet<?> sorted
          && read instanceof SortedSet<?> other
          && isNatural(sorted.comparator()) != isNatural(other.comparator()))
        return here(NO_COMPARATOR);
      if (given.size() != read.size()) return ofSizes(given.size(), read.size());
      Iterator<?> others = inOrderOf(given, read).iterator();
      int index = 0;
      for (Object item : given) {
        Difference found = compare(item, others.next());
        if (found != null) return found.below("[" + index + "]");
        index++;
      }
      return null;
    }

    /** Its class is a detail, such as that of a short map, unless it keeps the elements sorted. */
    private Difference ofScala(Object given, Object read) {
      if (ScalaCollections.kind(given) != ScalaCollections.kind(read))
        return ofClasses(given, read);
      if (ScalaCollections.hasDefault(given)) return here(NO_DEFAULT);
      if (ScalaCollections.losesOrdering(given, read)) return here(NO_COMPARATOR);
      List<Object> items = ScalaCollections.elements(given);
      List<Object> others = ScalaCollections.elements(read);
      return ScalaCollections.isHashed(given)
          ? collections(new HashSet<>(items), new HashSet<>(others))
          : collections(items, others);
    }

    private Difference maps(Map<?, ?> given, Map<?, ?> read) {
      if (given instanceof SortedMap<?, ?> sorted
          && read instanceof SortedMap<?, ?> other
          && isNatural(sorted.comparator()) != isNatural(other.comparator()))
        return here(NO_COMPARATOR);
      if (given.size() != read.size()) return ofSizes(given.size(), read.size());
      // In a map with the order of access, each get moves an entry.
      Iterator<?> others = new ArrayList<>(inOrderOf(given.keySet(), read.keySet())).iterator();
      for (Map.Entry<?, ?> entry : given.entrySet()) {
        Object key = entry.getKey();
        Object readKey = others.next();
        Difference found = compare(key, readKey);
        if (found != null) return here("has a key that " + found.what());
        found = compare(entry.getValue(), read.get(readKey));
        if (found != null) return found.below("[" + shown(key) + "]");
      }
      return null;
    }

    private static boolean isNatural(Comparator<?> order) {
      return order == null || order.equals(Comparator.naturalOrder());
    }

    /** Pairs the elements of sets that have no order: by equals, or else by their JSON. */
    private Collection<?> inOrderOf(Collection<?> given, Collection<?> read) {
      if (!(given instanceof Set)
          || given.size() < 2
          || (countsOrderOfSets && given.spliterator().hasCharacteristics(Spliterator.ORDERED)))
        return read;
      UnaryOperator<Object> identity = read.containsAll(given) ? item -> item : Search::json;
      Map<Object, List<Object>> alike = new HashMap<>();
      for (Object item : read)
        alike.computeIfAbsent(identity.apply(item), first -> new ArrayList<>(1)).add(item);
      List<Object> paired = new ArrayList<>(given.size());
      for (Object item : given) {
        List<Object> others = alike.get(identity.apply(item));
        if (others == null || others.isEmpty()) return read;
        paired.add(others.removeLast());
      }
      return paired;
    }
  }
}
