package folkmoot.protocol.raft;

import java.time.Duration;

/**
 * Decides when a state counts as stalled: it applies nothing, although committed entries are on its
 * disk. Its reads or its syncs may hang while the log still works, and Raft notices nothing of
 * that. A stalled replica is {@link Fitness#UNABLE}, so a leader offers its group.
 *
 * <p>Two other things look the same to the leader, and must not move the leadership:
 *
 * <ul>
 *   <li>A long entry, or a stall of writes, holds up all replicas. So a follower declines if its
 *       own state has waited for half of {@code slow-disk-timeout}.
 *   <li>Too many reads hold up whichever replica leads. Such a wait ends, so a replica bears twice
 *       the longest wait that has ended in the last five minutes, up to 10 s.
 * </ul>
 */
public interface StallRule {
  /** The rule as it is described here. */
  StallRule STANDARD = new StallRule() {};

  /** A longer wait is a hang even under overload, and teaches a replica nothing. */
  long LONGEST_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * Holds the longest recent wait that has ended.
   *
   * @param seenNanos when a wait of over half that length has last ended
   */
  record LongestWait(long nanos, long seenNanos) {
    /** A replica starts with this. */
    public static final LongestWait NONE = new LongestWait(0, 0);

    private long nanosAt(long now) {
      return now - seenNanos < Duration.ofMinutes(5).toNanos() ? nanos : 0;
    }
  }

  /** Notes that the state has applied an entry after a wait. */
  default LongestWait afterWait(LongestWait before, long waitedNanos, long now) {
    long longest = before.nanosAt(now);
    if (waitedNanos > LONGEST_NANOS || 2 * waitedNanos <= longest) return before;
    return new LongestWait(Math.max(longest, waitedNanos), now);
  }

  /**
   * Tells whether a state is stalled.
   *
   * @param timeout the configured {@code slow-disk-timeout}
   */
  default boolean isStalled(long waitedNanos, Duration timeout, LongestWait longest, long now) {
    return waitedNanos > timeout.toNanos()
        && waitedNanos > Math.min(2 * longest.nanosAt(now), LONGEST_NANOS);
  }

  /** Tells whether a follower has waited so long that it would be no better as the leader. */
  default boolean declines(long waitedNanos, Duration timeout) {
    return 2 * waitedNanos > timeout.toNanos();
  }
}
