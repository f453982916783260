package folkmoot.node.store.rocks;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Remembers a few ranges of keys without a record. A scan that begins in one need not step over the
 * tombstones in it, as the read of a trimmed stream would. The ranges do not overlap.
 */
final class EmptyRanges {
  private static final int MOST = 512;

  /** The key after each range, by its first key. */
  private final TreeMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

  private long changes;

  /** Returns a number that rises whenever the family may have changed. */
  long changes() {
    return changes;
  }

  /** Returns the first key from this one on that may have a record. */
  byte[] skip(byte[] key) {
    Map.Entry<byte[], byte[]> range = ends.floorEntry(key);
    return range != null && Arrays.compareUnsigned(key, range.getValue()) < 0
        ? range.getValue()
        : key;
  }

  /** Returns the least key from which on no record comes before this one. */
  byte[] skipDown(byte[] key) {
    Map.Entry<byte[], byte[]> range = ends.lowerEntry(key);
    return range != null && Arrays.compareUnsigned(key, range.getValue()) <= 0
        ? range.getKey()
        : key;
  }

  /** The first record from a key on was found at {@code next}. */
  void add(byte[] from, byte[] next) {
    if (Arrays.compareUnsigned(from, next) >= 0) return;
    Map.Entry<byte[], byte[]> before = ends.floorEntry(from);
    boolean joins = before != null && Arrays.compareUnsigned(from, before.getValue()) <= 0;
    byte[] first = joins ? before.getKey() : from;
    SortedMap<byte[], byte[]> covered = ends.subMap(first, true, next, true);
    // A scan with a bound may have stopped inside of a known range.
    byte[] end =
        covered.values().stream().reduce(next, BinaryOperator.maxBy(Arrays::compareUnsigned));
    covered.clear();
    if (ends.size() == MOST) ends.clear();
    ends.put(first, end);
  }

  /** This key has a record now. */
  void put(byte[] key) {
    changes++;
    byte[] end = skip(key);
    if (Arrays.compareUnsigned(end, key) <= 0) return;
    ends.put(ends.floorKey(key), key);
    if (ends.size() < MOST && Arrays.compareUnsigned(after(key), end) < 0)
      ends.put(after(key), end);
  }

  /** Returns the least key above this one. */
  static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  void clear() {
    changes++;
    ends.clear();
  }
}
