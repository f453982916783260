package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;
import folkmoot.node.store.RecordLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds whole batches that are applied, but not yet in RocksDB. Every batch changes the same few
 * records, such as the applied index; of many small batches these are written once. A crash loses
 * the buffer as it loses a memtable, and the log has both.
 */
final class WriteBuffer {
  /** A node may have hundreds of groups, each with a buffer. */
  private static final int KEPT_BYTES = 32 << 10;

  /** It takes so much for a moment, so that the clients of a batch do not wait for RocksDB. */
  private static final int MOST_BYTES = 128 << 10;

  /** Heap of a record beside its key and value. */
  private static final int OVERHEAD_BYTES = 144;

  private final Map<ByteBuffer, Optional<byte[]>> records = new LinkedHashMap<>();
  private long bytes;
  private byte[] lastUserKey = RecordLayout.FIRST_USER_KEY;

  /** Takes a batch, and returns false if there is no room for it. An empty value is a deletion. */
  boolean offer(Map<ByteBuffer, Optional<byte[]>> batch, boolean isForFile) {
    long after = bytes;
    for (var record : batch.entrySet()) {
      Optional<byte[]> before = records.get(record.getKey());
      after += size(record.getValue());
      after += before == null ? OVERHEAD_BYTES + record.getKey().remaining() : -size(before);
      if (after > (isForFile ? SortedFiles.MOST_BYTES : MOST_BYTES)) return false;
    }
    records.putAll(batch);
    for (ByteBuffer key : batch.keySet())
      if (RecordLayout.isUserKey(key.array())
          && Arrays.compareUnsigned(key.array(), lastUserKey) > 0) lastUserKey = key.array();
    bytes = after;
    return true;
  }

  /**
   * @param shareBytes the part of this buffer in the heap for all buffers of the node
   */
  boolean isTooLargeToKeep(int shareBytes) {
    return bytes > Math.min(KEPT_BYTES, shareBytes);
  }

  /** Returns true if it and a further batch are worth a file of their own. */
  boolean fillsFile(Map<ByteBuffer, Optional<byte[]>> batch) {
    return bytes + batch.values().stream().mapToLong(value -> OVERHEAD_BYTES + size(value)).sum()
        >= SortedFiles.LEAST_BYTES;
  }

  /** Returns its records and those of a later batch, in the order of their keys. */
  SortedMap<byte[], Optional<byte[]>> sortedWith(Map<ByteBuffer, Optional<byte[]>> batch) {
    SortedMap<byte[], Optional<byte[]>> sorted = new TreeMap<>(Arrays::compareUnsigned);
    records.forEach((key, value) -> sorted.put(key.array(), value));
    batch.forEach((key, value) -> sorted.put(key.array(), value));
    return sorted;
  }

  boolean hasUserKeyFrom(byte[] first) {
    return Arrays.compareUnsigned(lastUserKey, first) >= 0;
  }

  private static int size(Optional<byte[]> value) {
    return value.isPresent() ? value.get().length : 0;
  }

  /** Returns the changed records; they must not be modified. */
  Map<ByteBuffer, Optional<byte[]>> records() {
    return records;
  }

  void clear() {
    records.clear();
    lastUserKey = RecordLayout.FIRST_USER_KEY;
    bytes = 0;
  }

  /** Returns the stored records from a key on, with the changes that this buffer has now. */
  RecordCursor over(RecordCursor stored, byte[] from) {
    return over(stored, from, Arrays::compareUnsigned);
  }

  /** Does the same for a cursor with another order. */
  RecordCursor over(RecordCursor stored, byte[] from, Comparator<byte[]> order) {
    TreeMap<byte[], Optional<byte[]>> changes = new TreeMap<>(order);
    records.forEach((key, value) -> changes.put(key.array(), value));
    return changes.isEmpty() ? stored : new Merged(stored, changes, from);
  }

  private static final class Merged implements RecordCursor {
    private final RecordCursor stored;
    private final TreeMap<byte[], Optional<byte[]>> changes;
    private boolean mustAdvance = true;

    /** Null after the last stored record. */
    private byte[] storedKey;

    /** Null after the last change. */
    private Map.Entry<byte[], Optional<byte[]>> nextChange;

    /** Null while the cursor is at a stored record. */
    private Map.Entry<byte[], Optional<byte[]>> change;

    Merged(RecordCursor stored, TreeMap<byte[], Optional<byte[]>> changes, byte[] from) {
      this.stored = stored;
      this.changes = changes;
      this.nextChange = changes.ceilingEntry(from);
    }

    @Override
    public void seek(byte[] key) {
      stored.seek(key);
      mustAdvance = true;
      nextChange = changes.ceilingEntry(key);
    }

    @Override
    public boolean next() {
      do {
        if (mustAdvance) storedKey = stored.next() ? stored.key() : null;
        int order = compare();
        mustAdvance = storedKey != null && order <= 0;
        change = order >= 0 ? nextChange : null;
        if (change != null) nextChange = changes.higherEntry(change.getKey());
      } while (change != null && change.getValue().isEmpty());
      return change != null || storedKey != null;
    }

    /** Is negative if the stored record comes first, and positive if the change does. */
    private int compare() {
      if (nextChange == null) return -1;
      return storedKey == null ? 1 : changes.comparator().compare(storedKey, nextChange.getKey());
    }

    @Override
    public byte[] key() {
      return change == null ? storedKey : change.getKey();
    }

    @Override
    public byte[] value() {
      return change == null ? stored.value() : change.getValue().orElseThrow();
    }

    @Override
    public void close() {
      stored.close();
    }
  }
}
