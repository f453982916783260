package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Whether a leader rests, and whom it holds to be there meanwhile ({@code
 * folkmoot.protocol.raft.RestRule}). Nothing that is safe only while others are there goes by it:
 * reads are confirmed by rounds, as ever.
 */
final class Quiescence {
  /** A group that had work so often since its last rest is in steady use. */
  private static final int STEADY_USES = 5;

  private final Replica replica;
  private final FollowerTable followers;
  private boolean isOn;
  private long stirredNanos;
  private long beganNanos;
  private long uses;

  /** Until then the lists of their nodes stood for the answers of all followers. */
  private long sleptNanos = Long.MIN_VALUE;

  private OptionalLong endedNanos = OptionalLong.empty();

  Quiescence(Replica replica, FollowerTable followers) {
    this.replica = replica;
    this.followers = followers;
    this.stirredNanos = replica.clock().nanos();
  }

  boolean isOn() {
    return isOn;
  }

  /** Returns how much longer the followers bear silence now. */
  Duration grace() {
    return isOn ? replica.timeouts().idleGrace() : Duration.ZERO;
  }

  /** Gives a follower that has left its list the time that it would have without the sleep. */
  void sleepEnds() {
    sleptNanos = replica.clock().nanos() - replica.settings().timing().rest().toNanos();
  }

  /** There is something to do; true if it rested until now. */
  boolean wakeUp() {
    stirredNanos = replica.clock().nanos();
    uses = isOn ? 1 : uses + 1;
    if (!isOn) return false;
    isOn = false;
    endedNanos = OptionalLong.of(stirredNanos);
    return true;
  }

  /** Nothing is left to be said: rests from now on, if that was so for long enough. */
  boolean begins() {
    Duration quiet = Duration.ofNanos(replica.clock().nanos() - stirredNanos);
    RaftSettings.Timing timing = replica.settings().timing();
    // A short gap in the load must not give the group the slower failover of an idle one.
    boolean isSteady = uses >= STEADY_USES && replica.replicatedLog().isLoaded();
    Duration restAfter =
        replica.timeouts().leadsMany() && !isSteady
            ? timing.heartbeat().multipliedBy(3)
            : timing.rest();
    isOn = replica.rules().rest().mayRest(quiet, restAfter);
    beganNanos = replica.clock().nanos();
    return isOn;
  }

  /** Returns true if this follower has answered a heartbeat of the present rest. */
  boolean isKnownTo(Voter peer) {
    return replica
        .rules()
        .rest()
        .knowsOfRest(followers.heard(peer, replica.clock().nanos()), beganNanos);
  }

  /** True if the node of this voter answers pulses, now. */
  boolean isThere(Voter voter) {
    if (voter.equals(replica.self())) return true;
    OptionalLong answered = replica.facts().heartbeats().answeredNanos(voter.disk());
    // The heartbeats of many groups delay the answers, and must not keep these groups from resting.
    Duration most =
        replica.timeouts().leadsMany()
            ? replica.timing().checkQuorum().plus(replica.health().health().allowance())
            : replica.timing().electionMin();
    return answered.isPresent() && replica.clock().nanos() - answered.getAsLong() <= most.toNanos();
  }

  /**
   * When the latest message was sent that this voter has answered, or its node has; what is said
   * again after the rest takes a moment to be answered.
   */
  long heard(Voter voter, long now) {
    long heard = followers.heard(voter, now);
    boolean isListed = replica.listing().isListed(voter);
    boolean rests = isOn || hasJustEnded(now);
    if (!rests && !isListed) return heard;
    RaftSettings.Timing timing = replica.settings().timing();
    // No answer was due before the rest or the sleep ended.
    long due = Math.max(heard, isListed ? endedNanos.orElse(heard) : sleptNanos);
    Duration counts =
        (isListed ? timing.listCounts(rests) : timing.pulseSpeaks()).plusNanos(due - heard);
    return replica
        .rules()
        .rest()
        .heard(heard, replica.facts().heartbeats().answeredNanos(voter.disk()), counts);
  }

  private boolean hasJustEnded(long now) {
    long window = replica.timing().checkQuorum().toNanos();
    return endedNanos.isPresent() && now - endedNanos.getAsLong() < window;
  }
}
