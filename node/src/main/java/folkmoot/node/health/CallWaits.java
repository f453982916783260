package folkmoot.node.health;

import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.health.HangingDiskRule;
import folkmoot.protocol.health.HangingDiskRule.Others;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures how long the open calls have waited for the disk, and asks the {@link HangingDiskRule}
 * about them. Time does not count while the process is paused, or while a call computes.
 */
final class CallWaits {
  /** A thread that waits for the disk gets less than a twentieth of a core. */
  private static final int BUSY_SHARE = 20;

  /** The write stalls of the replicas of a group do not come at the very same time. */
  private static final int TIMEOUTS_OF_LATENESS = 8;

  /** A node whose every call hangs for a while must not be ready between two of them. */
  private static final int TIMEOUTS_OF_HANGING = 2;

  private record Wait(long cpuNanos, Duration waited) {}

  private final HangingDiskRule rule;
  private final Duration timeout;
  private SortedMap<Long, Wait> waits = new TreeMap<>();
  private Optional<DiskCall> hanging = Optional.empty();
  private Duration sinceHanging = Duration.ZERO;
  private Duration sinceFound = Duration.ZERO;
  private Duration sinceLate;

  CallWaits(HangingDiskRule rule, Duration timeout) {
    this.rule = rule;
    this.timeout = timeout;
    this.sinceLate = timeout.multipliedBy(TIMEOUTS_OF_LATENESS);
  }

  /** Returns the time between two looks. */
  Duration interval() {
    return timeout.dividedBy(12);
  }

  void look(List<OpenCall> open, Others others, Duration elapsed) {
    Duration longest = interval().multipliedBy(2);
    Duration counted = elapsed.compareTo(longest) < 0 ? elapsed : longest;
    sinceLate = sinceLate.plus(counted);
    sinceFound = sinceFound.plus(counted);
    sinceHanging = sinceHanging.plus(counted);
    if (sinceHanging.compareTo(timeout.multipliedBy(TIMEOUTS_OF_HANGING)) >= 0)
      hanging = Optional.empty();
    SortedMap<Long, Wait> next = new TreeMap<>();
    for (OpenCall call : open) {
      Duration waited = waited(call, counted);
      next.put(call.id(), new Wait(call.cpuNanos(), waited));
      if (rule.isLate(waited, timeout)) sinceLate = Duration.ZERO;
      if (!rule.hangs(call.kind(), waited, others, timeout)) continue;
      if (hanging.isEmpty() || (call.kind().stopsLog() && !hanging.get().stopsLog())) {
        hanging = Optional.of(call.kind());
        sinceFound = Duration.ZERO;
      }
      sinceHanging = Duration.ZERO;
    }
    waits = next;
  }

  private Duration waited(OpenCall call, Duration counted) {
    Wait before = waits.get(call.id());
    return before == null || call.cpuNanos() - before.cpuNanos() > counted.toNanos() / BUSY_SHARE
        ? Duration.ZERO
        : before.waited().plus(counted);
  }

  /** Tells whether a call was late at the last look. */
  boolean isLate() {
    return sinceLate.isZero();
  }

  /** Tells whether a call was late a short time ago. */
  boolean wasLate() {
    return sinceLate.compareTo(timeout.multipliedBy(TIMEOUTS_OF_LATENESS)) < 0;
  }

  /** Returns how long ago the {@link #hanging} call was found. */
  Duration sinceFound() {
    return sinceFound;
  }

  /**
   * Returns the first call that was found to hang, until none has hung for a short time. One that
   * stops the log goes before the others.
   */
  Optional<DiskCall> hanging() {
    return hanging;
  }
}
