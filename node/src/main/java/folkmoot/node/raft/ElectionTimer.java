package folkmoot.node.raft;

import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RestRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells a follower when its leader has been silent for an election timeout (Raft §5.2).
 *
 * <p>In the paper, only a message of the leader restarts the timeout. Here a leader may send few
 * heartbeats ({@link HeartbeatTimer}), so those of its node count for it in three cases ({@link
 * RestRule}):
 *
 * <ul>
 *   <li>The leader <em>rests</em>: it has said that the group is idle.
 *   <li>The leader is <em>listed</em>: its node names it in its heartbeats ({@link Listing}).
 *   <li>The follower is <em>asleep</em>: both are true, and its node has many groups. The timer
 *       then hardly runs, and the node raises an alarm if the leader leaves the list.
 * </ul>
 *
 * <p>A message only notes the time. The timer fires at the time that it was set to, and sets itself
 * again for what is left of the timeout.
 */
final class ElectionTimer {
  private final Replica replica;

  /** The leader whose silence is measured; empty until one of this term is known. */
  private Optional<Voter> leader = Optional.empty();

  /** When the latest message of the leader itself came, or else when the timer started. */
  private long messageNanos;

  /** The latest heartbeat of the leader's node that is known to have listed the leader. */
  private long listedNanos = Long.MIN_VALUE;

  /** The leader has said that there is nothing to do, and that it sends few heartbeats. */
  private boolean leaderRests;

  /** The start of its node in which it said so. The heartbeats of a later start do not count. */
  private long leadersLife;

  /** How long the leader may be silent. It is drawn anew at each of its messages. */
  private Duration timeout = Duration.ZERO;

  private long drawnNanos;
  private long dueNanos;
  private boolean wasLate;
  private boolean isAsleep;

  ElectionTimer(Replica replica) {
    this.replica = replica;
  }

  // ---- the timeout

  /**
   * Starts the first timeout.
   *
   * @param first its length; empty for a random one
   */
  void start(Optional<Voter> knownLeader, Optional<Duration> first) {
    messageNanos = replica.clock().nanos();
    drawnNanos = messageNanos;
    knownLeader.ifPresent(this::watch);
    timeout = first.orElseGet(this::drawTimeout);
    fireAfter(timeout);
  }

  /** Sets the timer to a new random timeout. */
  void restart() {
    timeout = drawTimeout();
    fireAfter(timeout);
  }

  /** A learner has no timer, and needs one as soon as it becomes a voter. */
  void onMembers() {
    boolean isVoter = replica.candidacy().isVoter();
    boolean isSet = replica.timers().isTimerActive(Replica.Timer.ELECTION);
    if (replica.membership().rules().participation().startsTimer(isVoter, isSet))
      fireAfter(timeout);
  }

  void stop() {
    replica.timers().cancel(Replica.Timer.ELECTION);
  }

  /**
   * Handles the firing of the timer. Returns true if the timeout has elapsed, and otherwise sets
   * the timer again. A timer that fires late shows that this process was paused. The messages of
   * that time are still to be read, so the leader gets one more timeout.
   */
  boolean onFired() {
    long now = replica.clock().nanos();
    RaftSettings.Timing configured = replica.settings().timing();
    boolean isLate = now - dueNanos > configured.heartbeat().toNanos();
    // The timeouts change while a sleeping leader is silent.
    if (isLeaderListed() && heardNanos() - drawnNanos > configured.rest().toNanos())
      timeout = drawTimeout();
    long left = nanosLeft(now);
    if (left > 0) {
      noteSilence(now);
      wasLate = false;
      fireAfter(Duration.ofNanos(left));
      return false;
    }
    if (isLate && !wasLate) {
      wasLate = true;
      fireAfter(replica.timing().electionMin());
      return false;
    }
    return true;
  }

  /** Fires again later, for a follower whose timeout has elapsed but that may not stand yet. */
  void postpone() {
    fireAfter(replica.candidacy().randomElectionTimeout());
  }

  /**
   * A leader gets more time if it rests among many groups, or if its node has warned of a pause.
   */
  private long nanosLeft(long now) {
    long idleGrace = leaderRests ? replica.timeouts().idleGrace().toNanos() : 0;
    long left = heardNanos() + timeout.toNanos() + idleGrace - now;
    if (left > 0 || leader.isEmpty() || idleGrace > 0) return left;
    long pauseGrace = replica.listing().graceForPauseOf(leader.get()).toNanos();
    return Math.min(timeout.toNanos(), left + pauseGrace);
  }

  private Duration drawTimeout() {
    drawnNanos = replica.clock().nanos();
    return replica.candidacy().randomElectionTimeout().plus(replica.candidacy().electionDelay());
  }

