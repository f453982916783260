package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.RowStore.Row;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Nothing;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads what the disk has of a partition. */
final class PartitionReader {
  /** A scan reads so many times the bytes that its page may have, within the next two limits. */
  private static final long SCAN_FACTOR = 16;

  private static final long LEAST_SCAN_BYTES = 1 << 20;
  private static final long MOST_SCAN_BYTES = 16 << 20;

  /** A row counts at least so much, so that many deletions end a page, too. */
  private static final int LEAST_ROW_BYTES = 1 << 10;

  private final RowStore store;
  private final Rows rows;

  PartitionReader(RowStore store, Rows rows) {
    this.store = store;
    this.rows = rows;
  }

  Optional<Progress> progress() {
    return store.get(rows.progress()).map(Progress::of);
  }

  Optional<KeyState> state(String key) {
    return store.get(rows.state(key)).map(KeyStateCodec::decode);
  }

  // ---- clients

  /**
   * Keys that have a value, in their order.
   *
   * @param rest what is left to read, if the limit was reached before the first key
   */
  record Found(
      List<ScanRange.Item> items, boolean hasMore, Optional<ScanRange> rest, boolean hasReadMuch) {}

  /**
   * Reads keys that have a value; of siblings the latest one. It ends early when it has read too
   * much. If it has no key then, it is no page yet, since the next page begins after the last key.
   */
  Found scan(ScanRange range, long wallMicros) {
    List<ScanRange.Item> items = new ArrayList<>();
    boolean[] hasMore = {false};
    int[] room = {range.mostBytes()};
    long readable = Math.clamp(SCAN_FACTOR * range.mostBytes(), LEAST_SCAN_BYTES, MOST_SCAN_BYTES);
    long[] read = {0};
    Row[] last = {null};
    Predicate<Row> each =
        row -> {
          hasMore[0] = read[0] >= readable;
          if (hasMore[0]) return false;
          last[0] = row;
          read[0] += Math.max(LEAST_ROW_BYTES, row.value().orElseThrow().length);
          Collection<Version> siblings =
              KeyStateCodec.decode(row.value().orElseThrow()).at(wallMicros).values().values();
          Optional<Version> version =
              siblings.stream().max(Comparator.comparingLong(Version::timeMicros));
          if (version.isEmpty()) return true;
          byte[] value =
              range.content() == ScanRange.Content.KEYS ? new byte[0] : version.get().value();
          room[0] -= row.key().length + value.length;
          hasMore[0] = items.size() == range.limit() || (room[0] < 0 && !items.isEmpty());
          return !hasMore[0]
              && items.add(
                  new ScanRange.Item(
                      rows.nameIn(row),
                      version.get().timeMicros(),
                      value,
                      Optional.empty(),
                      Optional.of(true).filter(any -> siblings.size() > 1)));
        };
    byte[] lower = rows.state(range.lower());
    byte[] upper = rows.state(range.upper());
    if (Arrays.compareUnsigned(lower, upper) >= 0)
      return new Found(items, false, Optional.empty(), false);
    if (range.reverse()) store.forEachDescending(lower, upper, each);
    else store.forEach(lower, upper, each);
    Optional<ScanRange> rest =
        hasMore[0] && items.isEmpty()
            ? Optional.of(
                new ScanRange(
                    range.prefix(),
                    Optional.of(rows.nameIn(last[0])),
                    range.limit(),
                    range.mostBytes(),
                    range.bounds()))
            : Optional.empty();
    return new Found(items, hasMore[0], rest, read[0] >= LEAST_SCAN_BYTES);
  }

  // ---- other members

  /**
   * States of keys of which another member lacks a write.
   *
   * @param isUnable the keys of some of these writes are no longer known
   */
  record Lacking(List<Change> changes, boolean isUnable) {}

  /**
   * Finds what another member lacks.
   *
   * @param seen here
   * @param mostBytes of states; the last one may be larger
   */
  Lacking lacking(SeenWrites seen, SeenWrites theirs, int mostBytes) {
    Search search = new Search(new Nothing(seen.prefix()), mostBytes);
    SeenWrites missing = seen.minus(theirs);
    for (Writer writer : missing.writers())
      missing.of(writer).forEach((first, last) -> search.find(writer, first, last));
    List<Change> changes = new ArrayList<>();
    search.dots.forEach((key, dots) -> changes.add(new Change(key, dots, search.states.get(key))));
    return new Lacking(changes, search.isUnable);
  }

