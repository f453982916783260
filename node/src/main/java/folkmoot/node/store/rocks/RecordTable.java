package folkmoot.node.store.rocks;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps changes of records in a hash table: the latest value of each key, or its deletion. It sorts
 * keys only for a {@link TableCursor}, and each kind of records by itself.
 *
 * <p>A <em>large</em> table copies the values out of the heap, and must be closed. One thread
 * changes a table. Once that has ended, several may read it.
 */
final class RecordTable implements AutoCloseable {
  /** A record takes about so much of the heap, beside its key and value. */
  static final int RECORD_BYTES = 32;

  /** The first byte of a key is its kind. The higher ones are not in use, and count as one. */
  static final int KINDS = 8;

  private static final int FIRST_RECORDS = 8;
  private static final int DELETED = -1;
  private static final int FREE = 0;

  private final KeyHash hash;
  private final KeyList keys = new KeyList();
  private final KeyOrder[] orders = new KeyOrder[KINDS];

  /** Each slot is free, or has the number of a record plus 1. At least half are free. */
  private int[] slots = new int[2 * FIRST_RECORDS];

  // These have the records by their numbers. A value is in the heap, or else at its place.
  private int[] hashes = new int[FIRST_RECORDS];
  private int[] lengths = new int[FIRST_RECORDS];
  private int[] places = new int[FIRST_RECORDS];
  private byte[][] values = new byte[FIRST_RECORDS][];

  /** It is null unless the table is large. */
  private ValueBlocks blocks;

  private long valueBytesInHeap;

  RecordTable(KeyHash hash) {
    this.hash = hash;
    Arrays.setAll(orders, kind -> new KeyOrder(keys));
  }

  /** Makes an empty table a large one. */
  RecordTable enlarged() {
    blocks = new ValueBlocks();
    return this;
  }

  boolean isLarge() {
    return blocks != null;
  }

  int size() {
    return keys.size();
  }

  boolean isEmpty() {
    return size() == 0;
  }

  long bytesInHeap() {
    return (long) RECORD_BYTES * size() + keys.bytes() + valueBytesInHeap;
  }

  long bytes() {
    return bytesInHeap() + (isLarge() ? blocks.bytes() : 0);
  }

  /** An empty value is a deletion. The arrays must not change afterwards. */
  @SuppressWarnings("ByteBufferBackingArray") // A batch wraps whole arrays.
  void putAll(Map<ByteBuffer, Optional<byte[]>> batch) {
    batch.forEach((key, value) -> put(key.array(), value.orElse(null)));
  }

  /**
   * Takes the changes that another table has from {@code lower} up to, but without, {@code upper}.
   */
  void putAll(RecordTable other, byte[] lower, byte[] upper) {
    for (int number = 0; number < other.size(); number++)
      if (other.keys.compare(number, lower) >= 0 && other.keys.compare(number, upper) < 0)
        put(other.keys.get(number), other.value(number, Integer.MAX_VALUE));
  }

  private void put(byte[] key, byte[] value) {
    if (size() == hashes.length) grow();
    int hashed = hash.of(key);
    int slot = slotOf(key, hashed);
    int number = slots[slot] - 1;
    if (slots[slot] == FREE) {
      number = keys.add(key);
      slots[slot] = number + 1;
      hashes[number] = hashed;
      orders[kindOf(key)].add(number);
    } else {
      dropValue(number);
    }
    lengths[number] = value == null ? DELETED : value.length;
    if (value == null) return;
    if (isLarge() && value.length <= ValueBlocks.LARGEST_VALUE) {
      places[number] = blocks.add(value);
    } else {
      values[number] = value;
      valueBytesInHeap += value.length;
    }
  }

  private void dropValue(int number) {
    if (values[number] != null) {
      valueBytesInHeap -= lengths[number];
      values[number] = null;
    } else if (!isDeleted(number)) {
      blocks.free(places[number], lengths[number]);
    }
  }

  /**
   * Returns null if the table knows nothing of a key, and an empty value if it is deleted.
   *
   * @param leastBytes the value may end after so many
   */
  Optional<byte[]> get(byte[] key, int leastBytes) {
    int found = isEmpty() ? FREE : slots[slotOf(key, hash.of(key))];
    return found == FREE ? null : Optional.ofNullable(value(found - 1, leastBytes));
  }

  /** Returns null for a deletion. */
  byte[] value(int number, int leastBytes) {
    if (values[number] != null || isDeleted(number)) return values[number];
    return blocks.read(places[number], Math.min(leastBytes, lengths[number]));
  }

  boolean isDeleted(int number) {
    return lengths[number] == DELETED;
  }

  KeyList keys() {
    return keys;
  }

  static int kindOf(byte[] key) {
    return key.length == 0 ? 0 : Math.min(Byte.toUnsignedInt(key[0]), KINDS - 1);
  }

  KeyOrder sorted(int kind) {
    orders[kind].sort();
    return orders[kind];
  }

  private int slotOf(byte[] key, int hashed) {
    int slot = hashed & (slots.length - 1);
    while (slots[slot] != FREE
        && (hashes[slots[slot] - 1] != hashed || keys.compare(slots[slot] - 1, key) != 0))
      slot = (slot + 1) & (slots.length - 1);
    return slot;
  }

  private void grow() {
    int records = 2 * hashes.length;
    hashes = Arrays.copyOf(hashes, records);
    lengths = Arrays.copyOf(lengths, records);
    places = Arrays.copyOf(places, records);
    values = Arrays.copyOf(values, records);
    slots = new int[2 * records];
    for (int number = 0; number < size(); number++) {
      int slot = hashes[number] & (slots.length - 1);
      while (slots[slot] != FREE) slot = (slot + 1) & (slots.length - 1);
      slots[slot] = number + 1;
    }
  }

  /**
   * Frees the memory outside the heap, and leaves an empty table that is not large. It keeps its
   * arrays: new ones for each flush would fill the old generation of the heap.
   */
  @Override
  public void close() {
    if (isLarge()) blocks.close();
    blocks = null;
    Arrays.fill(values, 0, size(), null);
    Arrays.fill(slots, FREE);
    valueBytesInHeap = 0;
    keys.clear();
    for (KeyOrder order : orders) order.clear();
  }
}
