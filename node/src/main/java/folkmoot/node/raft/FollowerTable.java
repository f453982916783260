package folkmoot.node.raft;

import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a leader has heard of the others in its term, and what it knows of itself. Everyone who
 * answers is noted; who counts is for the rules, which go by the configuration.
 */
final class FollowerTable {
  private final Voter self;
  private final long sinceNanos;
  private final long memoryNanos;
  private final Map<Voter, Row> rows = new LinkedHashMap<>();

  /** When each round that may still be echoed was sent. */
  private final TreeMap<Long, Long> sent = new TreeMap<>();

  private static final int ROUNDS_REMEMBERED = 10_000;

  /** Holds what the leader knows of one replica. */
  private final class Row {
    long durable;
    long echoed;
    long heardNanos = sinceNanos;
    boolean isWhole;
  }

  /**
   * @param memory an answer that takes longer does not show that its sender is there
   */
  FollowerTable(Voter self, long nowNanos, Duration memory) {
    this.memoryNanos = memory.toNanos();
    this.self = self;
    this.sinceNanos = nowNanos;
  }

  void roundSent(long round, long nowNanos) {
    sent.put(round, nowNanos);
    while (sent.size() > ROUNDS_REMEMBERED || nowNanos - sent.firstEntry().getValue() > memoryNanos)
      sent.pollFirstEntry();
  }

  private Row row(Voter voter) {
    return rows.computeIfAbsent(voter, first -> new Row());
  }

  void ownDurable(long index) {
    row(self).durable = index;
  }

  /** Takes an answer of the current term; true if the follower's durable index moved. */
  boolean answered(RaftMessage.AppendEntriesReply reply) {
    Row row = row(reply.from());
    if (reply.round() >= row.echoed) row.isWhole = reply.showsWholeLog();
    if (reply.round() > row.echoed) {
      row.echoed = reply.round();
      row.heardNanos = sent.getOrDefault(reply.round(), row.heardNanos);
    }
    if (!reply.success() || reply.matchIndex() <= row.durable) return false;
    row.durable = reply.matchIndex();
    return true;
  }

  /** The log of the follower is damaged, and has lost what it had after that. */
  void forgot(Voter voter, long lastIndex) {
    row(voter).durable = Math.min(durable(voter), lastIndex);
  }

  /** Returns true for the leader, and for a follower whose latest answer has shown a whole log. */
  boolean isWhole(Voter voter) {
    return voter.equals(self) || row(voter).isWhole;
  }

  /** Up to where this voter's log matches and is on its disk, as far as is known. */
  long durable(Voter voter) {
    return row(voter).durable;
  }

  /** The latest round that this voter has answered; the leader needs none. */
  long echoed(Voter voter) {
    return voter.equals(self) ? Long.MAX_VALUE : row(voter).echoed;
  }

  /** When the latest message was sent that this voter has answered (thesis §6.2). */
  long heard(Voter voter, long nowNanos) {
    return voter.equals(self) ? nowNanos : row(voter).heardNanos;
  }

  /** Returns the lowest durable index of the replicas that count and have acknowledged any. */
  long leastDurable(Predicate<Voter> counts) {
    long least = Long.MAX_VALUE;
    for (var each : rows.entrySet()) {
      long durable = each.getValue().durable;
      if (durable > 0 && durable < least && counts.test(each.getKey())) least = durable;
    }
    return least;
  }
}
