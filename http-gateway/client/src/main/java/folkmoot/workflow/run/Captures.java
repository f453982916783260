package folkmoot.workflow.run;

import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks what the functions of a loop capture. A finished round is never run again, so a change
 * that it has made to a captured object would be missing in each later replay. A record may hold
 * what could change, such as a list that Jackson has read, as long as no round changes that.
 */
final class Captures {
  private static final Set<Class<?>> IMMUTABLE =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          BigInteger.class,
          UUID.class,
          Class.class,
          Activity.class,
          EntityType.class,
          WorkflowType.class,
          Replay.class,
          RunRandom.class);

  /** A lambda and a function of Kotlin have a field for each value that they capture. */
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(each -> Stream.of(each.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .toList();
        }
      };

  private final String loop;
  private final List<Object> functions;
  private final List<Integer> fingerprint;

  /**
   * Checks the functions of a loop.
   *
   * @throws IllegalArgumentException if one captures something that can change
   */
  Captures(String loop, Object goesOn, Object round) {
    this.loop = loop;
    this.functions = List.of(goesOn, round);
    functions.stream()
        .flatMap(Captures::mutableIn)
        .findFirst()
        .ifPresent(type -> {
          throw refusal("captures a " + type.getTypeName() + ", which can change");
        });
    this.fingerprint = fingerprint();
  }

  void requireUnchanged() {
    if (!fingerprint.equals(fingerprint()))
      throw refusal("has changed a part of a record that it captures");
  }

  private IllegalArgumentException refusal(String fault) {
    return new IllegalArgumentException(
        "The loop " + loop + " " + fault + ": keep what changes in the state of the loop");
  }

  private List<Integer> fingerprint() {
    return functions.stream().flatMap(Captures::fingerprint).toList();
  }

  /** The hash of an atomic number or a StringBuilder ignores its content, but its text does not. */
  private static Stream<Integer> fingerprint(Object value) {
    if (value == null || value instanceof Enum || IMMUTABLE.contains(value.getClass()))
      return Stream.empty();
    if (!(value instanceof Record) && !isFunction(value.getClass()))
      return Stream.of(Arrays.deepHashCode(new Object[] {value, value.toString()}));
    return FIELDS.get(value.getClass()).stream()
        .filter(Field::trySetAccessible)
        .flatMap(field -> fingerprint(read(field, value)));
  }

  private static Object read(Field accessible, Object owner) {
    try {
      return accessible.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static Stream<Class<?>> mutableIn(Object value) {
    if (value == null || isImmutable(value.getClass())) return Stream.empty();
    Class<?> type = value.getClass();
    if (value instanceof Optional<?> optional)
      return optional.stream().flatMap(Captures::mutableIn);
    if (value instanceof Collection<?> all
        && type.getName().startsWith("java.util.ImmutableCollections$"))
      return all.stream().flatMap(Captures::mutableIn);
    if (!isFunction(type)) return Stream.of(type);
    return FIELDS.get(type).stream().flatMap(field -> mutableIn(value, field));
  }

  private static Stream<Class<?>> mutableIn(Object function, Field field) {
    if (!Modifier.isFinal(field.getModifiers())) return Stream.of(function.getClass());
    if (field.trySetAccessible()) return mutableIn(read(field, function));
    return isImmutable(field.getType()) || field.getType() == WorkflowContext.class
        ? Stream.empty()
        : Stream.of(field.getType());
  }

  private static boolean isFunction(Class<?> type) {
    return type.isHidden() || type.isAnonymousClass() || type.isSynthetic();
  }

  private static boolean isImmutable(Class<?> type) {
    if (IMMUTABLE.contains(type)
        || type.isPrimitive()
        || type.isRecord()
        || Enum.class.isAssignableFrom(type)) return true;
    if (type.isArray() || type.isInterface() || type == Object.class) return false;
    if (type.getPackageName().equals("java.time")) return true;
    List<Field> fields = FIELDS.get(type);
    return fields.isEmpty()
        || (isDataClass(type)
            && fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers())));
  }

  /** Kotlin and Scala give a data class and a case class a method that copies it. */
  private static boolean isDataClass(Class<?> type) {
    return SealedTypes.isLikeRecord(type)
        && Stream.of(type.getMethods()).anyMatch(method -> method.getName().startsWith("copy"));
  }
}
