package folkmoot.node.store;

import folkmoot.node.store.IdempotencyQueue.Kept;
import folkmoot.protocol.once.Digest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the idempotency keys that last their whole lifetime. Their order is in records, too, so
 * neither the heap nor the time of a start grows with their number.
 *
 * <p>Each key has a {@link StoredKey}, and a record of its expiry. The key of that one is the log
 * time and the name, and its value is the index and the stamp. The order is that of expiry, not of
 * arrival: otherwise one key with a lifetime of a week would keep millions of expired ones behind
 * it. One more record has the number of keys, unless that is 0.
 */
final class LastingKeys {
  /** The heap holds so many expiries between two batches. */
  static final int PAGE = 32;

  private static final byte[] EXPIRIES = RecordLayout.LASTING_KEY_EXPIRIES;
  private static final byte[] END = RecordLayout.endOf(EXPIRIES);

  private final RecordStateStore store;

  /** Has all expiries before {@link #firstUnread}, and all that the present batch has set. */
  private final NavigableMap<byte[], Kept> earliest = new TreeMap<>(Arrays::compareUnsigned);

  /** Reads begin here, so they do not step over the tombstones of deleted expiries. */
  private byte[] firstUnread;

  private long size;
  private long savedSize;

  LastingKeys(RecordStateStore store) {
    this.store = store;
    byte[] stored = store.value(RecordLayout.LASTING_KEY_COUNT);
    size = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    savedSize = size;
    firstUnread = size == 0 ? END : EXPIRIES;
  }

  long size() {
    return size;
  }

  int inHeap() {
    return earliest.size();
  }

  Optional<StoredKey> find(Digest name, StateBatch records) {
    return size == 0 ? Optional.empty() : StoredKey.read(RecordLayout.lastingKey(name), records);
  }

  /** Adds a key that is not there, and returns the bytes of its record. */
  int add(Digest name, StoredKey key, StateBatch records) {
    size++;
    return replace(name, key, records);
  }

  /** Changes the record of a key, apart from its expiry time. Returns the bytes of that record. */
  int replace(Digest name, StoredKey key, StateBatch records) {
    byte[] record = key.encode();
    records.set(RecordLayout.lastingKey(name), record);
    byte[] expiry = expiryKey(key.untilMillis(), name);
    byte[] value = new byte[2 * Long.BYTES];
    ByteBuffer.wrap(value).putLong(key.index()).putLong(key.stamp());
    records.set(expiry, value);
    earliest.put(expiry, new Kept(key.index(), key.untilMillis(), key.stamp(), name));
    return record.length;
  }

  void remove(Digest name, long untilMillis, StateBatch records) {
    byte[] expiry = expiryKey(untilMillis, name);
    records.remove(RecordLayout.lastingKey(name));
    records.remove(expiry);
    earliest.remove(expiry);
    size--;
  }

  /** Returns the key that expires first. */
  Optional<Kept> next(StateBatch records) {
    while (earliest.lowerKey(firstUnread) == null) {
      if (Arrays.equals(firstUnread, END)) return Optional.empty();
      readPage(records);
    }
    return Optional.of(earliest.firstEntry().getValue());
  }

  private void readPage(StateBatch records) {
    try (RecordCursor stored = store.between(firstUnread, END)) {
      firstUnread = END;
      for (int left = PAGE; stored.next(); left--) {
        byte[] key = stored.key();
        if (!RecordLayout.startsWith(key, EXPIRIES)) return;
        if (left == 0) {
          firstUnread = key;
          return;
        }
        // The store does not show yet what the present batch has set or removed.
        if (!records.changed().containsKey(ByteBuffer.wrap(key)))
          earliest.put(key, decodeExpiry(key, stored.value()));
      }
    }
  }

  /** Ends a batch. */
  void save(StateBatch into) {
    earliest.tailMap(firstUnread, true).clear();
    while (earliest.size() > PAGE) firstUnread = earliest.pollLastEntry().getKey();
    if (size == savedSize) return;
    byte[] count = ByteBuffer.allocate(Long.BYTES).putLong(size).array();
    if (size == 0) into.remove(RecordLayout.LASTING_KEY_COUNT);
    else into.set(RecordLayout.LASTING_KEY_COUNT, count);
    savedSize = size;
  }

  private static byte[] expiryKey(long untilMillis, Digest name) {
    ByteBuffer key = ByteBuffer.allocate(EXPIRIES.length + Long.BYTES + Digest.BYTES).put(EXPIRIES);
    return key.putLong(untilMillis).putLong(name.high()).putLong(name.low()).array();
  }

  private static Kept decodeExpiry(byte[] key, byte[] value) {
    ByteBuffer place = ByteBuffer.wrap(key).position(EXPIRIES.length);
    ByteBuffer from = ByteBuffer.wrap(value);
    long untilMillis = place.getLong();
    Digest name = new Digest(place.getLong(), place.getLong());
    return new Kept(from.getLong(), untilMillis, from.getLong(), name);
  }
}
