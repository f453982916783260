package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * A leader that was not running for longer than its followers wait leads no more when it runs
 * again: what waits in its mailbox is not taken by a leader.
 */
final class PausedLeaderInvariant {
  /** What the fastest clock makes of check-quorum, and a sweep. */
  private static final Duration SURELY_LONG =
      Conditions.TIMING.checkQuorum().multipliedBy(108).dividedBy(100).plusMillis(20);

  /** See "A group is idle" in docs/protocol-raft.md. */
  private static final Duration IDLE_GRACE = Duration.ofMillis(1500);

  private static final int MANY_REPLICAS = 16;

  /** No group rests sooner after its last entry: three heartbeats by the fastest clock. */
  private static final Duration LEAST_IDLE =
      Conditions.TIMING.heartbeat().multipliedBy(3).multipliedBy(92).dividedBy(100);

  /**
   * Describes the last long pause of a leader.
   *
   * @param replicas of all groups, which its node had when the pause began
   */
  private record Pause(long term, Duration span, long untilNanos, boolean wasIdle, int replicas) {}

  private final ViolationLog log;
  private final TimeoutFactors factors;
  private final SortedMap<Voter, Pause> pauses = new TreeMap<>();
  private final SortedMap<Voter, Long> appendedNanos = new TreeMap<>();

  /** Nobody can take the place of a leader that is the only voter of its group. */
  private final SortedSet<Voter> onlyVoters = new TreeSet<>();

  /** Counts the replicas of all groups on a disk. */
  ToIntFunction<Voter> replicasOn = disk -> 1;

  PausedLeaderInvariant(ViolationLog log, TimeoutFactors factors) {
    this.log = log;
    this.factors = factors;
  }

  void opened(Voter self) {
    pauses.remove(self);
  }

  /** From now on, for so long, the node does not run; it leads this term if it leads at all. */
  void paused(Voter self, long term, Duration span) {
    if (span.compareTo(SURELY_LONG) < 0 || onlyVoters.contains(self)) return;
    long now = log.nowNanos();
    boolean isIdle = now - appendedNanos.getOrDefault(self, 0L) >= LEAST_IDLE.toNanos();
    pauses.put(
        self,
        new Pause(term, span, now + span.toNanos(), isIdle, replicasOn.applyAsInt(self.disk())));
  }

  void configured(Voter self, Configuration configuration) {
    if (configuration.voters().equals(Set.of(self))) onlyVoters.add(self);
    else onlyVoters.remove(self);
  }

  void appended(Voter self) {
    appendedNanos.put(self, log.nowNanos());
  }

  /** The followers of an idle group among many wait longer. A node may open more as it wakes. */
  private Duration borne(Voter self, Pause pause) {
    boolean hasGrace =
        pause.wasIdle()
            && Math.max(pause.replicas(), replicasOn.applyAsInt(self.disk())) > MANY_REPLICAS;
    return SURELY_LONG.multipliedBy(factors.of(self)).plus(hasGrace ? IDLE_GRACE : Duration.ZERO);
  }

  /** The node does in this term what only a leader does. */
  void leads(Voter self, long term, Object what) {
    Pause pause = pauses.get(self);
    if (pause != null && pause.term() == term && pause.span().compareTo(borne(self, pause)) < 0) {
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
