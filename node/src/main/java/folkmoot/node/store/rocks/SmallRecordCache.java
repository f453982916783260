package folkmoot.node.store.rocks;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Keeps small records that a store has read, such as counters and the versions of streams. One
 * thread uses it, but the caches of all groups share one {@link Table}.
 *
 * <p>A node keeps up to 16 384 records. With their keys, they have at most 160 bytes each.
 */
final class SmallRecordCache {
  /** A key and its record take at most so many bytes together. */
  static final int MOST_BYTES = 160;

  /**
   * The records of a node, each in the one slot that its key names. Only their own cache writes
   * them. So a race can lose a record, but cannot bring an old one back.
   */
  static final class Table {
    private final AtomicReferenceArray<Entry> slots;

    Table(int records) {
      slots = new AtomicReferenceArray<>(records);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  private record Entry(Object owner, byte[] key, byte[] record) {}

  private final AtomicReferenceArray<Entry> slots;
  private final int salt;
  private Object owner = new Object();

  /** The salt keeps the same key of two groups out of the same slot. */
  SmallRecordCache(Table table, int salt) {
    this.slots = table.slots;
    this.salt = salt;
  }

  /** Returns the record of a key, or null if it is not kept. */
  byte[] get(byte[] key) {
    Entry entry = slots.get(slotOf(key));
    return isOwn(entry, key) ? entry.record() : null;
  }

  /** Keeps a record that the store has read, if it is small. */
  void add(byte[] key, byte[] record) {
    if (fits(key, record)) slots.set(slotOf(key), new Entry(owner, key, record));
  }

  /** Follows a write. The record is null if the key is deleted, or its value is not at hand. */
  void update(byte[] key, byte[] record) {
    int slot = slotOf(key);
    if (isOwn(slots.get(slot), key))
      slots.set(slot, record != null && fits(key, record) ? new Entry(owner, key, record) : null);
  }

  void clear() {
    owner = new Object();
  }

  private static boolean fits(byte[] key, byte[] record) {
    return key.length + record.length <= MOST_BYTES;
  }

  private boolean isOwn(Entry entry, byte[] key) {
    return entry != null && entry.owner() == owner && Arrays.equals(entry.key(), key);
  }

  private int slotOf(byte[] key) {
    long hash = salt;
    for (byte each : key) hash = (hash + each) * 0x9E3779B97F4A7C15L;
    return (int) (((hash >>> 32) * slots.length()) >>> 32);
  }
}
