package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The record of an entity.
 *
 * @param version of the code that has written it
 * @param state JSON in UTF-8; no bytes if the entity has persisted none
 * @param timers the times at which they are due, by their names
 * @param indexValues by the names of the indexes; exactly these entries are stored
 * @param parkedTimers the nonces of those that are neither cancelled nor replaced, by their names
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record StoredEntity(
    int version,
    byte[] state,
    SortedMap<String, Long> timers,
    SortedMap<String, String> indexValues,
    SortedMap<String, Long> parkedTimers) {
  public static final StoredEntity NONE =
      new StoredEntity(0, new byte[0], new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  private static final int PLAIN = 1;
  private static final int EXTENDED = 2;

  public StoredEntity {
    timers = frozen(timers);
    indexValues = frozen(indexValues);
    parkedTimers = frozen(parkedTimers);
  }

  private static <V> SortedMap<String, V> frozen(SortedMap<String, V> map) {
    return map.isEmpty()
        ? Collections.emptySortedMap()
        : Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  public boolean hasState() {
    return state.length > 0;
  }

  /** An entity without a state and without timers has no record. */
  public boolean isEmpty() {
    return !hasState() && timers.isEmpty() && parkedTimers.isEmpty();
  }

  boolean isExtended() {
    return !indexValues.isEmpty() || !parkedTimers.isEmpty();
  }

  public boolean isSameAs(StoredEntity other) {
    return Arrays.equals(state, other.state)
        && timers.equals(other.timers)
        && indexValues.equals(other.indexValues)
        && parkedTimers.equals(other.parkedTimers)
        && (isEmpty() || version == other.version);
  }

  public StoredEntity withIndexValues(SortedMap<String, String> values) {
    return new StoredEntity(version, state, timers, values, parkedTimers);
  }

  /** Returns this without a timer, unless that was set to another time meanwhile. */
  public StoredEntity withoutTimer(String name, long dueMillis) {
    SortedMap<String, Long> others = new TreeMap<>(timers);
    others.remove(name, dueMillis);
    return new StoredEntity(version, state, others, indexValues, parkedTimers);
  }

  public boolean hasParked(String timer, long nonce) {
    return Long.valueOf(nonce).equals(parkedTimers.get(timer));
  }

  public StoredEntity withParked(String timer, long nonce) {
    SortedMap<String, Long> parked = new TreeMap<>(parkedTimers);
    parked.put(timer, nonce);
    return new StoredEntity(version, state, timers, indexValues, parked);
  }

  public StoredEntity withoutParked(String timer) {
    SortedMap<String, Long> parked = new TreeMap<>(parkedTimers);
    parked.remove(timer);
    return new StoredEntity(version, state, timers, indexValues, parked);
  }

  public byte[] encode() {
    ByteWriter into =
        new ByteWriter()
            .code(isExtended() ? EXTENDED : PLAIN)
            .number(version)
            .block(state)
            .number(timers.size());
    timers.forEach((name, dueMillis) -> into.text(name).number(dueMillis));
    if (!isExtended()) return into.toBytes();
    into.number(indexValues.size());
    indexValues.forEach((name, value) -> into.text(name).text(value));
    into.number(parkedTimers.size());
    parkedTimers.forEach((name, nonce) -> into.text(name).bits(nonce));
    return into.toBytes();
  }

  public static StoredEntity decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          int format = from.code();
          if (format != PLAIN && format != EXTENDED)
            throw new IllegalArgumentException("an unknown format of an entity");
          return new StoredEntity(
              from.smallNumber(),
              from.block(),
              byName(from, from::number),
              format == PLAIN ? NONE.indexValues : byName(from, from::text),
              format == PLAIN ? NONE.parkedTimers : byName(from, from::bits));
        });
  }

  private static <V> SortedMap<String, V> byName(ByteReader from, Supplier<V> value) {
    SortedMap<String, V> map = new TreeMap<>();
    for (int left = from.smallNumber(); left > 0; left--) map.put(from.text(), value.get());
    return map;
  }
}
