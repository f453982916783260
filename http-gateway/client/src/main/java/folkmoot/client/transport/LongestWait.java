package folkmoot.client.transport;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells what a call has mostly waited for. A call that runs out of time reports that failure,
 * because its last attempt is short and often fails for another reason. It is no published API.
 */
public final class LongestWait<T> {
  private final long beganNanos;
  private final long limitNanos;
  private final Map<String, Long> nanosByCode = new HashMap<>();
  private long countedNanos;
  private long longestNanos;
  private T longest;

  /** Counts the time from {@code beganNanos} of {@link System#nanoTime} up to the limit. */
  public LongestWait(long beganNanos, Duration limit) {
    this.beganNanos = beganNanos;
    this.limitNanos = limit.toNanos();
  }

  /**
   * Counts an attempt that has just failed, and the pause after it. Returns the latest failure of
   * the code that has taken the most time.
   */
  public T add(String code, T failure, Duration pause) {
    Duration left = Duration.ofNanos(limitNanos - (System.nanoTime() - beganNanos));
    long until = pause.compareTo(left) >= 0 ? limitNanos : limitNanos - left.minus(pause).toNanos();
    long nanos = nanosByCode.merge(code, Math.max(0, until - countedNanos), Long::sum);
    countedNanos = Math.max(countedNanos, until);
    if (nanos >= longestNanos) {
      longestNanos = nanos;
      longest = failure;
    }
    return longest;
  }
}
