package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the class of a sealed reply, which its JSON does not tell. */
public final class SealedReplies {
  private static final ClassValue<List<Class<?>>> MEMBERS =
      new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> root) {
          return isFamily(root) && !readsItself(root)
              ? members(root).distinct().toList()
              : List.of();
        }
      };

  private SealedReplies() {}

  /** An enum whose constants have bodies is sealed, too. */
  private static boolean isFamily(Class<?> type) {
    return type.isSealed() && !type.isEnum() && !Shape.isOfTheJdk(type);
  }

  private static boolean readsItself(Class<?> root) {
    return root.isAnnotationPresent(JsonTypeInfo.class)
        || root.isAnnotationPresent(JsonDeserialize.class)
        || Stream.of(root.getDeclaredMethods())
            .anyMatch(method -> method.isAnnotationPresent(JsonCreator.class));
  }

  private static Stream<Class<?>> members(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        isFamily(type)
            ? Stream.of(type.getPermittedSubclasses()).flatMap(SealedReplies::members)
            : Stream.empty());
  }

  /** Returns the simple name of the class of a reply, if a reader needs it. */
  public static Optional<String> nameOf(Class<?> root, Object reply) {
    if (reply == null || MEMBERS.get(root).isEmpty()) return Optional.empty();
    Class<?> type =
        reply instanceof Enum<?> constant ? constant.getDeclaringClass() : reply.getClass();
    return Optional.of(type.getSimpleName());
  }

  /** Returns the class to read. There is none if the family has no member of that name, or two. */
  public static <R> Optional<Class<? extends R>> named(Class<R> root, String name) {
    List<Class<?>> members = MEMBERS.get(root);
    if (name.isEmpty() || members.isEmpty()) return Optional.of(root);
    List<Class<?>> found = members.stream().filter(it -> it.getSimpleName().equals(name)).toList();
    return found.size() == 1 ? Optional.of(found.get(0).asSubclass(root)) : Optional.empty();
  }
}
