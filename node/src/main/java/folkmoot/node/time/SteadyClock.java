package folkmoot.node.time;

import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves out each jump of the wall clock of a machine until it has lasted, by the first step of the
 * {@link ClockRule}. Any thread may read it.
 */
final class SteadyClock {
  private static final Logger LOG = LoggerFactory.getLogger(SteadyClock.class);

  /** A change up to this size is not even noted, so that a usual reading takes no lock. */
  private static final long NOISE_MILLIS = 100;

  /**
   * One setting of the wall clock.
   *
   * @param offsetMillis the wall clock minus the monotonic one
   * @param sinceMillis by the monotonic clock
   */
  private record Setting(long offsetMillis, long sinceMillis) {
    boolean isWithin(long mostMillis, long otherOffsetMillis) {
      return Math.abs(otherOffsetMillis - offsetMillis) <= mostMillis;
    }
  }

  private final Clock machine;
  private final ClockRule rule;
  private final Counter jumps;
  private volatile Setting followed;

  /** The setting that the wall clock has jumped to; null while it is not ignored. */
  private volatile Setting ignored;

  private volatile long jumpedMillis = Long.MIN_VALUE;

  SteadyClock(Clock machine, ClockRule rule, Meters meters) {
    this.machine = machine;
    this.rule = rule;
    this.jumps =
        MeterFamily.of(meters, "folkmoot_clock_")
            .counter("jumps_total", "Jumps of the wall clock by more than a second.");
    this.followed = new Setting(machine.wallMillis() - monotonicMillis(), monotonicMillis());
  }

  /** Returns the offset of this clock, given the one that the machine has just shown. */
  long offset(long shownOffset) {
    return ignored == null && followed.isWithin(NOISE_MILLIS, shownOffset) ? shownOffset : check();
  }

  /** Returns the monotonic time of the latest jump that a reading has found. */
  long jumpedMillis() {
    return jumpedMillis;
  }

  private long monotonicMillis() {
    return machine.nanos() / 1_000_000;
  }

  /** Reads both clocks again: the thread may only have been paused between the two. */
  private synchronized long check() {
    long now = monotonicMillis();
    long offset = machine.wallMillis() - now;
    if (followed.isWithin(ClockRule.JUMP_MILLIS, offset)) {
      if (ignored != null) LOG.info("the clock of this machine is back at the time of this node");
      follow(new Setting(offset, followed.sinceMillis()));
    } else if (ignored == null || !ignored.isWithin(ClockRule.JUMP_MILLIS, offset)) {
      ignore(new Setting(offset, now));
    } else if (now - ignored.sinceMillis() >= lastingMillis()) {
      LOG.warn("the clock of this machine has kept its new time, which counts from now on");
      follow(new Setting(offset, now));
    }
    return followed.offsetMillis();
  }

  private void follow(Setting setting) {
    followed = setting;
    ignored = null;
  }

  private void ignore(Setting setting) {
    jumpedMillis = setting.sinceMillis();
    ignored = setting;
    jumps.add(1);
    long byMillis = setting.offsetMillis() - followed.offsetMillis();
    LOG.warn(
        "the clock of this machine has jumped {} by {} s: this node keeps its time, unless the new"
            + " one lasts for {} s",
        byMillis > 0 ? "ahead" : "back",
        Math.abs(byMillis) / 1000,
        lastingMillis() / 1000);
  }

  private long lastingMillis() {
    return rule.lastingMillis(ignored.sinceMillis() - followed.sinceMillis());
  }
}
