package folkmoot.node.store;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how many {@link IdempotencyKeys} all groups of a node track in the heap. A group may take
 * what the others leave. When the room is full, those that hold most give back, also if they are
 * idle. Any thread may call it.
 */
public final class IdempotencyRoom {
  private final int keys;
  private final Set<IdempotencyKeys> holders = ConcurrentHashMap.newKeySet();
  private final AtomicLong used = new AtomicLong();

  public IdempotencyRoom(int keys) {
    this.keys = keys;
  }

  void join(IdempotencyKeys holder) {
    holders.add(holder);
  }

  void leave(IdempotencyKeys holder) {
    holders.remove(holder);
  }

  /** Counts keys that have come into the heap, or have left it if the number is negative. */
  void count(int more) {
    if (more != 0) used.addAndGet(more);
  }

  long used() {
    return used.get();
  }

  /** Has the groups that hold most leave keys to the disk, if there are too many. */
  void enforce() {
    if (used.get() <= keys) return;
    int most = level(holders.stream().mapToInt(IdempotencyKeys::inHeap).toArray());
    holders.forEach(holder -> holder.trim(most));
  }

  /**
   * Returns how many keys a group may keep, which is at least an equal part. Some room stays free,
   * so that the next batch need not do this again.
   */
  private int level(int[] held) {
    int low = keys / Math.max(1, held.length);
    for (int high = keys; low < high; ) {
      int middle = low + (high - low + 1) / 2;
      long sum = 0;
      for (int each : held) sum += Math.min(each, middle);
      if (sum <= keys - keys / 16) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
