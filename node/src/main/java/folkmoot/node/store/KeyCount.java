package folkmoot.node.store;

import folkmoot.node.store.RecordLayout.Progress;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when puts stop asking whether their keys are new, and counts the keys afterwards.
 *
 * <p>Only the count needs that answer, which costs a read of the disk in a large state. So once
 * such reads have cost as much as a count of all keys would, a put takes its key to exist. The
 * number in the {@link Progress} is then a lower bound. When the puts slow down, they ask again,
 * and a cursor counts the keys of that moment, a slice at a time.
 */
final class KeyCount {
  /** A read of one key takes about as long as the count of so many. */
  private static final int KEYS_PER_LOOKUP = 16;

  /** The count of a larger state would take more than some seconds, so its puts always ask. */
  private static final long MOST_KEYS = 1 << 23;

  /** A count passes the values, too, so it does not pay if they are large. */
  private static final int MOST_BYTES_PER_KEY = 1 << 10;

  /** A state has about so much beside its keys: the history, and what is not compacted yet. */
  private static final long OTHER_BYTES = 256 << 20;

  /** Under a load that never ends, the keys are counted after so many puts for each of them. */
  private static final int PUTS_PER_KEY = 8;

  private static final int SLICE_KEYS = 2048;

  private final int busyPutsPerSecond;

  /** The slow lookups that were beyond {@link #busyPutsPerSecond}, as of {@link #lookupsMillis}. */
  private double lookups;

  private long lookupsMillis;

  /** So many more puts may skip their lookup. */
  private long allowance;

  private long skippedSinceLook;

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

  /** Decides whether the puts of the next batch skip their lookups. */
  boolean skipsLookups(long keys, long logMillis, LongSupplier storedBytes) {
    if (uncounted != null) return false;
    if (allowance > 0) return true;
    double elapsedSeconds = Math.max(0, logMillis - lookupsMillis) / 1000.0;
    lookups = Math.max(0, lookups - elapsedSeconds * busyPutsPerSecond);
    lookupsMillis = logMillis;
    if (lookups < Math.max(busyPutsPerSecond, keys / KEYS_PER_LOOKUP)) return false;
    lookups = 0;
    long work = Math.max(keys, busyPutsPerSecond);
    if (work > MOST_KEYS || storedBytes.getAsLong() > work * MOST_BYTES_PER_KEY + OTHER_BYTES)
      return false;
    allowance = PUTS_PER_KEY * work;
    skippedSinceLook = busyPutsPerSecond;
    return true;
  }

  void onSkipped(int puts) {
    allowance -= puts;
    skippedSinceLook += puts;
  }

  boolean isCounting() {
    return uncounted != null;
  }

  /**
   * Counts a slice, unless the puts since the last call, a second ago, were many.
   *
   * @param keys the lower bound
   * @param userKeys opens a cursor that outlasts later batches
   * @return the exact number, once the last slice is counted
   */
  Optional<Long> advance(long keys, Supplier<RecordCursor> userKeys) {
    if (uncounted == null) {
      boolean isBusy = allowance > 0 && skippedSinceLook >= busyPutsPerSecond;
      skippedSinceLook = 0;
      if (isBusy) return Optional.empty();
      allowance = 0;
      correction = -keys;
      uncounted = userKeys.get();
    }
    for (int left = SLICE_KEYS; left > 0; left--) {
      if (!uncounted.next() || !RecordLayout.isUserKey(uncounted.key())) {
        stop();
        return Optional.of(keys + correction);
      }
      correction++;
    }
    return Optional.empty();
  }

  /** Gives up a count that is under way, and lets the puts ask again. */
  void stop() {
    if (uncounted != null) uncounted.close();
    uncounted = null;
    allowance = 0;
    lookups = 0;
  }
}
