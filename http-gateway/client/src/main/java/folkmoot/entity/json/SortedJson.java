package folkmoot.entity.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ArrayNode;
import folkmoot.entity.json.ExactNumbers.Printer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;

/**
 * Writes a command with its maps and sets in one order. Only the class tells a set from a list.
 * Only {@link #withSortedSets} runs the user's code. Doubles have the {@linkplain Java17Digits
 * digits of Java 17}, so no hash of these texts depends on the Java that runs.
 */
public final class SortedJson {
  private static final JavaType UNKNOWN = EntityJson.MAPPER.constructType(Object.class);

  static final SortedJson WITHOUT_MODULES = new SortedJson(EntityJson.MAPPER);

  private final ClassValue<Map<String, JavaType>> fieldsByClass =
      new ClassValue<>() {
        @Override
        protected Map<String, JavaType> computeValue(Class<?> type) {
          return fieldsOf(EntityJson.MAPPER.constructType(type));
        }
      };

  private final ClassValue<Boolean> mayDiffer =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return mayBeUnordered(EntityJson.MAPPER.constructType(type), new HashSet<>());
        }
      };

  private final ObjectMapper mapper;
  private final DoubleFunction<String> digits;
  private final ObjectReader trees;
  private final SortedJson shortest;

  /** Takes the mapper that knows the fields of the classes, and the types of these. */
  SortedJson(ObjectMapper mapper) {
    this(mapper, Java17Digits::of, new SortedJson(mapper, Double::toString, null));
  }

  private SortedJson(ObjectMapper mapper, DoubleFunction<String> digits, SortedJson shortest) {
    this.mapper = mapper;
    this.digits = digits;
    this.shortest = shortest == null ? this : shortest;
    trees =
        EntityJson.MAPPER
            .readerFor(JsonNode.class)
            .withAttribute(Printer.class, new Printer(digits));
  }

  /** Returns the form of the digests that 1.1.0 has stored on Java 19 or newer. */
  public SortedJson withShortestDigits() {
    return shortest;
  }

  /** Returns nothing if the command has no map or set with several elements, or is no JSON. */
  public Optional<String> of(Class<?> command, byte[] json) {
    try {
      if (!mayDiffer.get(command)) return Optional.empty();
      Sorting sorting = new Sorting();
      String text = sorting.text(trees.readTree(json), EntityJson.MAPPER.constructType(command));
      return sorting.isUnordered ? Optional.of(text) : Optional.empty();
    } catch (IOException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Sorts a command, and leaves out what a version without a field would not have sent: null, and 0
   * or false unless the field could be null instead. It returns nothing if the command is no JSON.
   */
  public Optional<String> withoutDefaults(Class<?> command, byte[] json) {
    try {
      Sorting sorting = new Sorting();
      sorting.dropsDefaults = true;
      return Optional.of(
          sorting.text(trees.readValue(json), EntityJson.MAPPER.constructType(command)));
    } catch (IOException | IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  private static boolean isDefault(JsonNode value, JavaType declared) {
    return value.isNull()
        || ((declared == null || declared.isPrimitive()) && NewerJson.isAbsent(value));
  }

  /** Sorts any value, also the fields of its records. Stored nonces depend on the result. */
  public static String always(Class<?> type, byte[] json) {
    if (json.length == 0) return "";
    try {
      return WITHOUT_MODULES.new Sorting()
          .text(WITHOUT_MODULES.trees.readValue(json), EntityJson.MAPPER.constructType(type));
    } catch (IOException | IllegalArgumentException unsortable) {
      return new String(json, UTF_8);
    }
  }

  /** Writes a value with all its sets in one order, also those in a field of the type Object. */
  public static byte[] withSortedSets(ObjectMapper mapper, Object value) {
    return withSortedSets(mapper, value, /* sortsScalaSets= */ false);
  }

  /** Does the same, and may sort the sets of Scala, which stored nonces have in their own order. */
  public static byte[] withSortedSets(ObjectMapper mapper, Object value, boolean sortsScalaSets) {
    try {
      return sortSets(mapper, value, sortsScalaSets);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private static byte[] sortSets(ObjectMapper mapper, Object value, boolean sortsScalaSets)
      throws IOException {
    Deque<JsonPointer> innerSetsFirst = new ArrayDeque<>();
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    try (JsonGenerator noting =
        new JsonGeneratorDelegate(Java17Json.printing(mapper.createGenerator(json)), false) {
          @Override
          public void writeStartArray(Object elements, int size) throws IOException {
            super.writeStartArray(elements, size);
            if (elements instanceof Set || isScalaSet(elements)) noteSet();
          }

          @Override
          public void writeStartArray(Object elements) throws IOException {
            super.writeStartArray(elements);
            if (isScalaSet(elements)) noteSet();
          }

          private boolean isScalaSet(Object elements) {
            return sortsScalaSets
                && elements != null
                && ScalaCollections.isSet(elements.getClass());
          }

          private void noteSet() {
            innerSetsFirst.push(getOutputContext().getParent().pathAsPointer());
          }
        }) {
      mapper.writeValue(noting, value);
    }
    if (innerSetsFirst.isEmpty()) return json.toByteArray();
    JsonNode tree = WITHOUT_MODULES.trees.readValue(json.toByteArray());
    for (JsonPointer place : innerSetsFirst)
      if (tree.at(place) instanceof ArrayNode set) {
        List<JsonNode> elements = new ArrayList<>();
        set.forEach(elements::add);
        elements.sort(
            Comparator.comparing(element -> WITHOUT_MODULES.new Sorting().text(element, UNKNOWN)));
        set.removeAll().addAll(elements);
      }
    return Java17Json.of(
        EntityJson.MAPPER.writer(), tree, EntityJson.MAPPER.writeValueAsBytes(tree));
  }

  /** The stored digests and nonces of types without modules know only what the JVM calls sealed. */
  private List<Class<?>> membersOf(Class<?> type) {
    if (type.isSealed()) return List.of(type.getPermittedSubclasses());
    return mapper.equals(EntityJson.MAPPER) ? List.of() : SealedTypes.subclasses(type);
  }

  private static boolean isSet(JavaType type) {
    return type.isTypeOrSubTypeOf(Set.class) || ScalaCollections.isSet(type.getRawClass());
  }

  private static boolean isOpen(JavaType type) {
    return type.isJavaLangObject() || type.isTypeOrSubTypeOf(JsonNode.class);
  }

  private boolean mayBeUnordered(JavaType type, Set<JavaType> seen) {
    if (type.isMapLikeType() || isSet(type) || isOpen(type)) return true;
    if (type.hasContentType() && type.getContentType() != null)
      return mayBeUnordered(type.getContentType(), seen);
    // The fields of subclasses are not known.
    if (type.isAbstract()
        && !type.getRawClass().isSealed()
        && !Shape.isOfTheJdk(type.getRawClass())) return true;
    if (wrapped(type).isPresent())
      return seen.add(type) && mayBeUnordered(wrapped(type).get(), seen);
    // A generic class may contain itself with ever longer arguments.
    return seen.size() > 1000
        || (seen.add(type)
            && fields(type).values().stream().anyMatch(field -> mayBeUnordered(field, seen)));
  }

  /** Returns the type of the one value as which a class is written. */
  private static Optional<JavaType> wrapped(JavaType type) {
    return Shape.isOfTheJdk(type.getRawClass())
        ? Optional.empty()
        : Optional.ofNullable(Shape.of(type.getRawClass()).description().findJsonValueAccessor())
            .map(accessor -> accessor.getType());
  }

  private Map<String, JavaType> fields(JavaType type) {
    return type.hasGenericTypes() ? fieldsOf(type) : fieldsByClass.get(type.getRawClass());
  }

  /**
   * A sealed type has the fields of all its members. One on which they disagree has no known type.
   */
  private Map<String, JavaType> fieldsOf(JavaType type) {
    Map<String, JavaType> fields = new HashMap<>();
    Class<?> raw = type.getRawClass();
    if (Shape.isOfTheJdk(raw) || raw.isEnum()) return fields;
    for (BeanPropertyDefinition property :
        mapper.getDeserializationConfig().introspect(type).findProperties())
      fields.put(property.getName(), property.getPrimaryType());
    for (Class<?> member : membersOf(raw))
      fieldsByClass
          .get(member)
          .forEach((name, field) ->
              fields.merge(name, field, (one, other) -> one.equals(other) ? one : UNKNOWN));
    return fields;
  }

  /** Writes one value. */
  private final class Sorting {
    private boolean isUnordered;
    private boolean dropsDefaults;

    private String text(JsonNode node, JavaType type) {
      return write(node, type, new StringBuilder()).toString();
    }

    /** Only the elements of a set need texts of their own, by which they are sorted. */
    private StringBuilder write(JsonNode node, JavaType type, StringBuilder into) {
      if (type.isReferenceType()) return write(node, type.getContentType(), into);
      Optional<JavaType> container = wrapped(type).filter(JavaType::isContainerType);
      if (container.isPresent()) return write(node, container.get(), into);
      JavaType content = type.isContainerType() ? type.getContentType() : UNKNOWN;
      if (node.isArray() && node.size() > 1 && isSet(type)) {
        isUnordered = true;
        List<String> parts = new ArrayList<>();
        node.forEach(element -> parts.add(text(element, content)));
        return into.append(parts.stream().sorted().toList());
      }
      if (node.isArray()) {
        into.append('[');
        for (int index = 0; index < node.size(); index++)
          write(node.get(index), content, into.append(index == 0 ? "" : ", "));
        return into.append(']');
      }
      if (node.isTextual()) return quote(node.textValue(), into);
      if (node.isDouble()) return into.append(digits.apply(node.doubleValue()));
      if (!node.isObject()) return into.append(node.isIntegralNumber() ? node.asText() : node);
      boolean isMap = type.isMapLikeType() || isOpen(type);
      isUnordered |= isMap && node.size() > 1;
      Map<String, JavaType> fields = isMap ? Map.of() : fields(type);
      Map<String, String> names = new TreeMap<>();
      node.fieldNames()
          .forEachRemaining(name -> names.put(quote(name, new StringBuilder()) + ":", name));
      into.append('{');
      String separator = "";
      for (Map.Entry<String, String> name : names.entrySet()) {
        if (dropsDefaults
            && !isMap
            && isDefault(node.get(name.getValue()), fields.get(name.getValue()))) continue;
        into.append(separator).append(name.getKey());
        write(node.get(name.getValue()), fields.getOrDefault(name.getValue(), content), into);
        separator = ",";
      }
      return into.append('}');
    }
  }

  /** Writes what {@code JsonNode.toString} does, which creates a generator for each value. */
  private static StringBuilder quote(String text, StringBuilder into) {
    JsonStringEncoder.getInstance().quoteAsString(text, into.append('"'));
    return into.append('"');
  }
}
