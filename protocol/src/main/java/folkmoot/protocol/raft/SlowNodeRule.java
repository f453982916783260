package folkmoot.protocol.raft;

import java.time.Duration;

/**
 * Decides when a node is slow, and when it is well again. A disk is slow for all groups of a node,
 * so the node counts the writes of all of them in short intervals ({@link LagRule}). An interval
 * lags if most of its writes do, or if the process is starved. Single late writes are normal under
 * load, and change nothing.
 *
 * <p>A node becomes slow when it has lagged for 2 s, in at least four intervals, without one in
 * which it kept up and without a gap of 2 s. It is well when no two intervals in a row have lagged
 * for 30 s. An idle disk looks well, so a quick relapse doubles that time, up to ten minutes.
 */
public interface SlowNodeRule {
  /** The rule as it is described here. */
  SlowNodeRule STANDARD = new SlowNodeRule() {};

  /** The node counts its writes for this long. */
  Duration INTERVAL = Duration.ofMillis(250);

  /** Says what one interval has shown. */
  enum Finding {
    IDLE,
    KEEPS_UP,
    LAGS
  }

  /**
   * Holds what a node remembers of its intervals.
   *
   * @param streak how many have lagged since it last kept up
   * @param sinceNanos when the first of those ended
   * @param lastNanos when the last of those ended
   * @param recovery for how long the node must not lag; zero if it has never been slow
   * @param untilNanos when it is well again, or has become so
   */
  record Verdict(
      boolean isSlow,
      int streak,
      long sinceNanos,
      long lastNanos,
      Duration recovery,
      long untilNanos) {
    /** A node starts with this. */
    public static final Verdict WELL = new Verdict(false, 0, 0, 0, Duration.ZERO, 0);

    private Verdict withoutStreak() {
      return new Verdict(isSlow, 0, 0, 0, recovery, untilNanos);
    }

    private Verdict lagging(long now) {
      // The count only has to pass small limits, and must not overflow.
      int longer = Math.min(streak + 1, Short.MAX_VALUE);
      return new Verdict(isSlow, longer, streak == 0 ? now : sinceNanos, now, recovery, untilNanos);
    }

    private Verdict slowFor(Duration time, long now) {
      return new Verdict(true, streak, sinceNanos, lastNanos, time, now + time.toNanos());
    }

    private Verdict recovered(long now) {
      return new Verdict(false, 0, 0, 0, recovery, now);
    }
  }

  /** Sums up the writes of one interval. */
  default Finding finding(long lagging, long keepingUp, boolean isStarved) {
    if (isStarved || lagging > keepingUp) return Finding.LAGS;
    return keepingUp == 0 ? Finding.IDLE : Finding.KEEPS_UP;
  }

  /** Returns the verdict after an interval that ends now. */
  default Verdict next(Verdict before, Finding finding, long now) {
    boolean isGap = !before.isSlow() && now - before.lastNanos() >= onset().toNanos();
    Verdict after =
        switch (finding) {
          case LAGS -> before.lagging(now);
          case KEEPS_UP -> before.withoutStreak();
          case IDLE -> isGap ? before.withoutStreak() : before;
        };
    if (!before.isSlow()) {
      long lagged = after.lastNanos() - after.sinceNanos() + INTERVAL.toNanos();
      if (after.streak() < 4 || lagged < onset().toNanos()) return after;
      return after.slowFor(recovery(before.recovery(), now - before.untilNanos()), now);
    }
    if (finding == Finding.LAGS && after.streak() > 1) return after.slowFor(after.recovery(), now);
    return now - after.untilNanos() < 0 ? after : after.recovered(now);
  }

  /** Returns for how long a node must lag to be slow. */
  default Duration onset() {
    return Duration.ofSeconds(2);
  }

  /**
   * Returns for how long a node that has just become slow must not lag.
   *
   * @param last that time when it was last slow; zero if it never was
   * @param wellNanos for how long it has been well since
   */
  default Duration recovery(Duration last, long wellNanos) {
    Duration doubled = last.multipliedBy(2);
    if (last.isZero() || wellNanos > doubled.toNanos()) return Duration.ofSeconds(30);
    Duration most = Duration.ofMinutes(10);
    return doubled.compareTo(most) < 0 ? doubled : most;
  }
}