  /** A search for the keys of writes. */
  private final class Search {
    private final SortedMap<String, List<Dot>> dots = new TreeMap<>();
    private final SortedMap<String, KeyState> states = new TreeMap<>();
    private final Nothing nothing;
    private int room;
    private boolean isUnable;

    Search(Nothing nothing, int room) {
      this.nothing = nothing;
      this.room = room;
    }

    void find(Writer writer, long first, long last) {
      if (room <= 0) return;
      long[] next = {first};
      store.forEach(
          rows.writes(writer, first),
          rows.endOfWrites(writer),
          row -> {
            Rows.Writes writes = Rows.readWrites(writer, row);
            if (writes.first() > last) return false;
            if (writes.first() > next[0]) isUnable = true;
            for (long count = Math.max(next[0], writes.first());
                count <= Math.min(last, writes.last()) && room > 0;
                count++) {
              add(new Dot(writer, count), writes.keys().get((int) (count - writes.first())));
              next[0] = count + 1;
            }
            return next[0] <= last && room > 0;
          });
      if (next[0] <= last && room > 0) isUnable = true;
    }

    private void add(Dot dot, String key) {
      dots.computeIfAbsent(key, first -> new ArrayList<>()).add(dot);
      if (states.containsKey(key)) return;
      Optional<byte[]> state = store.get(rows.state(key));
      states.put(key, state.map(KeyStateCodec::decode).orElse(nothing));
      room -= key.length() + state.map(bytes -> bytes.length).orElse(0);
    }
  }

  /**
   * Some keys in their order, deleted ones included.
   *
   * @param through the last of them; empty if no key follows
   */
  record Page(List<Change> changes, Optional<String> through) {}

  /**
   * Reads the states of all keys.
   *
   * @param after the key after which to go on
   * @param mostBytes the last state may be larger
   */
  Page page(Optional<String> after, int mostBytes) {
    List<Change> changes = new ArrayList<>();
    boolean[] isCut = {false};
    int[] room = {mostBytes};
    store.forEach(
        from(after),
        rows.endOfStates(),
        row -> {
          isCut[0] = room[0] <= 0;
          if (isCut[0]) return false;
          byte[] state = row.value().orElseThrow();
          room[0] -= row.key().length + state.length;
          changes.add(new Change(rows.nameIn(row), List.of(), KeyStateCodec.decode(state)));
          return true;
        });
    return new Page(changes, isCut[0] ? Optional.of(changes.getLast().key()) : Optional.empty());
  }

  private byte[] from(Optional<String> after) {
    return rows.state(after.map(key -> key + '\0').orElse(""));
  }

  /** The keys after one up to another one, or to the end. */
  SortedSet<String> keys(Optional<String> after, Optional<String> through) {
    SortedSet<String> keys = new TreeSet<>();
    store.forEach(
        from(after),
        through.map(key -> rows.state(key + '\0')).orElse(rows.endOfStates()),
        row -> {
          keys.add(rows.nameIn(row));
          return true;
        });
    return keys;
  }

  // ---- what may be forgotten

  /** The rows that keep the keys of writes which all of these have seen. */
  List<Row> oldWrites(Writer writer, List<SeenWrites> all, int most) {
    List<Row> old = new ArrayList<>();
    store.forEach(
        rows.writes(writer, 0),
        rows.endOfWrites(writer),
        row -> {
          Rows.Writes writes = Rows.readWrites(writer, row);
          boolean isOld =
              all.stream().allMatch(seen -> seen.has(writer, writes.first(), writes.last()));
          if (isOld) old.add(new Row(row.key(), Optional.empty()));
          return isOld && old.size() < most;
        });
    return old;
  }

  /** Returns some keys with a version that has expired at this time. */
  List<String> expired(long micros, int most) {
    List<String> keys = new ArrayList<>();
    store.forEach(
        rows.expiries(0),
        rows.expiries(Math.max(0, micros) + 1),
        row -> keys.add(rows.nameInExpiry(row)) && keys.size() < most);
    return keys;
  }

  /** Some deleted keys, from this one on. */
  List<String> deleted(String from, int most) {
    List<String> keys = new ArrayList<>();
    store.forEach(
        rows.deleted(from),
        rows.endOfDeleted(),
        row -> {
          keys.add(rows.nameIn(row));
          return keys.size() < most;
        });
    return keys;
  }
}
