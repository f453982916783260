package folkmoot.node.raft;

import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Compares the learners of one leader with its recent commits, to see which of them may vote. */
final class LearnerPace {
  private final ReconfigureRule rule;
  private final Duration checkQuorum;

  /** The commit index at recent heartbeats, by their time. */
  private final NavigableMap<Long, Long> commits = new TreeMap<>();

  private final Map<Voter, Long> steadySinceNanos = new HashMap<>();
  private long nowNanos;
  private long leastIndex;

  LearnerPace(ReconfigureRule rule, Duration checkQuorum) {
    this.rule = rule;
    this.checkQuorum = checkQuorum;
  }

  /**
   * Notes a heartbeat.
   *
   * @param leastIndex no learner is ready without this entry
   */
  void onHeartbeat(long nanos, long commitIndex, long leastIndex) {
    this.nowNanos = nanos;
    this.leastIndex = leastIndex;
    commits.headMap(nanos - Math.max(checkQuorum.toNanos(), rule.steadyLag().toNanos())).clear();
    // No learner was watched during a longer gap between two moves.
    if (commits.isEmpty()) steadySinceNanos.clear();
    commits.put(nanos, commitIndex);
  }

  /** Tells whether a learner may become a voter at the last heartbeat. */
  boolean isReady(Voter learner, long durable, boolean answers) {
    if (rule.isCaughtUp(durable, committedBefore(checkQuorum), answers)) return true;
    if (!rule.isCaughtUp(durable, committedBefore(rule.steadyLag()), answers)) {
      steadySinceNanos.remove(learner);
      return false;
    }
    long since = steadySinceNanos.computeIfAbsent(learner, first -> nowNanos);
    return rule.keepsPace(Duration.ofNanos(nowNanos - since));
  }

  private long committedBefore(Duration time) {
    return Math.max(leastIndex, commits.ceilingEntry(nowNanos - time.toNanos()).getValue());
  }
}
