package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tells a leader which voters still answer, and whether others may have elected a new leader by now
 * (check-quorum, thesis §6.2). A leader that sends few heartbeats gets few answers, so the answers
 * of a voter's node then count for that voter.
 */
final class QuorumContact {
  private final Replica replica;
  private final FollowerTable followers;
  private final HeartbeatTimer heartbeats;

  /** When a majority was last heard, as the last sweep saw it. */
  private OptionalLong heardNanos = OptionalLong.empty();

  private long sweptNanos;

  QuorumContact(Replica replica, FollowerTable followers, HeartbeatTimer heartbeats) {
    this.replica = replica;
    this.followers = followers;
    this.heartbeats = heartbeats;
  }

  /** A majority has answered lately. */
  boolean holds(long now) {
    return replica
        .rules()
        .checkQuorum()
        .holds(replica.configuration(), voter -> heard(voter, now), now, window());
  }

  /**
   * Returns true if this process did not run for so long that others may lead by now.
   *
   * @param silentNanos for how long the replica has handled no message
   */
  boolean wasPaused(long silentNanos) {
    RaftSettings.Timing timing = replica.timing();
    Duration grace = heartbeats.grace();
    long pausedNanos = pausedNanos(silentNanos) - grace.toNanos();
    Duration allowance =
        replica
            .health()
            .health()
            .allowance()
            .plus(replica.listing().graceForPauseOf(replica.self()));
    return replica
            .rules()
            .pause()
            .stepsDown(pausedNanos, allowance, timing.electionMax(), timing.checkQuorum())
        && replica.fitnessRules().ranking().mayBeReplaced(replica.configuration(), replica.self());
  }

  /** A resting leader has few timers, so the wait for its next sweep is no sign of a pause. */
  private long pausedNanos(long silentNanos) {
    // Taken also while the group works, so that an old pause does not count in a later rest.
    long ofNode = Math.min(silentNanos, replica.listing().takePauseNanos());
    if (!heartbeats.isResting()) return silentNanos;
    long ofReplica = silentNanos - replica.sweepTimer().extraNanos();
    return replica.rules().rest().pausedNanos(ofReplica, ofNode);
  }

  /**
   * A majority that answers late lengthens the timeouts, and one that is just in time keeps them.
   */
  void noteSilence(long now) {
    boolean isBackedOff = replica.timeouts().factor() > 1;
    if (heartbeats.isResting()) heardNanos = OptionalLong.empty();
    if (heartbeats.isResting() && !isBackedOff) return;
    long heard = replica.configuration().reachedByQuorum(voter -> heard(voter, now));
    if (isBackedOff) replica.timeouts().waited(now - heard, replica.timing().checkQuorum());
    if (heardNanos.isPresent() && heard != heardNanos.getAsLong())
      replica.timeouts().silenceEnds(sweptNanos - heardNanos.getAsLong());
    heardNanos = OptionalLong.of(heard);
    sweptNanos = now;
  }

  /** For how long a voter may be silent; longer if this replica itself is late, at most twice. */
  private Duration window() {
    Duration window = replica.timing().checkQuorum();
    Duration allowance = replica.health().health().allowance();
    return window
        .plus(allowance.compareTo(window) < 0 ? allowance : window)
        .plus(heartbeats.grace());
  }

  boolean answers(Voter voter) {
    long now = replica.clock().nanos();
    return now - heard(voter, now) <= window().toNanos();
  }

  /** How many voters have answered lately, this one included. */
  int votersHeard() {
    return (int) replica.configuration().voters().stream().filter(this::answers).count();
  }

  /** Returns when the latest message was sent that this voter has answered, or its node for it. */
  private long heard(Voter voter, long now) {
    long heard = followers.heard(voter, now);
    boolean isListed = replica.listing().isListed(voter);
    boolean rests = heartbeats.isResting() || hasJustWoken(now);
    if (!rests && !isListed) return heard;
    RaftSettings.Timing timing = replica.settings().timing();
    Duration counts =
        (isListed ? timing.listCounts(rests) : timing.pulseSpeaks())
            .plusNanos(answerDueNanos(heard, isListed) - heard);
    return replica
        .rules()
        .rest()
        .heard(heard, replica.facts().heartbeats().answeredNanos(voter.disk()), counts);
  }

  /** The first heartbeat after a rest takes a moment to be answered. */
  private boolean hasJustWoken(long now) {
    long window = replica.timing().checkQuorum().toNanos();
    OptionalLong ended = heartbeats.restEndedNanos();
    return ended.isPresent() && now - ended.getAsLong() < window;
  }

  /**
   * No answer was due before the rest or the sleep ended. A follower that has left its list gets
   * the time that it would have had without the sleep.
   */
  private long answerDueNanos(long heard, boolean isListed) {
    if (isListed) return Math.max(heard, heartbeats.restEndedNanos().orElse(heard));
    OptionalLong ended = heartbeats.sleepEndedNanos();
    if (ended.isEmpty()) return heard;
    return Math.max(heard, ended.getAsLong() - replica.settings().timing().rest().toNanos());
  }
}
