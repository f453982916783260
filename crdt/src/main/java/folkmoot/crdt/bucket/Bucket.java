package folkmoot.crdt.bucket;

import folkmoot.crdt.Codec;
import folkmoot.crdt.update.ReplicatedType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;

/**
 * Values of one type under many keys, merged key by key, and whether it was split: once so, always
 * so. A delta is a bucket of what was changed.
 *
 * <p>Immutable. Values are held as their bytes, which are equal exactly if they are: most merges
 * compare and are done, and a hundred thousand keys fit into little memory. Bytes from elsewhere
 * are held to their form once, when they come in.
 */
public final class Bucket extends AbstractDeltaReplicatedData<Bucket, Bucket>
    implements ReplicatedDelta {
  public static final Codec<Bucket> CODEC = new BucketCodec();

  /** One key in so many: looking them up is less than to go through all. */
  private static final int FEW = 8;

  /** A key has a string, two arrays with their padding, and references to them. */
  private static final int KEY_HEAP_BYTES = 72;

  private final ReplicatedType<?> type;
  private final KeyTable values;
  private final boolean split;
  private final int bytes;
  private final Optional<Bucket> change;

  /** The values of the bucket that this one grew from; null if it is not known to have grown. */
  private final KeyTable from;

  private Bucket(
      ReplicatedType<?> type,
      KeyTable values,
      boolean split,
      int bytes,
      Optional<Bucket> change,
      KeyTable from) {
    this.type = type;
    this.values = values;
    this.split = split;
    this.bytes = bytes;
    this.change = change;
    this.from = from;
  }

  /** One without keys. */
  public static Bucket empty(ReplicatedType<?> type) {
    return new Bucket(type, KeyTable.EMPTY, false, 0, Optional.empty(), null);
  }

  static Bucket of(ReplicatedType<?> type, SortedMap<String, byte[]> values, boolean split) {
    int bytes = 0;
    for (Map.Entry<String, byte[]> one : values.entrySet()) bytes += size(one);
    return new Bucket(type, KeyTable.of(values), split, bytes, Optional.empty(), null);
  }

  private static int size(Map.Entry<String, byte[]> entry) {
    return entrySize(entry.getKey(), entry.getValue().length);
  }

  /** What a key takes with so many bytes of value, but for a few that say how many they are. */
  static int entrySize(String key, int valueBytes) {
    return key.getBytes(StandardCharsets.UTF_8).length + valueBytes + 4;
  }

  public ReplicatedType<?> type() {
    return type;
  }

  /** In the order of their characters. */
  public SortedSet<String> keys() {
    return Collections.unmodifiableSortedSet(new TreeSet<>(keysFrom("")));
  }

  /** Those from this one on, in the order of their characters; nothing is copied. */
  public List<String> keysFrom(String first) {
    return values.keysFrom(first);
  }

  public int size() {
    return values.size();
  }

  /** Tells whether it has a value of the key, or the marker of its deletion. */
  public boolean has(String key) {
    return values.get(key) != null;
  }

  /** Tells whether it has a value of the key in this generation. */
  public boolean has(String key, long generation) {
    byte[] entry = values.get(key);
    return entry != null && Generations.of(entry) == generation && !Generations.isMarker(entry);
  }

  /** Returns the generation of its entry of the key; 0 if it has none. */
  public long generation(String key) {
    return Generations.of(bytesOf(key));
  }

  /** Tells whether one of its keys was ever deleted. */
  public boolean hasGenerations() {
    return values.hasGenerations();
  }

  /** Drops what it has of the key from before this generation. The marker is the delta. */
  public Bucket cleared(String key, long generation) {
    SortedMap<String, byte[]> marker = new TreeMap<>();
    marker.put(key, Generations.entry(generation, new byte[0]));
    return changed(of(type, marker, false));
  }

  /** Whether it is its children that are written from now on. */
  public boolean isSplit() {
    return split;
  }

  /** How large it is on its way, but for a few bytes. */
  public int bytes() {
    return bytes;
  }

  /** Estimates the heap that its keys and values take. */
  public long heapBytes() {
    return bytes + (long) KEY_HEAP_BYTES * size();
  }

  /**
   * What it has of a key; empty if nothing.
   *
   * @param as the type that it holds values of
   */
  public <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Optional<T> value(
      ReplicatedType<T> as, String key) {
    return value(as, key, generation(key));
  }

  /** Returns its value of a key, if that is of this generation. */
  public <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> Optional<T> value(
      ReplicatedType<T> as, String key, long generation) {
    requireSame(as);
    return Optional.ofNullable(values.get(key))
        .filter(entry -> Generations.of(entry) == generation && !Generations.isMarker(entry))
        .map(entry -> as.codec().decodeKnown(Generations.value(entry)));
  }

  KeyTable values() {
    return values;
  }

  /** What it has of a key, none if it has not got it. Not to be changed. */
  byte[] bytesOf(String key) {
    return Objects.requireNonNullElse(values.get(key), new byte[0]);
  }

  /**
   * Grown by updates.
   *
   * @param now what the keys have after them: all that is here of each, and the change
   * @param told the changes, which are the delta
   */
  Bucket grown(SortedMap<String, byte[]> now, SortedMap<String, byte[]> told) {
    KeyTable all = values.with(now);
    int size = bytes;
    for (Map.Entry<String, byte[]> one : now.entrySet()) {
      byte[] before = values.get(one.getKey());
      size += before == null ? size(one) : one.getValue().length - before.length;
    }
    return new Bucket(type, all, split, size, Optional.of(since(of(type, told, false))), values);
  }

  /** The same, but split. */
  Bucket splitting() {
    return changed(of(type, new TreeMap<>(), true));
  }

  /** With a change of it merged in, which is the delta. */
  public Bucket changed(Bucket told) {
    Bucket all = mergeData(told);
    return new Bucket(type, all.values, all.split, all.bytes, Optional.of(since(told)), values);
  }

  private Bucket since(Bucket told) {
    return change.map(before -> before.mergeData(told)).orElse(told);
  }

  private void requireSame(ReplicatedType<?> other) {
    if (type == other) return;
    throw new IllegalArgumentException(
        String.format(Locale.ROOT, "a bucket of %s is none of %s", type, other));
  }

  /**
   * One that was taken apart: the type that its values are of, each by its bytes, and whether it
   * was split.
   *
   * @throws folkmoot.crdt.MalformedValueException if some bytes are of no value of the type
   */
  public static Bucket restored(
      ReplicatedType<?> type, SortedMap<String, byte[]> values, boolean split) {
    values.values().forEach(entry -> Generations.check(type, entry));
    return of(type, values, split);
  }

  /** Of each key of which it has other bytes than an older one, those. Not to be changed. */
  public SortedMap<String, byte[]> changedSince(Bucket older) {
    TreeMap<String, byte[]> changes = new TreeMap<>();
    if (older.values == values) return changes;
    older.values.differences(
        values,
        (key, before, now) -> {
          if (now != null && !Arrays.equals(before, now)) changes.put(key, now);
        });
    return changes;
  }

  /**
   * This and what another was changed by.
   *
   * @param updated of the same bucket, with its delta
   */
  public Bucket withChangeOf(Bucket updated) {
    boolean isOfThis = updated.from == values && updated.split == split;
    return isOfThis ? updated.alone() : mergeData(updated.change.orElse(updated));
  }

  @Override
  public Bucket mergeData(Bucket other) {
    requireSame(other.type);
    boolean isSplit = split || other.split;
    if (values == other.values) return isSplit == split ? alone() : other.alone();
    if (values == other.from && isSplit == other.split) return other.alone();
    Merging merging = new Merging(type);
    if (other.values.size() * FEW <= values.size()) merging.few(values, other.values);
    else values.differences(other.values, merging);
    if (merging.more.isEmpty() && isSplit == split) return alone();
    if (merging.isRight && isSplit == other.split) return other.alone();
    KeyTable all = values.with(merging.more);
    return new Bucket(type, all, isSplit, bytes + merging.bytes, Optional.empty(), null);
  }

  /** Without what it changed, and from what: that would be kept for as long as this. */
  private Bucket alone() {
    boolean isAlone = change.isEmpty() && from == null;
    return isAlone ? this : new Bucket(type, values, split, bytes, Optional.empty(), null);
  }

  /** Merges pair by pair; most often one side has all that the other has. */
  private static final class Merging implements KeyTable.Pairs {
    final ReplicatedType<?> type;

    /** What the left one has not got. */
    final TreeMap<String, byte[]> more = new TreeMap<>();

    int bytes;
    boolean isRight = true;

    /** What a few keys add: they are looked up. */
    void few(KeyTable left, KeyTable right) {
      isRight = left.size() == 0;
      right.forEach((key, value) -> pair(key, left.get(key), value));
    }

    Merging(ReplicatedType<?> type) {
      this.type = type;
    }

    @Override
    public void pair(String key, byte[] left, byte[] right) {
      if (right == null) isRight = false;
      if (right == null || left == right) return;
      byte[] both = left == null ? right : mergedEntries(type, left, right);
      isRight &= both == right || Arrays.equals(both, right);
      if (both == left) return;
      more.put(key, both);
      bytes += left == null ? entrySize(key, both.length) : both.length - left.length;
    }
  }

  /** Returns the left entry itself if the right one adds nothing. */
  private static byte[] mergedEntries(ReplicatedType<?> type, byte[] left, byte[] right) {
    long generation = Generations.of(left);
    if (generation != Generations.of(right))
      return generation > Generations.of(right) ? left : right;
    if (Generations.isMarker(right)) return left;
    if (Generations.isMarker(left)) return right;
    byte[] own = Generations.value(left);
    byte[] both = merged(type, own, Generations.value(right));
    return both == own ? left : Generations.entry(generation, both);
  }

  /** The left ones if nothing is added to them. */
  private static <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta> byte[] merged(
      ReplicatedType<T> type, byte[] left, byte[] right) {
    if (left == right || Arrays.equals(left, right)) return left;
    Codec<T> codec = type.codec();
    Optional<byte[]> merged = codec.mergeEncoded(left, right);
    if (merged.isPresent()) return merged.get();
    byte[] both = codec.encode(codec.decodeKnown(left).mergeData(codec.decodeKnown(right)));
    return Arrays.equals(both, left) ? left : both;
  }

  @Override
  public Optional<Bucket> deltaData() {
    return change;
  }

  @Override
  public Bucket mergeDeltaData(Bucket delta) {
    return mergeData(delta);
  }

  @Override
  public Bucket resetDelta() {
    return change.isEmpty() ? this : new Bucket(type, values, split, bytes, Optional.empty(), from);
  }

  @Override
  public Bucket zero() {
    return empty(type);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bucket that
        && type == that.type
        && split == that.split
        && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return Objects.hash(type, split, values);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "Bucket[%s %s%s]", type, keysFrom(""), split ? " split" : "");
  }
}
