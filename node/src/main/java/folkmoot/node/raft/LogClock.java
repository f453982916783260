package folkmoot.node.raft;

import folkmoot.node.time.Clock;
import folkmoot.protocol.membership.ClockRule;
import java.util.function.LongSupplier;

/**
 * Gives one leader the time for its entries. That is the time of its node, by the {@link
 * ClockRule}. A log that is ahead of it goes on from there at the same pace, so that a key with a
 * TTL lives as long as was asked.
 */
final class LogClock {
  private final Clock clock;
  private final LongSupplier appliedMillis;
  private long lastMillis;
  private long lastNanos;
  private long aheadMillis;

  /**
   * Creates the clock of a new leader.
   *
   * @param appliedMillis the time in the state
   */
  LogClock(Clock clock, LongSupplier appliedMillis) {
    this.clock = clock;
    this.appliedMillis = appliedMillis;
  }

  long millis() {
    long now = clock.wallMillis();
    long nanos = clock.nanos();
    long expected = lastMillis + (nanos - lastNanos) / 1_000_000;
    // If the node's time jumps ahead, it first catches up with the log.
    if (now + aheadMillis > expected + ClockRule.JUMP_MILLIS)
      aheadMillis = Math.clamp(expected - now, 0, aheadMillis);
    lastMillis = Math.max(lastMillis, appliedMillis.getAsLong());
    // A log that is only a little ahead waits for the node, or such differences would add up.
    if (now + aheadMillis < lastMillis - ClockRule.JUMP_MILLIS) aheadMillis = lastMillis - now;
    lastMillis = Math.max(lastMillis, now + aheadMillis);
    lastNanos = nanos;
    return lastMillis;
  }

  /** Returns how far the time of the log was ahead of the node's at the last reading. */
  long aheadMillis() {
    return aheadMillis;
  }

  /** Returns how far the time of the log may be behind the true time. */
  long doubtMillis() {
    long doubt = clock.doubtMillis();
    return doubt == 0 ? 0 : Math.max(0, clock.wallMillis() + doubt - millis());
  }
}
