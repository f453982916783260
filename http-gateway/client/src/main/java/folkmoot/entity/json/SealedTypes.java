package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the members of sealed types, which their JSON does not tell apart. A type with {@link
 * JsonSubTypes} counts as sealed, since the JVM does not see the members of a sealed trait of
 * Scala.
 */
public final class SealedTypes {
  private static final ClassValue<List<Class<?>>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> root) {
          return isFamily(root) && !readsItself(root)
              ? withMembers(root).distinct().toList()
              : List.of();
        }
      };

  private SealedTypes() {}

  private static boolean isFamily(Class<?> type) {
    return !subclasses(type).isEmpty();
  }

  /** Returns the direct members of a sealed type, or else none. */
  public static List<Class<?>> subclasses(Class<?> type) {
    // An enum whose constants have bodies is sealed, too.
    if (type.isEnum() || Shape.isOfTheJdk(type)) return List.of();
    if (type.isSealed()) return List.of(type.getPermittedSubclasses());
    JsonSubTypes listed = type.getDeclaredAnnotation(JsonSubTypes.class);
    return listed == null || !Modifier.isAbstract(type.getModifiers())
        ? List.of()
        : Stream.of(listed.value())
            .<Class<?>>map(JsonSubTypes.Type::value)
            .filter(member -> member != type && type.isAssignableFrom(member))
            .toList();
  }

  /** Tells whether a class can be that of a command or an event, which is stored under its name. */
  public static boolean isNamed(Class<?> type) {
    return (type.isEnum() || !Modifier.isAbstract(type.getModifiers()))
        && !Shape.isOfTheJdk(type)
        && !type.isAnonymousClass()
        && !type.isHidden()
        && !type.isArray();
  }

  /** Tells whether a class is a record, or what Kotlin and Scala have in its place. */
  public static boolean isLikeRecord(Class<?> type) {
    return type.isRecord() || isOfKotlin(type) || isCaseClass(type);
  }

  static boolean isOfKotlin(Class<?> type) {
    return Stream.of(type.getAnnotations())
        .anyMatch(mark -> mark.annotationType().getName().equals("kotlin.Metadata"));
  }

  static boolean isCaseClass(Class<?> type) {
    return Stream.of(type.getInterfaces())
        .anyMatch(trait -> trait.getName().equals("scala.Product"));
  }

  private static boolean readsItself(Class<?> root) {
    BeanDescription bean = Shape.of(root).description();
    boolean isScalar =
        subclasses(root).stream()
            .allMatch(member -> Shape.of(member).description().findJsonValueAccessor() != null);
    return bean.getClassAnnotations().has(JsonTypeInfo.class)
        || bean.getClassAnnotations().has(JsonDeserialize.class)
        || bean.getFactoryMethods().stream()
            .anyMatch(factory -> isScalar || factory.hasAnnotation(JsonCreator.class));
  }

  private static Stream<Class<?>> withMembers(Class<?> type) {
    return Stream.concat(
        Stream.of(type), subclasses(type).stream().flatMap(SealedTypes::withMembers));
  }

  /** Returns none for a type that is not sealed, or that tells Jackson how to read it. */
  static List<Class<?>> members(Class<?> root) {
    return MEMBERS.get(root);
  }

  public static Class<?> classOf(Object value) {
    return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
  }

  /** Returns the name under which a value is stored. */
  public static String nameOf(Object value) {
    return simpleName(classOf(value));
  }

  /** The class of an object of Scala has a dollar sign behind the name in its source. */
  public static String simpleName(Class<?> type) {
    String name = type.getSimpleName();
    return name.endsWith("$") && Singletons.constantOf(type).isPresent()
        ? name.substring(0, name.length() - 1)
        : name;
  }

  /** Returns the simple name of the class of a reply, if a reader needs it. */
  public static Optional<String> nameOf(Class<?> root, Object reply) {
    return reply == null || members(root).isEmpty() ? Optional.empty() : Optional.of(nameOf(reply));
  }

  /** Returns the member that has this binary name. */
  public static <R> Optional<Class<? extends R>> exactly(Class<R> root, String binaryName) {
    return members(root).stream()
        .filter(member -> member.getName().equals(binaryName))
        .findFirst()
        .map(member -> member.asSubclass(root));
  }

  /** Returns the class to read. There is none if the family has no member of that name, or two. */
  public static <R> Optional<Class<? extends R>> named(
      Class<R> root, String name, Map<String, Class<?>> aliases) {
    List<Class<?>> members = members(root);
    if (name.isEmpty() || members.isEmpty()) return Optional.of(root);
    List<Class<?>> found =
        members.stream()
            .filter(it -> simpleName(it).equals(name) || it.equals(aliases.get(name)))
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0).asSubclass(root)) : Optional.empty();
  }
}
