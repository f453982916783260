package folkmoot.node.raft;

import java.time.Duration;

/**
 * Tells the node once that this copy no longer keeps it from being ready: it has applied the first
 * commit index that it heard, or it has no vote, or its group has no leader to hear. The index is
 * fixed, so a copy that keeps pace with a busy leader reaches it.
 */
final class StartCatchUp {

  /** A group without a majority must not take the other groups of the node out of service. */
  private static final Duration LEADERLESS = Duration.ofSeconds(10);

  private final Replica replica;
  private final Runnable upToDate;
  private long target = Long.MAX_VALUE;
  private long ledNanos;
  private boolean isDone;

  StartCatchUp(Replica replica, Runnable upToDate) {
    this.replica = replica;
    this.upToDate = upToDate;
    this.ledNanos = replica.clock().nanos();
  }

  /** Skips a copy without a vote. One that is being repaired will have its vote again. */
  void begin() {
    boolean isDamaged = replica.recovery().isUnderWay() || replica.rebuild().isOn();
    if (!isDamaged && !replica.candidacy().isVoter()) done();
  }

  /** A leader, which may be this replica, has committed up to here. */
  void heard(long commitIndex) {
    if (target == Long.MAX_VALUE) target = commitIndex;
    look();
  }

  /** The state is further than it was, or time has passed. */
  void look() {
    if (isDone) return;
    long now = replica.clock().nanos();
    if (replica.role().leaderId().isPresent()) ledNanos = now;
    if (replica.appliedIndex() >= target || now - ledNanos >= LEADERLESS.toNanos()) done();
  }

  private void done() {
    isDone = true;
    upToDate.run();
  }
}
