package folkmoot.node.time;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the wall clock with the monotonic one, and ignores its short jumps. A wrong time would
 * expire keys and fire timers for good. It follows a jump that lasts, since the clock may have been
 * set right, or the machine suspended. Any thread may read it.
 */
public final class SteadyClock implements Clock {
  private static final Logger LOG = LoggerFactory.getLogger(SteadyClock.class);

  /** A change up to this size is followed at once. */
  private static final long SMALL_MILLIS = 1000;

  /** A change up to this size is not even noted, so that a usual reading takes no lock. */
  private static final long NOISE_MILLIS = 100;

  private static final long MOST_PATIENCE_MILLIS = 30_000;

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

  private final Clock raw;
  private final Counter jumps;
  private volatile Setting followed;

  /** The setting that the raw clock has jumped to; null while it is not ignored. */
  private volatile Setting ignored;

  public SteadyClock(Clock raw, Meters meters) {
    this.raw = raw;
    this.jumps =
        MeterFamily.of(meters, "folkmoot_clock_")
            .counter("jumps_total", "Jumps of the wall clock by more than a second.");
    this.followed = new Setting(raw.wallMillis() - monotonicMillis(), monotonicMillis());
  }

  @Override
  public long nanos() {
    return raw.nanos();
  }

  @Override
  public long wallMillis() {
    long shown = raw.wallMillis();
    return isSteady(shown) ? shown : check();
  }

  @Override
  public long wallMicros() {
    long shown = raw.wallMicros();
    return isSteady(shown / 1000) ? shown : check() * 1000;
  }

  @Override
  public boolean isCorrected() {
    return raw.isCorrected();
  }

  @Override
  public Clock raw() {
    return raw;
  }

  private long monotonicMillis() {
    return raw.nanos() / 1_000_000;
  }

  private boolean isSteady(long shownMillis) {
    return ignored == null && followed.isWithin(NOISE_MILLIS, shownMillis - monotonicMillis());
  }

  /** Reads both clocks again: the thread may only have been paused between the two. */
  private synchronized long check() {
    long now = monotonicMillis();
    long offset = raw.wallMillis() - now;
    if (followed.isWithin(SMALL_MILLIS, offset)) {
      if (ignored != null) LOG.info("the clock of this machine is back at the time of this node");
      follow(new Setting(offset, followed.sinceMillis()));
    } else if (ignored == null || !ignored.isWithin(SMALL_MILLIS, offset)) {
      ignore(new Setting(offset, now));
    } else if (now - ignored.sinceMillis() >= patienceMillis()) {
      LOG.warn("the clock of this machine has kept its new time, and this node follows it now");
      follow(new Setting(offset, now));
    }
    return now + followed.offsetMillis();
  }

  private void follow(Setting setting) {
    followed = setting;
    ignored = null;
  }

  private void ignore(Setting setting) {
    ignored = setting;
    jumps.add(1);
    long byMillis = setting.offsetMillis() - followed.offsetMillis();
    LOG.warn(
        "the clock of this machine has jumped {} by {} s: this node keeps its time, unless the new"
            + " one lasts for {} s",
        byMillis > 0 ? "ahead" : "back",
        Math.abs(byMillis) / 1000,
        patienceMillis() / 1000);
  }

  /** A setting that is young may be the wrong one: the node may have started during a jump. */
  private long patienceMillis() {
    return Math.min(MOST_PATIENCE_MILLIS, ignored.sinceMillis() - followed.sinceMillis());
  }
}
