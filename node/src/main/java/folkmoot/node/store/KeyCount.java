package folkmoot.node.store;

import folkmoot.node.store.RecordLayout.Progress;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when puts stop asking whether their keys are new, and counts the keys afterwards.
 *
 * <p>Only the count needs that answer, which costs a read of the disk in a large state. So once
 * such reads have cost as much as a count of all keys would, a put takes its key to exist. The
 * number in the {@link Progress} is then a lower bound. When the puts slow down, they ask again,
 * and a cursor counts the keys of that moment, a slice at a time. The result is exact if no put has
 * skipped its lookup meanwhile.
 */
final class KeyCount {
  /** A read of one key takes about as long as the count of so many. */
  private static final int KEYS_PER_LOOKUP = 16;

  /** A read of one key also takes as long as so many lookups in memory. */
  private static final int QUICK_PER_SLOW_LOOKUP = 10;

  /** The count of a larger state would take more than some seconds, so its puts always ask. */
  private static final long MOST_KEYS = 1 << 23;

  /** A count passes the values, too, so it does not pay if they are large. */
  private static final int MOST_BYTES_PER_KEY = 1 << 10;

  /** A state has about so much beside its keys: the history, and what is not compacted yet. */
  private static final long OTHER_BYTES = 256 << 20;

  /** Under a load that never ends, the keys are counted after so many puts for each of them. */
  private static final int PUTS_PER_KEY = 8;

  /** A small state is counted no more often than after the puts of so many busy seconds. */
  private static final int LEAST_BUSY_SECONDS = 1000;

  private static final int SLICE_KEYS = 2048;

  private final int busyPutsPerSecond;

  /** The slow lookups that were beyond {@link #busyPutsPerSecond}, as of {@link #lookupsMillis}. */
  private double lookups;

  private long lookupsMillis;
  private boolean skips;

  /** The last load has saved more than its count has cost, so the next one need not earn that. */
  private boolean hasPaid;

  private long skippedInLoad;
  private long skippedSinceLook;
  private long skippedSinceCount;

  /** It is null unless a count is under way. */
  private RecordCursor uncounted;

  /** The keys that the cursor has passed, less the lower bound at its beginning. */
  private long correction;

  /**
   * @param busyPutsPerSecond below this rate the count stays exact
   */
  KeyCount(int busyPutsPerSecond) {
    this.busyPutsPerSecond = busyPutsPerSecond;
  }

  /** A put has read the disk, and has found its key. New keys mostly end at a filter. */
  void onSlowLookup() {
    lookups++;
  }

  /** A put has found its key in memory. */
  void onQuickLookup() {
    lookups += 1.0 / QUICK_PER_SLOW_LOOKUP;
  }

  /** Decides whether the puts of the next batch skip their lookups. */
  boolean skipsLookups(long keys, long logMillis, LongSupplier storedBytes) {
    if (skips) return true;
    double elapsedSeconds = Math.max(0, logMillis - lookupsMillis) / 1000.0;
    lookups = Math.max(0, lookups - elapsedSeconds * busyPutsPerSecond);
    lookupsMillis = logMillis;
    if (lookups < Math.max(busyPutsPerSecond, hasPaid ? 0 : keys / KEYS_PER_LOOKUP)) return false;
    lookups = 0;
    skips = keys <= MOST_KEYS && storedBytes.getAsLong() <= keys * MOST_BYTES_PER_KEY + OTHER_BYTES;
    skippedInLoad = 0;
    skippedSinceLook = busyPutsPerSecond;
    return skips;
  }

  void onSkipped(int puts) {
    skippedInLoad += puts;
    skippedSinceLook += puts;
    skippedSinceCount += puts;
  }

  boolean isCounting() {
    return uncounted != null;
  }

  /**
   * Counts a slice, unless the puts since the last call, a second ago, were many.
   *
   * @param userKeys opens a cursor that outlasts later batches
   * @return the progress, with a better number once the last slice is counted
   */
  Progress advance(Progress now, Supplier<RecordCursor> userKeys) {
    if (uncounted == null) {
      if (!isDue(now.keys())) return now;
      skippedSinceCount = 0;
      correction = -now.keys();
      uncounted = userKeys.get();
    }
    for (int left = SLICE_KEYS; left > 0; left--) {
      if (!uncounted.next() || !RecordLayout.isUserKey(uncounted.key())) {
        closeCursor();
        return new Progress(now.applied(), now.keys() + correction, skippedSinceCount == 0);
      }
      correction++;
    }
    return now;
  }

  private boolean isDue(long keys) {
    skips &= skippedSinceLook >= busyPutsPerSecond && keys <= MOST_KEYS;
    skippedSinceLook = 0;
    hasPaid = skippedInLoad >= keys / KEYS_PER_LOOKUP;
    long period = Math.max(PUTS_PER_KEY * keys, (long) LEAST_BUSY_SECONDS * busyPutsPerSecond);
    return !skips || skippedSinceCount >= period;
  }

  /** Gives up a count that is under way, and lets the puts ask again. */
  void stop() {
    closeCursor();
    skips = false;
    lookups = 0;
  }

  private void closeCursor() {
    if (uncounted != null) uncounted.close();
    uncounted = null;
  }
}
