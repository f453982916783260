package folkmoot.protocol.entity;

import java.util.Optional;
import java.util.function.Supplier;

/** Reads stored bytes without trust: an import or a member that lies can store anything. */
public final class Stored {
  private Stored() {}

  /** Returns what a decoder makes of them, or nothing if it fails. */
  public static <T> Optional<T> read(Supplier<T> decoder) {
    try {
      return Optional.of(decoder.get());
    } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
      return Optional.empty();
    }
  }
}
