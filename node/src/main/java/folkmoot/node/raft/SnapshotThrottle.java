package folkmoot.node.raft;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Limits the rate of all snapshots that a node fetches for moves. Safe for use by many threads. */
public final class SnapshotThrottle {
  /** Timers come late. A receiver may make up for so much of that. */
  private static final long BURST_NANOS = Duration.ofMillis(50).toNanos();

  private final double nanosPerByte;
  private final LongSupplier nanos;
  private long paidUntilNanos;

  public SnapshotThrottle(long bytesPerSecond, LongSupplier nanos) {
    this.nanosPerByte = 1e9 / bytesPerSecond;
    this.nanos = nanos;
    this.paidUntilNanos = nanos.getAsLong();
  }

  /**
   * Counts bytes that have come, and returns how long to wait before asking for more.
   *
   * @param most a longer wait would end the transfer
   */
  synchronized Duration take(int bytes, Duration most) {
    long now = nanos.getAsLong();
    long debt =
        Math.min(
            Math.max(paidUntilNanos - now, -BURST_NANOS) + (long) (bytes * nanosPerByte),
            most.toNanos());
    paidUntilNanos = now + debt;
    return Duration.ofNanos(Math.max(0, debt));
  }
}
