package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import java.time.Duration;

/**
 * Chooses how often a leader sends heartbeats ({@link folkmoot.protocol.raft.RestRule}). It sends
 * fewer while the heartbeats of the nodes count for all its followers.
 */
final class HeartbeatTimer {
  private enum Pace {
    USUAL,
    SLOW,
    RESTING,
    ASLEEP
  }

  /** A follower that is read or watched says so once a second. */
  private static final long HURRY_NANOS = Duration.ofSeconds(2).toNanos();

  private final Replica replica;
  private final Quiescence quiescence;
  private final Replicators replicators;
  private Pace pace = Pace.USUAL;
  private long hurriedNanos;

  HeartbeatTimer(Replica replica, Quiescence quiescence, Replicators replicators) {
    this.replica = replica;
    this.quiescence = quiescence;
    this.replicators = replicators;
    this.hurriedNanos = replica.clock().nanos();
  }

  boolean isAsleep() {
    return pace == Pace.ASLEEP;
  }

  void start() {
    set(Pace.USUAL);
  }

  /**
   * Keeps a busy group at the usual interval for a while, since somebody waits for its heartbeats.
   */
  void hurry() {
    hurriedNanos = replica.clock().nanos();
    if (pace == Pace.SLOW) start();
  }

  /** Chooses the time until the next heartbeat. */
  void onHeartbeat() {
    if (replica.replicatedLog().hasSeveralGroups()) replica.listing().begin();
    Pace next;
    if (quiescence.isOn())
      next =
          mayRelyOnNodes() && replicators.peers().stream().allMatch(quiescence::isKnownTo)
              ? Pace.ASLEEP
              : Pace.RESTING;
    else
      next =
          replica.replicatedLog().isLoaded()
                  && replica.clock().nanos() - hurriedNanos > HURRY_NANOS
                  && mayRelyOnNodes()
              ? Pace.SLOW
              : Pace.USUAL;
    if (next != pace) set(next);
  }

  /** Returns true if the followers need the heartbeats of their group again, and one at once. */
  boolean fallsBack() {
    if (pace == Pace.USUAL || pace == Pace.RESTING || mayRelyOnNodes()) return false;
    set(isAsleep() ? Pace.RESTING : Pace.USUAL);
    return true;
  }

  /** All nodes wait for the commits of the catalog. */
  private boolean mayRelyOnNodes() {
    return !replica.settings().group().equals(Keyspace.SYSTEM) && replica.listing().reliesOnNodes();
  }

  private void set(Pace next) {
    if (isAsleep()) {
      quiescence.sleepEnds();
      replica.listing().clearAlarm();
    }
    pace = next;
    RaftSettings.Timing timing = replica.settings().timing();
    Duration interval =
        switch (next) {
          case USUAL -> timing.heartbeat();
          case SLOW -> timing.slowHeartbeat();
          case RESTING -> timing.rest();
          case ASLEEP -> timing.sleep();
        };
    replicators.setSlow(next == Pace.SLOW);
    replica.observer().beatsEvery(replica.self(), interval);
    replica
        .timers()
        .startTimerWithFixedDelay(
            Replica.Timer.HEARTBEAT, new RaftReplica.HeartbeatTick(), interval);
  }
}
