package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the members of sealed types, which their JSON does not tell apart. */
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

  /** An enum whose constants have bodies is sealed, too. */
  private static boolean isFamily(Class<?> type) {
    return type.isSealed() && !type.isEnum() && !Shape.isOfTheJdk(type);
  }

  private static boolean readsItself(Class<?> root) {
    BeanDescription bean = Shape.of(root).description();
    boolean isScalar =
        Stream.of(root.getPermittedSubclasses())
            .allMatch(member -> Shape.of(member).description().findJsonValueAccessor() != null);
    return bean.getClassAnnotations().has(JsonTypeInfo.class)
        || bean.getClassAnnotations().has(JsonDeserialize.class)
        || bean.getFactoryMethods().stream()
            .anyMatch(factory -> isScalar || factory.hasAnnotation(JsonCreator.class));
  }

  private static Stream<Class<?>> withMembers(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        isFamily(type)
            ? Stream.of(type.getPermittedSubclasses()).flatMap(SealedTypes::withMembers)
            : Stream.empty());
  }

  /** Returns none for a type that is not sealed, or that tells Jackson how to read it. */
  static List<Class<?>> members(Class<?> root) {
    return MEMBERS.get(root);
  }

  static String nameOf(Object value) {
    return (value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass())
        .getSimpleName();
  }

  /** Returns the simple name of the class of a reply, if a reader needs it. */
  public static Optional<String> nameOf(Class<?> root, Object reply) {
    return reply == null || members(root).isEmpty() ? Optional.empty() : Optional.of(nameOf(reply));
  }

  /** Returns the class to read. There is none if the family has no member of that name, or two. */
  public static <R> Optional<Class<? extends R>> named(
      Class<R> root, String name, Map<String, Class<?>> aliases) {
    List<Class<?>> members = members(root);
    if (name.isEmpty() || members.isEmpty()) return Optional.of(root);
    List<Class<?>> found =
        members.stream()
            .filter(it -> it.getSimpleName().equals(name) || it.equals(aliases.get(name)))
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0).asSubclass(root)) : Optional.empty();
  }
}
