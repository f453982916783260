package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A leader that was not running for longer than its followers wait leads no more when it runs
 * again: what waits in its mailbox is not taken by a leader.
 */
final class PausedLeaderInvariant {
  /** What the fastest clock makes of check-quorum, and a sweep. */
  private static final Duration SURELY_LONG =
      Conditions.TIMING.checkQuorum().multipliedBy(108).dividedBy(100).plusMillis(20);

  /** See "A group is idle" in docs/protocols.md. */
  private static final Duration IDLE_GRACE = Duration.ofMillis(1500);

  private record Pause(long term, Duration span, long untilNanos) {}

  private final ViolationLog log;
  private final TimeoutFactors factors;
  private final SortedMap<Voter, Pause> pauses = new TreeMap<>();

  PausedLeaderInvariant(ViolationLog log, TimeoutFactors factors) {
    this.log = log;
    this.factors = factors;
  }

  void opened(Voter self) {
    pauses.remove(self);
  }

  /** From now on, for so long, the node does not run; it leads this term if it leads at all. */
  void paused(Voter self, long term, Duration span) {
    if (span.compareTo(SURELY_LONG) < 0) return;
    pauses.put(self, new Pause(term, span, log.nowNanos() + span.toNanos()));
  }

  /** Only the rest of the pause counts, since the followers have waited longer, too. */
  void wokeAmongMany(Voter self) {
    Pause pause = pauses.get(self);
    if (pause != null && pause.span().compareTo(SURELY_LONG.plus(IDLE_GRACE)) < 0)
      pauses.remove(self);
  }

  /** The node does in this term what only a leader does. */
  void leads(Voter self, long term, Object what) {
    Pause pause = pauses.get(self);
    if (pause != null && pause.span().compareTo(SURELY_LONG.multipliedBy(factors.of(self))) < 0) {
      pauses.remove(self);
      return;
    }
    log.check(
        pause == null || pause.term() != term || log.nowNanos() < pause.untilNanos(),
        "pause: %s goes on leading term %s after a pause that ended at %s ns: %s",
        self,
        term,
        pause == null ? 0 : pause.untilNanos(),
        what);
  }
}
