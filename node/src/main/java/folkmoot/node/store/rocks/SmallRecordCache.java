package folkmoot.node.store.rocks;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Keeps small records that a store has read, such as counters and the values of hot keys. One
 * thread uses it, but the caches of all groups share one {@link Table} of up to 6 MiB.
 */
final class SmallRecordCache {
  /** A key and its record take at most so many bytes together. */
  static final int MOST_BYTES = 512;

  /** The records of a node. They are in several rings, so that threads seldom wait for a lock. */
  static final class Table {
    private final List<RecordRing> rings;
    private final KeyHash hash;
    private final AtomicLong owners = new AtomicLong();

    Table(int rings, int bytesOfRing, KeyHash hash) {
      this.rings = Stream.generate(() -> new RecordRing(bytesOfRing)).limit(rings).toList();
      this.hash = hash;
    }
  }

  private final Table table;
  private long owner;

  /** A group that is only written need not look for its keys. */
  private boolean isEmpty;

  SmallRecordCache(Table table) {
    this.table = table;
    clear();
  }

  /** Returns the record of a key, or null if it is not kept. */
  byte[] get(byte[] key) {
    if (isEmpty) return null;
    int hash = hashOf(key);
    return ringOf(hash).get(owner, hash, key);
  }

  /** Keeps a record that the store has read, if it is small. */
  void add(byte[] key, byte[] record) {
    if (!fits(key, record)) return;
    isEmpty = false;
    int hash = hashOf(key);
    ringOf(hash).put(owner, hash, key, record);
  }

  /** Follows a write. The record is null if the key is deleted, or its value is not at hand. */
  void update(byte[] key, byte[] record) {
    if (isEmpty) return;
    int hash = hashOf(key);
    ringOf(hash).replace(owner, hash, key, record != null && fits(key, record) ? record : null);
  }

  void clear() {
    owner = table.owners.incrementAndGet();
    isEmpty = true;
  }

  private static boolean fits(byte[] key, byte[] record) {
    return key.length + record.length <= MOST_BYTES;
  }

  /** The same key of two groups has different hashes. */
  private int hashOf(byte[] key) {
    return table.hash.of(key) + (int) owner * 0x9E3779B9;
  }

  /** A ring goes by the low bits. */
  private RecordRing ringOf(int hash) {
    return table.rings.get((hash >>> 24) % table.rings.size());
  }
}
