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
 * @param code the newest that has written it
 * @param state JSON in UTF-8; no bytes if the entity has persisted none
 * @param timers the times at which they are due, by their names
 * @param indexValues by the names of the indexes; exactly these entries are stored
 * @param parkedTimers the nonces of those that are neither cancelled nor replaced, by their names
 * @param activities those that have a name, and are neither answered nor cancelled
 * @param isErased true for the tombstone of an erasure, which has nothing else
 * @param life the id that the answers to its requests have; see {@link Life}
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
public record StoredEntity(
    CodeVersion code,
    byte[] state,
    SortedMap<String, Long> timers,
    SortedMap<String, String> indexValues,
    SortedMap<String, Long> parkedTimers,
    SortedMap<String, Answers> activities,
    boolean isErased,
    long life) {
  /** Holds the nonces of the two result commands of an activity. */
  public record Answers(long onSuccess, long onFailure) {
    public static Answers of(Call call) {
      return new Answers(call.onSuccess().nonce(), call.onFailure().nonce());
    }
  }

  public static final StoredEntity NONE = blank(false);
  public static final StoredEntity TOMBSTONE = blank(true);

  private static final int PLAIN = 1;
  private static final int EXTENDED = 2;
  private static final int WITH_CONTROLS = 3;
  private static final int WITH_LIFE = 4;

  public StoredEntity {
    timers = frozen(timers);
    indexValues = frozen(indexValues);
    parkedTimers = frozen(parkedTimers);
    activities = frozen(activities);
  }

  private static StoredEntity blank(boolean isErased) {
    return new StoredEntity(
        CodeVersion.of(0),
        new byte[0],
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        isErased,
        Life.NONE);
  }

  public int version() {
    return code.number();
  }

  private static <V> SortedMap<String, V> frozen(SortedMap<String, V> map) {
    return map.isEmpty()
        ? Collections.emptySortedMap()
        : Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  public boolean hasState() {
    return state.length > 0;
  }

  /** An entity without a state, timers or named activities has no record. */
  public boolean isEmpty() {
    return !hasState()
        && timers.isEmpty()
        && parkedTimers.isEmpty()
        && activities.isEmpty()
        && !isErased;
  }

  public boolean isSameAs(StoredEntity other) {
    return Arrays.equals(state, other.state)
        && timers.equals(other.timers)
        && indexValues.equals(other.indexValues)
        && parkedTimers.equals(other.parkedTimers)
        && activities.equals(other.activities)
        && isErased == other.isErased
        && life == other.life
        && (isEmpty() || code.equals(other.code));
  }

  public StoredEntity withIndexValues(SortedMap<String, String> values) {
    return new StoredEntity(code, state, timers, values, parkedTimers, activities, isErased, life);
  }

  StoredEntity withLife(long id) {
    return new StoredEntity(
        code, state, timers, indexValues, parkedTimers, activities, isErased, id);
  }

  /** Returns this without a timer, unless that was set to another time meanwhile. */
  public StoredEntity withoutTimer(String name, long dueMillis) {
    SortedMap<String, Long> others = new TreeMap<>(timers);
    others.remove(name, dueMillis);
    return new StoredEntity(
        code, state, others, indexValues, parkedTimers, activities, isErased, life);
  }

  public boolean hasParked(String timer, long nonce) {
    return Long.valueOf(nonce).equals(parkedTimers.get(timer));
  }

  public StoredEntity withParked(String timer, long nonce) {
    SortedMap<String, Long> parked = new TreeMap<>(parkedTimers);
    parked.put(timer, nonce);
    return new StoredEntity(code, state, timers, indexValues, parked, activities, isErased, life);
  }

  public StoredEntity withoutParked(String timer) {
    SortedMap<String, Long> parked = new TreeMap<>(parkedTimers);
    parked.remove(timer);
    return new StoredEntity(code, state, timers, indexValues, parked, activities, isErased, life);
  }

  /** Frees the name of the activity that the message with this nonce answers, if there is one. */
  public StoredEntity withoutAnswered(long nonce) {
    if (activities.isEmpty()) return this;
    SortedMap<String, Answers> open = new TreeMap<>(activities);
    open.values().removeIf(answers -> answers.onSuccess() == nonce || answers.onFailure() == nonce);
    return new StoredEntity(code, state, timers, indexValues, parkedTimers, open, isErased, life);
  }

  /** Returns the first layout that has room for all of the record. */
  private int layout() {
    if (life != Life.NONE) return WITH_LIFE;
    if (isErased || !activities.isEmpty() || (code.admitsOlder() && !isEmpty()))
      return WITH_CONTROLS;
    return indexValues.isEmpty() && parkedTimers.isEmpty() ? PLAIN : EXTENDED;
  }

  public byte[] encode() {
    int format = layout();
    ByteWriter into =
        new ByteWriter().code(format).number(code.encode()).block(state).number(timers.size());
    timers.forEach((name, dueMillis) -> into.text(name).number(dueMillis));
    if (format == PLAIN) return into.toBytes();
    into.number(indexValues.size());
    indexValues.forEach((name, value) -> into.text(name).text(value));
    into.number(parkedTimers.size());
    parkedTimers.forEach((name, nonce) -> into.text(name).bits(nonce));
    if (format == EXTENDED) return into.toBytes();
    into.number(activities.size());
    activities.forEach(
        (name, answers) -> into.text(name).bits(answers.onSuccess()).bits(answers.onFailure()));
    into.flag(isErased);
    return (format == WITH_LIFE ? into.bits(life) : into).toBytes();
  }

  public static StoredEntity decode(byte[] bytes) {
    return ByteReader.readAll(
        bytes,
        from -> {
          int format = from.code();
          if (format < PLAIN || format > WITH_LIFE)
            throw new IllegalArgumentException("an unknown format of an entity");
          return new StoredEntity(
              CodeVersion.read(from),
              from.block(),
              byName(from, from::number),
              format == PLAIN ? NONE.indexValues : byName(from, from::text),
              format == PLAIN ? NONE.parkedTimers : byName(from, from::bits),
              format < WITH_CONTROLS
                  ? NONE.activities
                  : byName(from, () -> new Answers(from.bits(), from.bits())),
              format >= WITH_CONTROLS && from.flag(),
              format == WITH_LIFE ? from.bits() : Life.NONE);
        });
  }

  private static <V> SortedMap<String, V> byName(ByteReader from, Supplier<V> value) {
    SortedMap<String, V> map = new TreeMap<>();
    for (int left = from.smallNumber(); left > 0; left--) map.put(from.text(), value.get());
    return map;
  }
}
