package folkmoot.node.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the caches of all groups of a node share. A cache takes what the others leave.
 * When nothing is left, each may keep an equal share, and gives up the rest with its next entry. So
 * all together hold about twice the budget at most. It is used by many threads.
 */
public final class CacheBudget {
  private final long bytes;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicInteger caches = new AtomicInteger();

  public CacheBudget(long bytes) {
    this.bytes = bytes;
  }

  /** A cache is opened. */
  public void joins() {
    caches.incrementAndGet();
  }

  /** A cache is closed that had so many bytes. */
  public void leaves(long had) {
    give(had);
    caches.decrementAndGet();
  }

  public void take(long more) {
    taken.addAndGet(more);
  }

  public void give(long less) {
    taken.addAndGet(-less);
  }

  /** Returns true if a cache of this size must shrink. */
  public boolean isTooMuch(long had) {
    return taken.get() > bytes && had > bytes / Math.max(1, caches.get());
  }
}
