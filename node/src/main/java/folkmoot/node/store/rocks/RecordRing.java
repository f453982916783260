package folkmoot.node.store.rocks;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Caches the records of several owners in one array, where new ones overwrite the oldest. It makes
 * no objects that the collector would have to copy. Any thread may call it.
 *
 * <p>An entry is its owner, 8 bytes, the lengths of key and record, 2 bytes each, and then both.
 * The ring starts small. Until it has its full size, it begins again with a larger array when it is
 * full.
 */
final class RecordRing {
  private static final int KEY_LENGTH = Long.BYTES;
  private static final int RECORD_LENGTH = KEY_LENGTH + Short.BYTES;
  private static final int HEAD_BYTES = RECORD_LENGTH + Short.BYTES;
  private static final int FIRST_BYTES = 16 << 10;
  private static final int GROWTH = 4;
  private static final int BYTES_PER_SLOT = 64;

  /** A hash chooses a set of so many slots. */
  private static final int SET_SLOTS = 4;

  private static final long GONE = 0;

  private final int mostBytes;
  private byte[] bytes;
  private ByteBuffer numbers;
  private int[] hashes;

  /** A position counts all bytes that were written before it, in all laps. */
  private long[] positions;

  private long end;

  RecordRing(int mostBytes) {
    this.mostBytes = mostBytes;
    begin(Math.min(mostBytes, FIRST_BYTES));
  }

  private void begin(int size) {
    bytes = new byte[size];
    numbers = ByteBuffer.wrap(bytes);
    hashes = new int[Integer.highestOneBit(size / BYTES_PER_SLOT)];
    positions = new long[hashes.length];
    end = 2L * size;
  }

  /** Returns null if the record is not kept. */
  synchronized byte[] get(long owner, int hash, byte[] key) {
    int slot = find(owner, hash, key);
    if (slot < 0) return null;
    int entry = offset(positions[slot]);
    int from = entry + HEAD_BYTES + key.length;
    return Arrays.copyOfRange(bytes, from, from + numbers.getShort(entry + RECORD_LENGTH));
  }

  synchronized void put(long owner, int hash, byte[] key, byte[] record) {
    if (!replace(owner, hash, key, record)) append(owner, hash, key, record);
  }

  /** Changes a record, or drops it for null. Does nothing and returns false if it is not kept. */
  synchronized boolean replace(long owner, int hash, byte[] key, byte[] record) {
    int slot = find(owner, hash, key);
    if (slot < 0) return false;
    int entry = offset(positions[slot]);
    if (record != null && record.length == numbers.getShort(entry + RECORD_LENGTH)) {
      numbers.put(entry + HEAD_BYTES + key.length, record);
      return true;
    }
    positions[slot] = GONE;
    if (record != null) append(owner, hash, key, record);
    return true;
  }

  private void append(long owner, int hash, byte[] key, byte[] record) {
    int size = HEAD_BYTES + key.length + record.length;
    int room = bytes.length - offset(end);
    if (size >= room && bytes.length < mostBytes) begin(Math.min(mostBytes, GROWTH * bytes.length));
    else if (size > room) end += room;
    numbers.position(offset(end));
    numbers.putLong(owner).putShort((short) key.length).putShort((short) record.length);
    numbers.put(key).put(record);
    int oldest = firstSlot(hash);
    for (int slot = oldest + 1; slot % SET_SLOTS != 0; slot++)
      if (positions[slot] < positions[oldest]) oldest = slot;
    hashes[oldest] = hash;
    positions[oldest] = end;
    end += size;
  }

  private int find(long owner, int hash, byte[] key) {
    int first = firstSlot(hash);
    for (int slot = first; slot < first + SET_SLOTS; slot++) {
      if (hashes[slot] != hash || positions[slot] < end - bytes.length) continue;
      int entry = offset(positions[slot]);
      int from = entry + HEAD_BYTES;
      int to = from + numbers.getShort(entry + KEY_LENGTH);
      if (numbers.getLong(entry) == owner && Arrays.equals(bytes, from, to, key, 0, key.length))
        return slot;
    }
    return -1;
  }

  private int firstSlot(int hash) {
    return (hash * SET_SLOTS) & (hashes.length - 1);
  }

  private int offset(long position) {
    return (int) (position % bytes.length);
  }
}
