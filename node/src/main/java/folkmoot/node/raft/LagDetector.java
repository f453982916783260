package folkmoot.node.raft;

import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.LagRule;
import folkmoot.protocol.raft.SlowNodeRule;

/**
 * Compares the disk of a replica with the majority of its group ({@link LagRule}), and tells the
 * node. It does so in every role, so a node need not lead to be found slow, or well.
 */
final class LagDetector {
  /** A write that has waited so long is also counted before it ends, or it would leave a gap. */
  private static final long LONG_WAIT_NANOS = 2 * SlowNodeRule.INTERVAL.toNanos();

  private final Replica replica;

  /** The entries up to here came while the leader had committed later ones. */
  private long backlogIndex;

  LagDetector(Replica replica) {
    this.replica = replica;
  }

  /** A follower has appended entries up to an index. */
  void onEntries(long lastIndex, long leadersCommitIndex) {
    if (leadersCommitIndex > lastIndex) backlogIndex = lastIndex;
  }

  /** The disk reports a write, which the log does not know yet. */
  void onPersisted() {
    measure(replica.clock().nanos(), 0);
  }

  void onSweep(long now) {
    measure(now, LONG_WAIT_NANOS);
  }

  private void measure(long now, long leastNanos) {
    DurableLog log = replica.log();
    long durable = log.durableIndex();
    if (durable >= log.lastIndex()) return;
    // A backlog does not show how long the majority has needed, so it makes no node slow.
    if (durable < backlogIndex && replica.node().get() != Fitness.SLOW) return;
    long waited = log.waitedNanosAfter(durable, now);
    if (waited >= leastNanos)
      replica.node().countWrite(waited > LagRule.TOLERATED_NANOS && lags(waited, now));
  }

  private boolean lags(long waitedNanos, long now) {
    DurableLog log = replica.log();
    long missing = now - replica.stats().committedNanos(log.durableIndex() + 1, now);
    // If all disks stop at once, the oldest entry may be committed, but the later ones are not.
    long uncommitted = log.waitedNanosAfter(replica.commitIndex(), now);
    return replica
        .fitnessRules()
        .lag()
        .lags(
            waitedNanos,
            Math.max(waitedNanos - missing, uncommitted),
            replica.health().health().lateNanos());
  }
}
