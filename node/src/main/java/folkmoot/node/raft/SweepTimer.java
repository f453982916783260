package folkmoot.node.raft;

import folkmoot.protocol.raft.Fitness;
import java.time.Duration;

/**
 * Sweeps the replica at fixed intervals: drops what is past its deadline, and looks at whatever no
 * message reports. The intervals are longer while there is nothing to do.
 */
final class SweepTimer {
  private static final Duration USUAL = ReplicaHealth.USUAL;

  /** While there is nothing to do: of hundreds of groups that a node keeps most rest. */
  private static final Duration SELDOM = Duration.ofMillis(500);

  private static final Duration UNDER_LOAD = Duration.ofMillis(200);

  private final Replica replica;
  private final Applier applier;
  private final Compaction compaction;
  private Duration interval = Duration.ZERO;
  private boolean isAsleep;

  SweepTimer(Replica replica, Applier applier, Compaction compaction) {
    this.replica = replica;
    this.applier = applier;
    this.compaction = compaction;
  }

  /** Sweeps at the usual interval from now on: something has a deadline. */
  void speedUp() {
    sweepEvery(USUAL);
  }

  /** Ends the sleep of the sweeps. */
  void resume() {
    if (isAsleep) speedUp();
  }

  /** Returns by how much the present interval is longer than the usual one. */
  long extraNanos() {
    return interval.toNanos() - USUAL.toNanos();
  }

  void onSweep() {
    long now = replica.clock().nanos();
    replica.health().swept(now, interval);
    replica.reads().expire(now);
    replica.pending().expire(now, replica.role()::holders);
    replica.replicatedLog().applyPostponed();
    replica.rebuild().sweep(now);
    replica.lag().onSweep(now);
    replica.stall().onSweep(now, interval);
    replica.role().onSweep();
    replica.startCatchUp().look();
    replica.split().look();
    compaction.compact();
    replica.stats().sample(applier.handedBytes());
    boolean hasDeadlines =
        replica.reads().size() + replica.pending().size() > 0 || replica.stats().isAsked();
    boolean rests = replica.role().rests() && !hasDeadlines;
    boolean sleeps = rests && !awaitsChange() && replica.role().fallAsleep();
    if (sleeps) sweepEvery(replica.settings().timing().sleep());
    else if (!hasDeadlines && replica.role().appliesAtSweeps()) sweepEvery(UNDER_LOAD);
    else sweepEvery(rests ? SELDOM : USUAL);
    isAsleep = sleeps;
  }

  /** No message reports the changes that these parts wait for. */
  private boolean awaitsChange() {
    return replica.candidacy().fitness() == Fitness.UNABLE
        || replica.stall().isWaiting()
        || replica.split().applied().isRunning()
        || compaction.isOverdue();
  }

  private void sweepEvery(Duration next) {
    isAsleep = false;
    if (next.equals(interval)) return;
    replica.health().swept(replica.clock().nanos(), interval);
    interval = next;
    replica
        .timers()
        .startTimerWithFixedDelay(Replica.Timer.SWEEP, new RaftReplica.Sweep(), interval);
  }
}
