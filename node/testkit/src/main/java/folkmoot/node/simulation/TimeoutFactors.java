package folkmoot.node.simulation;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Knows how far each replica has backed off. An invariant that gives a replica one timeout to do
 * something gives it the timeout that the replica has.
 */
final class TimeoutFactors {

  /** A wait that began with the longer timeout may still go on for so long. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  private record Use(int factor, long untilNanos) {}

  private final ViolationLog log;
  private final SortedMap<Voter, Use> uses = new TreeMap<>();

  TimeoutFactors(ViolationLog log) {
    this.log = log;
  }

  void used(Voter self, int factor) {
    if (factor >= of(self))
      uses.put(self, new Use(factor, log.nowNanos() + factor * AFTERMATH.toNanos()));
  }

  /** Returns 1 for a replica that has not backed off lately. */
  int of(Voter self) {
    Use use = uses.get(self);
    return use == null || log.nowNanos() > use.untilNanos() ? 1 : use.factor();
  }
}
