package folkmoot.client;

import com.fasterxml.jackson.core.type.TypeReference;
import java.lang.reflect.Type;

/** Names the Java type as which a user reads values, with its type arguments if it has some. */
@SuppressWarnings("UnusedTypeParameter") // It gives reads their result type.
record ValueType<T>(Type type) {
  static <T> ValueType<T> of(Class<T> type) {
    return new ValueType<>(type);
  }

  static <T> ValueType<T> of(TypeReference<T> type) {
    return new ValueType<>(type.getType());
  }
}
