package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Knows how far each replica has backed off. An invariant that gives a replica one timeout to do
 * something gives it the timeout that the replica has, so a replica that backs off too far is a
 * violation, too.
 */
final class TimeoutFactors {

  /** Timeouts grow to so many times their setting, and no further. */
  static final int MOST = 32;

  /** A wait that began with the longer timeout may still go on for so long. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  private record Use(int factor, long untilNanos) {}

  private final ViolationLog log;
  private final int most;
  private final SortedMap<Voter, Use> uses = new TreeMap<>();

  TimeoutFactors(ViolationLog log, int most) {
    this.log = log;
    this.most = most;
  }

  void used(Voter self, int factor) {
    log.check(
        factor <= most,
        "back-off: %s has %s times its timeouts, and at most %s are allowed",
        self,
        factor,
        most);
    if (factor >= of(self))
      uses.put(self, new Use(factor, log.nowNanos() + factor * AFTERMATH.toNanos()));
  }

  /** Returns 1 for a replica that has not backed off lately. */
  int of(Voter self) {
    Use use = uses.get(self);
    return use == null || log.nowNanos() > use.untilNanos() ? 1 : use.factor();
  }
}
