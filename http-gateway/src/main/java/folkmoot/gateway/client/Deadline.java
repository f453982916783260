package folkmoot.gateway.client;

import java.time.Duration;

/**
 * Shares the time of one request among its steps. The time begins with the first step, so the
 * upload of a body does not count. It lasts as long as the longest timeout that a step has named.
 *
 * <p>A request with a timeout of 5 s may give its first step a quarter. If that step takes 1 s, the
 * second names 5 s, and gets 4 s. Any thread may call it.
 */
public final class Deadline {
  private boolean hasBegun;
  private long beganNanos;
  private long allowedNanos;

  /** Returns the time for a step that begins now: at most {@code timeout}, and zero if too late. */
  public synchronized Duration left(Duration timeout, long nowNanos) {
    if (!hasBegun) beganNanos = nowNanos;
    hasBegun = true;
    allow(timeout);
    long left = allowedNanos - (nowNanos - beganNanos);
    return left >= timeout.toNanos() ? timeout : Duration.ofNanos(Math.max(0, left));
  }

  /** Lets the whole request take so long, although no single step may. */
  public synchronized void allow(Duration whole) {
    allowedNanos = Math.max(allowedNanos, whole.toNanos());
  }
}
