package folkmoot.crdt.bucket;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The keys of a bucket in their order, each with the bytes of its value. It is immutable. An update
 * of existing keys copies one array and shares the other, so versions are cheap to make and to
 * compare.
 */
final class KeyTable {
  static final KeyTable EMPTY = new KeyTable(new String[0], new byte[0][], false);

  /** Takes a key of two tables; a value is null if its table lacks the key. */
  interface Pairs {
    void pair(String key, byte[] left, byte[] right);
  }

  private final String[] keys;
  private final byte[][] values;
  private final boolean hasGenerations;

  private KeyTable(String[] keys, byte[][] values, boolean hasGenerations) {
    this.hasGenerations = hasGenerations;
    this.keys = keys;
    this.values = values;
  }

  static KeyTable of(SortedMap<String, byte[]> entries) {
    return new KeyTable(
        entries.keySet().toArray(new String[0]),
        entries.values().toArray(new byte[0][]),
        hasGenerations(entries));
  }

  private static boolean hasGenerations(SortedMap<String, byte[]> entries) {
    for (byte[] entry : entries.values()) if (Generations.of(entry) != 0) return true;
    return false;
  }

  boolean hasGenerations() {
    return hasGenerations;
  }

  int size() {
    return keys.length;
  }

  /** Returns null if the key is missing. */
  byte[] get(String key) {
    int at = Arrays.binarySearch(keys, key);
    return at < 0 ? null : values[at];
  }

  List<String> keysFrom(String first) {
    int at = Arrays.binarySearch(keys, first);
    return Collections.unmodifiableList(
        Arrays.asList(keys).subList(at < 0 ? -at - 1 : at, keys.length));
  }

  void forEach(BiConsumer<String, byte[]> each) {
    for (int at = 0; at < keys.length; at++) each.accept(keys[at], values[at]);
  }

  /** Returns a table in which these entries are added or replaced. */
  KeyTable with(SortedMap<String, byte[]> changes) {
    byte[][] changed = values.clone();
    TreeMap<String, byte[]> added = new TreeMap<>();
    changes.forEach((key, value) -> {
      int at = Arrays.binarySearch(keys, key);
      if (at < 0) added.put(key, value);
      else changed[at] = value;
    });
    KeyTable replaced = new KeyTable(keys, changed, hasGenerations || hasGenerations(changes));
    return added.isEmpty() ? replaced : replaced.withNew(of(added));
  }

  private KeyTable withNew(KeyTable added) {
    List<String> allKeys = new ArrayList<>(size() + added.size());
    List<byte[]> allValues = new ArrayList<>(size() + added.size());
    differences(
        added,
        (key, left, right) -> {
          allKeys.add(key);
          allValues.add(left == null ? right : left);
        });
    return new KeyTable(
        allKeys.toArray(new String[0]), allValues.toArray(new byte[0][]), hasGenerations);
  }

  /** Visits, in order, each key for which the tables do not have the very same array. */
  void differences(KeyTable other, Pairs each) {
    int left = 0;
    int right = 0;
    while (left < size() || right < other.size()) {
      int order =
          left == size() ? 1 : right == other.size() ? -1 : compare(keys[left], other.keys[right]);
      if (order < 0) each.pair(keys[left], values[left], null);
      else if (order > 0) each.pair(other.keys[right], null, other.values[right]);
      else if (values[left] != other.values[right])
        each.pair(keys[left], values[left], other.values[right]);
      if (order <= 0) left++;
      if (order >= 0) right++;
    }
  }

  /** The versions of a bucket share their key objects. */
  private static int compare(String one, String other) {
    return one == other ? 0 : one.compareTo(other);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KeyTable that
        && Arrays.equals(keys, that.keys)
        && Arrays.deepEquals(values, that.values);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(keys) + Arrays.deepHashCode(values);
  }
}
