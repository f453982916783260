package folkmoot.node.store;

import folkmoot.protocol.once.Digest;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds idempotency keys in the order of their arrival. It packs them into small arrays, because a
 * full collection takes time for each live object, and a busy node has half a million keys.
 */
final class IdempotencyQueue {
  /** A key, and the entry that came with it first. */
  record Kept(long index, long untilMillis, long stamp, Digest name) {}

  private static final int KEYS_PER_BLOCK = 32;
  private static final int LONGS_PER_KEY = 5;

  private final Deque<long[]> blocks = new ArrayDeque<>();

  /** So many keys of the first block have been removed. */
  private int removed;

  private int size;

  int size() {
    return size;
  }

  void add(Kept key) {
    int offset = (removed + size) % KEYS_PER_BLOCK * LONGS_PER_KEY;
    if (offset == 0) blocks.add(new long[KEYS_PER_BLOCK * LONGS_PER_KEY]);
    long[] block = blocks.getLast();
    block[offset] = key.index();
    block[offset + 1] = key.untilMillis();
    block[offset + 2] = key.stamp();
    block[offset + 3] = key.name().high();
    block[offset + 4] = key.name().low();
    size++;
  }

  /** Throws {@link java.util.NoSuchElementException} if the queue is empty. */
  Kept oldest() {
    long[] block = blocks.getFirst();
    int offset = removed * LONGS_PER_KEY;
    Digest name = new Digest(block[offset + 3], block[offset + 4]);
    return new Kept(block[offset], block[offset + 1], block[offset + 2], name);
  }

  Kept removeOldest() {
    Kept oldest = oldest();
    size--;
    removed++;
    if (size == 0 || removed == KEYS_PER_BLOCK) {
      blocks.removeFirst();
      removed = 0;
    }
    return oldest;
  }

  void remove(Digest name) {
    for (int left = size; left > 0; left--) {
      Kept key = removeOldest();
      if (!key.name().equals(name)) add(key);
    }
  }

  /** Removes the newest keys, until at most so many are left. */
  void truncate(int most) {
    size = Math.min(size, most);
    if (size == 0) removed = 0;
    int needed = (removed + size + KEYS_PER_BLOCK - 1) / KEYS_PER_BLOCK;
    while (blocks.size() > needed) blocks.removeLast();
  }
}