  private void fireAfter(Duration time) {
    isAsleep = false;
    if (!replica.candidacy().isVoter()) return;
    dueNanos = replica.clock().nanos() + time.toNanos();
    replica
        .timers()
        .startSingleTimer(Replica.Timer.ELECTION, new RaftReplica.ElectionTimeout(), time);
  }

  // ---- what the leader says

  /** Begins the timeout anew, since a message of this leader has come. */
  void onLeaderMessage(Voter sender) {
    long now = replica.clock().nanos();
    noteSilence(now);
    if (leader.isPresent() && !leaderRests) replica.timeouts().silenceEnds(now - heardNanos());
    messageNanos = now;
    timeout = drawTimeout();
    if (leader.isEmpty()) watch(sender);
  }

  private void watch(Voter newLeader) {
    leader = Optional.of(newLeader);
    replica.listing().setPeers(List.of(newLeader));
  }

  /** Notes whether the leader rests. A follower whose leader is listed lists itself in return. */
  void notePace(RaftMessage.AppendEntries message) {
    leaderRests = message.rests();
    if (leaderRests) replica.candidacy().demand(false);
    else endSleep();
    if (replica.listing().isListed(message.from())) replica.listing().begin();
    leadersLife = replica.facts().heartbeats().life(message.from().disk());
  }

  /** The leader leads no more, so the heartbeats of its node stop counting for it. */
  void onLeaderSteppedDown() {
    leaderRests = false;
    replica.listing().end();
    endSleep();
    listedNanos = Long.MIN_VALUE;
  }

  /** A leader that is only just heard in time keeps the timeouts long. */
  private void noteSilence(long now) {
    if (leader.isPresent() && replica.timeouts().factor() > 1 && !hasIdleGrace())
      replica.timeouts().waited(now - heardNanos(), replica.timing().electionMin());
  }

  // ---- when the leader was last heard

  /** Returns true if the leader was heard within the shortest election timeout (thesis §4.2.3). */
  boolean hearsLeader() {
    Duration least = replica.timing().electionMin().plus(replica.health().health().allowance());
    return leader.isPresent() && replica.clock().nanos() - heardNanos() < least.toNanos();
  }

  boolean leaderRests() {
    return leaderRests;
  }

  boolean isLeaderListed() {
    return replica.listing().isOn() && replica.listing().isListed(leader.orElseThrow());
  }

  /** Returns when the leader was heard, or its node, while the leader rests or is listed. */
  private long heardNanos() {
    if (leader.isEmpty()) return messageNanos;
    noteListing();
    long unlisted =
        leaderRests ? nodeHeardNanos(replica.settings().timing().pulseSpeaks()) : messageNanos;
    return Math.max(listedNanos, unlisted);
  }

  /** A follower that sleeps would have been woken if its leader had left the list before. */
  private void noteListing() {
    Duration counts = replica.settings().timing().listCounts(leaderRests);
    if (isAsleep || isLeaderListed()) listedNanos = Math.max(listedNanos, nodeHeardNanos(counts));
    else if (replica.listing().isOn()) {
      OptionalLong until = replica.listing().listedUntil(leader.orElseThrow());
      // The leader may have hung for an interval by then.
      long interval = replica.settings().timing().heartbeat().toNanos();
      if (until.isPresent())
        listedNanos = replica.rules().rest().heard(messageNanos, until, counts) - interval;
    }
  }

  /**
   * Returns when the leader's node was heard.
   *
   * @param counts for how long after the leader's own last message its node counts for it
   */
  private long nodeHeardNanos(Duration counts) {
    Voter disk = leader.orElseThrow().disk();
    if (replica.facts().heartbeats().life(disk) != leadersLife) return messageNanos;
    return replica
        .rules()
        .rest()
        .heard(messageNanos, replica.facts().heartbeats().heardNanos(disk), counts);
  }

  // ---- sleep

  /** Leaves it to the node to watch the leader, and returns true, if the node can do that. */
  boolean fallAsleep() {
    if (!hasIdleGrace() || !replica.listing().setAlarm()) {
      endSleep();
      return false;
    }
    if (!isAsleep) fireAfter(replica.settings().timing().sleep());
    isAsleep = true;
    return true;
  }

  /** This node may have been paused, so the leader's messages get a whole timeout to be read. */
  void endSleep() {
    if (!isAsleep) return;
    noteListing();
    replica.listing().clearAlarm();
    restart();
  }

  private boolean hasIdleGrace() {
    return leaderRests && !replica.timeouts().idleGrace().isZero();
  }
}
