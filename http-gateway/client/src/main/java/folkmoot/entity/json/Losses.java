package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Refuses the value of a key, or a reply, if it would not come back from its JSON. It decides once
 * for each class how its values are checked, and most need no check.
 */
public final class Losses {
  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Long.class,
          Integer.class,
          Double.class,
          Boolean.class,
          UUID.class,
          Instant.class,
          LocalDate.class,
          Duration.class);

  private enum Check {
    NONE,
    READ_BACK,
    TREE,
    /** Only the reader knows the type of the elements, so they are checked one by one. */
    ELEMENTS,
    FIELDS
  }

  /**
   * Says how the values of a class are checked.
   *
   * @param hasTypeName true if the class cannot be read without a name that Jackson adds
   */
  private record Plan(
      Check check, List<Field> written, List<Field> unwritten, boolean hasTypeName) {}

  private final ObjectMapper mapper;
  private final boolean isOfUser;
  private final ClassValue<Plan> plans =
      new ClassValue<>() {
        @Override
        protected Plan computeValue(Class<?> type) {
          try {
            return planOf(type);
          } catch (JsonMappingException written) {
            throw new IllegalStateException("Jackson has just written this class", written);
          }
        }
      };

  /**
   * Takes the mapper that writes the values.
   *
   * @param isOfUser true if its settings are the user's choice, such as the precision of times. The
   *     classes of Java are then only checked for fields that it leaves out
   */
  Losses(ObjectMapper mapper, boolean isOfUser) {
    this.mapper = mapper;
    this.isOfUser = isOfUser;
  }

  /** Checks a value whose reader names its class. */
  public void refuse(Object value, byte[] json) throws IOException {
    if (value == null || value instanceof String) return;
    try {
      if (plans.get(value.getClass()).check() == Check.READ_BACK) readBack(value, json);
      else search(value, true);
    } catch (StackOverflowError tooDeep) {
      throw new UnfaithfulValue(value.getClass(), Difference.here(EntityJson.TOO_DEEP));
    }
  }

  private Plan planOf(Class<?> type) throws JsonMappingException {
    SerializerProvider writers = mapper.getSerializerProviderInstance();
    TypeSerializer names = writers.findTypeSerializer(mapper.constructType(type));
    boolean hasTypeName =
        names != null
            && names.getTypeInclusion() != JsonTypeInfo.As.EXISTING_PROPERTY
            && names.getPropertyName() != null
            && writers.findTypeSerializer(mapper.constructType(Object.class)) == null;
    Check check = checkOf(type);
    if (check != Check.FIELDS) return new Plan(check, List.of(), List.of(), hasTypeName);
    if (!(writers.findValueSerializer(type) instanceof BeanSerializerBase bean)
        || bean.usesObjectId()) return new Plan(Check.NONE, List.of(), List.of(), hasTypeName);
    Shape shape = new Shape(type, mapper);
    return new Plan(
        check,
        shape.fields().stream().filter(shape::isWrittenAsItIs).toList(),
        shape.fields().stream().filter(shape::isLeftOut).toList(),
        hasTypeName);
  }

  private Check checkOf(Class<?> type) {
    if (JsonNode.class.isAssignableFrom(type)) return Check.TREE;
    if (Stream.of(Map.class, Collection.class, Object[].class, Optional.class)
            .anyMatch(container -> container.isAssignableFrom(type))
        || ScalaCollections.isContainer(type)) return Check.ELEMENTS;
    if (Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type))
      return isOfUser ? Check.NONE : Check.READ_BACK;
    if (Shape.isOfTheJdk(type)
        || Enum.class.isAssignableFrom(type)
        || type.getName().startsWith("com.fasterxml.jackson.")
        || isPlain(type, new HashSet<>())) return Check.NONE;
    boolean isOfJava = type.isRecord() || !SealedTypes.isLikeRecord(type);
    return type.getTypeParameters().length > 0 || (isOfUser && isOfJava)
        ? Check.FIELDS
        : Check.READ_BACK;
  }

  /**
   * Tells whether a class is a scalar, or a record of such classes that tells Jackson nothing. The
   * contract of {@link Record} says that a copy of its components is equal to it.
   */
  private static boolean isPlain(Class<?> type, Set<Class<?>> seen) {
    if (type.isPrimitive() || SCALARS.contains(type)) return true;
    if (!type.isRecord() || !Shape.of(type).isWrittenAsItsComponents()) return false;
    return !seen.add(type)
        || Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .allMatch(part -> isPlain(part, seen));
  }

  /** {@code isUntyped} is true unless a field has told Jackson the type of the value. */
  private void search(Object value, boolean isUntyped) throws IOException {
    if (value == null || value instanceof String) return;
    Plan plan = plans.get(value.getClass());
    switch (plan.check()) {
      case NONE -> {}
      case TREE -> searchTree((JsonNode) value);
      case READ_BACK -> readBack(value, mapper.writeValueAsBytes(value));
      case ELEMENTS -> searchElements(value, isUntyped);
      case FIELDS -> searchFields(value, plan);
    }
  }

  private static void searchTree(JsonNode tree) throws UnfaithfulValue {
    if (tree instanceof NumericNode number && number.isNaN())
      throw new UnfaithfulValue(
          JsonNode.class, Difference.here("has " + number.asText() + ", which comes back as text"));
    for (JsonNode part : tree) searchTree(part);
  }

  private void searchElements(Object container, boolean isUntyped) throws IOException {
    refuse(container, Difference.ofContainer(container));
    if (container instanceof Map<?, ?> map && !isOfUser) searchKeys(map);
    boolean isErased = isUntyped && container.getClass().getTypeParameters().length > 0;
    for (Object element : elementsOf(container)) {
      if (isErased && element != null && plans.get(element.getClass()).hasTypeName())
        throw new UnfaithfulValue(
            element.getClass(),
            Difference.here("loses the name of its class in a bare container: use a record"));
      search(element, isErased);
    }
  }

  private static Iterable<?> elementsOf(Object container) {
    return switch (container) {
      case Map<?, ?> map -> map.values();
      case Collection<?> elements -> elements;
      case Object[] elements -> Arrays.asList(elements);
      case Optional<?> some -> some.stream().toList();
      default -> ScalaCollections.contents(container);
    };
  }

  /** A key is written as text, from which a class of the user may not be rebuilt. */
  private void searchKeys(Map<?, ?> map) throws IOException {
    if (map.keySet().stream().anyMatch(key -> !(key instanceof String))) refuseEqualTexts(map);
    for (Object key : map.keySet()) {
      if (key == null || key instanceof Enum || Shape.isOfTheJdk(key.getClass())) continue;
      Map<?, ?> one = Collections.singletonMap(key, true);
      var type = mapper.getTypeFactory().constructMapType(Map.class, key.getClass(), Boolean.class);
      try {
        refuse(map, Difference.between(one, mapper.readValue(mapper.writeValueAsBytes(one), type)));
      } catch (JsonMappingException failure) {
        throw new UnfaithfulValue(map.getClass(), Difference.unreadable(failure));
      }
    }
  }

  /** The keys 1 and "1" would become one. */
  private void refuseEqualTexts(Map<?, ?> map) throws IOException {
    IdentityHashMap<Object, Boolean> keys = new IdentityHashMap<>();
    for (Object key : map.keySet()) keys.put(key, true);
    if (mapper.readTree(mapper.writeValueAsBytes(keys)).size() < keys.size())
      throw new UnfaithfulValue(
          map.getClass(), Difference.here("has two keys that JSON writes as the same text"));
  }

  private void searchFields(Object value, Plan plan) throws IOException {
    for (Field field : plan.written()) search(Shape.valueOf(field, value), false);
    if (plan.unwritten().isEmpty()) return;
    // A property of another name may carry such a field.
    Object read = read(value, mapper.writeValueAsBytes(value));
    for (Field field : plan.unwritten())
      if (Difference.between(Shape.valueOf(field, value), Shape.valueOf(field, read)).isPresent())
        throw new UnfaithfulValue(value.getClass(), Difference.notWritten(field));
  }

  private void readBack(Object value, byte[] json) throws IOException {
    Object read = read(value, json);
    refuse(
        value, isOfUser ? Difference.exceptInOrder(value, read) : Difference.between(value, read));
  }

  private Object read(Object value, byte[] json) throws IOException {
    try {
      return mapper.readValue(json, value.getClass());
    } catch (JsonMappingException failure) {
      throw new UnfaithfulValue(value.getClass(), Difference.unreadable(failure));
    }
  }

  private static void refuse(Object value, Optional<Difference> loss) throws UnfaithfulValue {
    if (loss.isPresent()) throw new UnfaithfulValue(value.getClass(), loss.get());
  }
}
