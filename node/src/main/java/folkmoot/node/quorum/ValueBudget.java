package folkmoot.node.quorum;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the memory that requests take with large stored values. Small values always pass. All
 * partitions of a node share one budget, so any thread may call it.
 */
final class ValueBudget {
  private static final int SMALL_BYTES = 16 << 10;
  private static final long MOST_BYTES = 16 << 20;

  /** Each byte that is sent counts for so long, which allows about 32 MiB a second. */
  private static final long NANOS_PER_BYTE = 30;

  private final LongSupplier nanos;
  private final AtomicLong held = new AtomicLong();
  private long sentUntilNanos;

  ValueBudget(LongSupplier nanos) {
    this.nanos = nanos;
    this.sentUntilNanos = nanos.getAsLong();
  }

  static boolean isLarge(int bytes) {
    return bytes > SMALL_BYTES;
  }

  /** Counts the values that one request holds while it waits. */
  final class Share {
    private long own;

    /** Returns false if the other requests have used up the budget. */
    boolean add(int bytes) {
      if (!isLarge(bytes)) return true;
      if (held.get() - own >= MOST_BYTES) return false;
      own += bytes;
      held.addAndGet(bytes);
      return true;
    }

    void release() {
      if (own > 0) held.addAndGet(-own);
      own = 0;
    }
  }

  Share newShare() {
    return new Share();
  }

  /**
   * Tells whether a read may send a state to another node, and counts it if so. The transport does
   * not say when a message has left, so this limits the rate.
   */
  boolean trySend(int bytes) {
    if (!isLarge(bytes)) return true;
    synchronized (this) {
      long now = nanos.getAsLong();
      long ahead = Math.max(0, sentUntilNanos - now);
      if (ahead >= MOST_BYTES * NANOS_PER_BYTE) return false;
      sentUntilNanos = now + ahead + bytes * NANOS_PER_BYTE;
      return true;
    }
  }
}
