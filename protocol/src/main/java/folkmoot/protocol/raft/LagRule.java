package folkmoot.protocol.raft;

import java.time.Duration;

/**
 * Tells whether a node falls behind the majority at one moment, because of its disk or for want of
 * processor time. {@link SlowNodeRule} makes a verdict of many such moments. No time here grows
 * with the back-off of elections.
 */
public interface LagRule {
  /** The rule as it is described here. */
  LagRule STANDARD = new LagRule() {};

  /** A write that waits no longer than this does not lag, whatever the others do. */
  long TOLERATED_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * Tells whether a write lags: it waits over 100 ms longer, and over three times as long, as the
   * majority needs. Twice as long is normal among equal disks, since a write that just misses a
   * sync waits for that one and for its own.
   *
   * @param waitedNanos how long the oldest entry has waited for this disk
   * @param majorityNanos how long it has waited to be committed, or a later entry, if that is
   *     longer
   * @param lateNanos how late this replica handles its messages, which is no fault of the disk
   */
  default boolean lags(long waitedNanos, long majorityNanos, long lateNanos) {
    return waitedNanos - majorityNanos > TOLERATED_NANOS + lateNanos
        && waitedNanos > 3 * majorityNanos;
  }

  /**
   * Tells whether a process is starved: it stood still for two thirds of a time, and got less than
   * a quarter of a core. One that gets more is busy, and the next leader would be just as busy.
   */
  default boolean isStarved(long elapsedNanos, long stoodStillNanos, long processorNanos) {
    return 3 * stoodStillNanos > 2 * elapsedNanos && 4 * processorNanos < elapsedNanos;
  }
}
