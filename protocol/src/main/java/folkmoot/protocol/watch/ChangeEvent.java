package folkmoot.protocol.watch;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * One change of one key, as a watcher is told of it. Equal by content.
 *
 * @param position of who has seen it; its index is that of the entry which made it
 * @param value JSON in UTF-8 as it was put; empty of what is not a put; not to be changed
 * @param heldEntries of a put across partitions: so many entries before this one its key was held
 */
public record ChangeEvent(
    Position position,
    Kind kind,
    String key,
    byte[] value,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> heldEntries) {
  public ChangeEvent(Position position, Kind kind, String key, byte[] value) {
    this(position, kind, key, value, Optional.empty());
  }

  /** Returns the version of a value that was put, or else the index of the change. */
  public long version() {
    return position.index() - heldEntries.orElse(0L);
  }

  /** What happened to the key. */
  public enum Kind {
    /** It has this value now. */
    PUT,
    /** Somebody removed it. */
    DELETE,
    /** Its time was over. */
    EXPIRE
  }

  /** Of what is not a put. */
  public static final byte[] NOTHING = {};

  /** How much it counts where bytes are counted. */
  public int size() {
    return key.length() + value.length + OVERHEAD;
  }

  private static final int OVERHEAD = 64;

  @Override
  public boolean equals(Object other) {
    return other instanceof ChangeEvent that
        && position.equals(that.position)
        && kind == that.kind
        && key.equals(that.key)
        && heldEntries.equals(that.heldEntries)
        && Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return position.hashCode();
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s of %s at %s", kind, key, position);
  }
}
