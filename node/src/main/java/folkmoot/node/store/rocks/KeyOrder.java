package folkmoot.node.store.rocks;

import java.util.Arrays;

/**
 * Sorts some keys of a {@link KeyList} when their order is needed. It sorts only those that are new
 * since the last time, and merges them into the others.
 */
final class KeyOrder {
  /** A sort packs so many bytes of a key, how many are left, and its number into one long. */
  private static final int DIGIT_BYTES = 4;

  private static final int LENGTH_BITS = 3;
  private static final int NUMBER_BITS = 28;
  private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;

  private final KeyList keys;
  private int[] numbers = new int[4];
  private int size;
  private int sorted;

  KeyOrder(KeyList keys) {
    this.keys = keys;
  }

  void add(int number) {
    if (size == numbers.length) numbers = Arrays.copyOf(numbers, 2 * size);
    numbers[size++] = number;
  }

  int size() {
    return size;
  }

  /** Returns the number of the key at a place of the order. */
  int at(int place) {
    return numbers[place];
  }

  /** Returns how many keys are less than this one. */
  int countBelow(byte[] key) {
    return countBelow(key, size);
  }

  private int countBelow(byte[] key, int among) {
    int low = 0;
    for (int high = among; low < high; ) {
      int middle = (low + high) >>> 1;
      if (keys.compare(numbers[middle], key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Must precede a look at the order. Two threads may call it, once no more keys are added. */
  synchronized void sort() {
    if (sorted == size) return;
    long[] added = new long[size - sorted];
    Arrays.setAll(added, each -> numbers[sorted + each]);
    sort(added, 0, added.length, 0);
    int unmoved = sorted;
    for (int left = added.length; left > 0; left--) {
      int number = (int) (added[left - 1] & NUMBER_MASK);
      int place = unmoved == 0 ? 0 : countBelow(keys.get(number), unmoved);
      System.arraycopy(numbers, place, numbers, place + left, unmoved - place);
      numbers[place + left - 1] = number;
      unmoved = place;
    }
    sorted = size;
  }

  /** Sorts keys that are equal before an offset by their next digit, and then its ties. */
  private void sort(long[] entries, int from, int to, int offset) {
    for (int each = from; each < to; each++) {
      int number = (int) (entries[each] & NUMBER_MASK);
      entries[each] = digit(number, offset) << NUMBER_BITS | number;
    }
    Arrays.sort(entries, from, to);
    int first = from;
    for (int end = from + 1; end <= to; end++) {
      if (end < to && entries[end] >>> NUMBER_BITS == entries[first] >>> NUMBER_BITS) continue;
      if (end - first > 1) sort(entries, first, end, offset + DIGIT_BYTES);
      first = end;
    }
  }

  private long digit(int number, int offset) {
    int left = keys.length(number) - offset;
    long digit = 0;
    for (int each = 0; each < DIGIT_BYTES; each++)
      digit = digit << Byte.SIZE | (each < left ? keys.byteAt(number, offset + each) : 0);
    return digit << LENGTH_BITS | Math.min(left, DIGIT_BYTES + 1);
  }

  /** Keeps the array. */
  void clear() {
    size = 0;
    sorted = 0;
  }
}
