package folkmoot.pekko;

import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.pekko.serialization.Serialization;

/**
 * Copies one kind of data of a persistence id. Its methods block, and fail with a sentence about
 * that id. They tell {@code counter} of the events, snapshots or states that they have passed.
 */
interface CopiedPart {
  /** Fails if the target cannot take what the source has. It writes nothing. */
  void check(String id, LongConsumer counter);

  /** Writes what the target still lacks. */
  void copy(String id, LongConsumer counter);

  /** Fails unless the target has what the source has. */
  void compare(String id, LongConsumer counter);

  static void require(boolean holds, String problem) {
    if (!holds) throw new IllegalStateException(problem);
  }

  /** Compares two stored objects. Their classes need no {@code equals}. */
  static boolean isSame(Object one, Object other, Serialization serialization) {
    return Objects.deepEquals(one, other)
        || Payload.of(one, serialization)
            .toJson()
            .equals(Payload.of(other, serialization).toJson());
  }
}
