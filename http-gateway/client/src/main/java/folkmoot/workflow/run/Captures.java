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
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Checks what the functions of a loop capture. A finished round is never run again, so a change
 * that it has made to a captured object would be missing in each later replay.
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
          Replay.class);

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

  private Captures() {}

  /**
   * Checks the functions of a loop.
   *
   * @throws IllegalArgumentException if one captures something that can change
   */
  static void requireImmutable(String loop, Object... functions) {
    Stream.of(functions)
        .flatMap(Captures::mutableIn)
        .findFirst()
        .ifPresent(type -> {
          throw new IllegalArgumentException(
              "The loop "
                  + loop
                  + " captures a "
                  + type.getTypeName()
                  + ", which can change: make it a part of the state of the loop, or use a record");
        });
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
    try {
      if (field.trySetAccessible() && Modifier.isFinal(field.getModifiers()))
        return mutableIn(field.get(function));
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
    if (!Modifier.isFinal(field.getModifiers())) return Stream.of(function.getClass());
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
