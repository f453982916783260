package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.raft.StallRule;
import java.time.Duration;

/**
 * Measures for how long the state of a replica has applied nothing, although it could ({@link
 * StallRule}). It looks only at sweeps, so it costs a write nothing.
 */
final class StallDetector {
  private final Replica replica;
  private StallRule.LongestWait longest = StallRule.LongestWait.NONE;
  private long appliedIndex;
  private long sweptNanos;
  private long waitedNanos;
  private boolean isWaiting;
  private boolean isStalled;

  StallDetector(Replica replica) {
    this.replica = replica;
  }

  /**
   * Counts the time since the last sweep.
   *
   * @param interval between two sweeps; in any time beyond it, the state may not have run either
   */
  void onSweep(long now, Duration interval) {
    StallRule rule = replica.fitnessRules().stall();
    boolean couldApply = couldApply();
    if (isWaiting && couldApply && replica.appliedIndex() == appliedIndex) {
      waitedNanos += Math.min(now - sweptNanos, interval.toNanos());
    } else if (waitedNanos > 0) {
      longest = rule.afterWait(longest, waitedNanos, now);
      waitedNanos = 0;
    }
    isWaiting = couldApply;
    appliedIndex = replica.appliedIndex();
    sweptNanos = now;
    setStalled(rule.isStalled(waitedNanos, timeout(), longest, now));
  }

  /** A state that waits for a snapshot or for room has a reason of its own to apply nothing. */
  private boolean couldApply() {
    return replica.appliedIndex() < Math.min(replica.commitIndex(), replica.log().durableIndex())
        && replica.health().room() == FreeSpace.AMPLE
        && !replica.rebuild().lacks()
        && !replica.snapshots().isInstalling();
  }

  private Duration timeout() {
    return replica.settings().timing().diskPatience();
  }

  private void setStalled(boolean next) {
    if (next == isStalled) return;
    isStalled = next;
    replica.facts().health().setStalled(replica.settings().group(), next);
  }

  /** Returns true if entries waited for the state at the last sweep. */
  boolean isWaiting() {
    return isWaiting;
  }

  boolean isStalled() {
    return isStalled;
  }

  /** Returns true if this replica would be no better than a leader whose state is stalled. */
  boolean declines() {
    return replica.appliedIndex() == appliedIndex
        && replica.fitnessRules().stall().declines(waitedNanos, timeout());
  }

  void close() {
    setStalled(false);
  }
}
