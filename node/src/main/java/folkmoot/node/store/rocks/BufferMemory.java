package folkmoot.node.store.rocks;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Divides the memory for writes among the {@link WriteBuffer}s of a node. Any thread may call it.
 *
 * <p>The busy groups share the budget of the memtables, which they do not fill. If they are so many
 * that their files would be small, all of them use the memtables instead.
 */
final class BufferMemory {
  /** The small tables of all groups keep so much in the heap. */
  private static final int SMALL_TABLES_BYTES = 8 << 20;

  private static final int SMALL_TABLE_BYTES = 32 << 10;
  private static final int LEAST_SHARE = 4 << 20;
  private static final int MOST_SHARE = 64 << 20;

  private final long budgetBytes;
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger busy = new AtomicInteger();

  BufferMemory(long budgetBytes) {
    this.budgetBytes = budgetBytes;
  }

  void countOpen(int change) {
    open.addAndGet(change);
  }

  void countBusy(int change) {
    busy.addAndGet(change);
  }

  /** Returns how many bytes a small table may keep between two batches. */
  int smallShare() {
    return Math.min(SMALL_TABLE_BYTES, SMALL_TABLES_BYTES / Math.max(1, open.get()));
  }

  /**
   * Returns the size of a large table, or 0 if there are to be none. While it becomes a file, the
   * next one may take a third as much.
   */
  long largeShare() {
    long share = budgetBytes / 4 * 3 / Math.max(1, busy.get());
    return share < LEAST_SHARE ? 0 : Math.min(share, MOST_SHARE);
  }
}
