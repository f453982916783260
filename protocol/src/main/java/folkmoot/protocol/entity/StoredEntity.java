package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The record of an entity.
 *
 * @param version of the code that has written it
 * @param state JSON in UTF-8; no bytes if the entity has persisted none
 * @param timers the times at which they are due, by their names
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record StoredEntity(int version, byte[] state, SortedMap<String, Long> timers) {
  public static final StoredEntity NONE = new StoredEntity(0, new byte[0], new TreeMap<>());

  private static final int FORMAT = 1;

  public StoredEntity {
    timers = Collections.unmodifiableSortedMap(new TreeMap<>(timers));
  }

  public boolean hasState() {
    return state.length > 0;
  }

  /** An entity without a state and without timers has no record. */
  public boolean isEmpty() {
    return !hasState() && timers.isEmpty();
  }

  public boolean isSameAs(StoredEntity other) {
    return Arrays.equals(state, other.state)
        && timers.equals(other.timers)
        && (isEmpty() || version == other.version);
  }

  public byte[] encode() {
    ByteWriter into =
        new ByteWriter().code(FORMAT).number(version).block(state).number(timers.size());
    timers.forEach((name, dueMillis) -> into.text(name).number(dueMillis));
    return into.toBytes();
  }

  public static StoredEntity decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          if (from.code() != FORMAT)
            throw new IllegalArgumentException("an unknown format of an entity");
          int version = from.smallNumber();
          byte[] state = from.block();
          SortedMap<String, Long> timers = new TreeMap<>();
          for (int left = from.smallNumber(); left > 0; left--)
            timers.put(from.text(), from.number());
          return new StoredEntity(version, state, timers);
        });
  }
}
