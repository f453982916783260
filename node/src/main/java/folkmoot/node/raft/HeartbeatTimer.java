package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.RestRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Chooses how often a leader sends heartbeats. The Raft paper has one interval, but then hundreds
 * of groups keep a node busy although no client uses them. So a leader slows down while the
 * heartbeats of the nodes can stand in for those of its group ({@link RestRule}). No commit and no
 * read relies on that: reads are confirmed by rounds at every pace.
 *
 * <table>
 * <caption>The four paces, with the default settings</caption>
 * <tr><th>pace</th><th>interval</th><th>begins when</th><th>ends when</th></tr>
 * <tr><td>USUAL</td><td>50 ms</td><td>the leader is elected, or another pace ends</td>
 *     <td>another pace begins</td></tr>
 * <tr><td>SLOW</td><td>250 ms</td>
 *     <td>the node has many writes, nobody has waited for a heartbeat for 2 s, and the followers
 *     are listed</td>
 *     <td>one of these stops being true; see {@link #hurry} and {@link #suspendSlowPace}</td></tr>
 * <tr><td>RESTING</td><td>1 s</td>
 *     <td>the group has been idle for 1 s, or for 150 ms at a node that leads many groups</td>
 *     <td>there is work; see {@link #wakeUp} and {@link #hurry}</td></tr>
 * <tr><td>ASLEEP</td><td>30 s</td>
 *     <td>the group rests, all followers know that, and they are listed</td>
 *     <td>there is work; or a follower is no longer listed, and the group only rests</td></tr>
 * </table>
 *
 * <p>A follower is <em>listed</em> while its node answers, and names it in its own heartbeats
 * ({@link Listing}). A group that is asleep also counts as resting. {@link ElectionTimer} is the
 * follower's side of all this.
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

  /** A group that had work so often since its last rest is in steady use. */
  private static final int STEADY_USES = 5;

  private final Replica replica;
  private final FollowerTable followers;
  private final Replicators replicators;
  private final LeaderRounds rounds;
  private Pace pace = Pace.USUAL;

  /** When somebody last waited for a heartbeat. */
  private long hurriedNanos;

  /** When the group last had work, and how often it had since its last rest. */
  private long usedNanos;

  private long uses;
  private long restBeganNanos;
  private OptionalLong restEndedNanos = OptionalLong.empty();
  private OptionalLong sleepEndedNanos = OptionalLong.empty();

  HeartbeatTimer(
      Replica replica, FollowerTable followers, Replicators replicators, LeaderRounds rounds) {
    this.replica = replica;
    this.followers = followers;
    this.replicators = replicators;
    this.rounds = rounds;
    this.hurriedNanos = replica.clock().nanos();
    this.usedNanos = hurriedNanos;
  }

  void start() {
    setPace(Pace.USUAL);
  }

  void stop() {
    replica.timers().cancel(Replica.Timer.HEARTBEAT);
  }

  // ---- speeding up

  /**
   * Notes that there is work, or soon will be. A leader that rested tells its followers at once.
   */
  void wakeUp() {
    usedNanos = replica.clock().nanos();
    uses = isResting() ? 1 : uses + 1;
    if (!isResting()) return;
    restEndedNanos = OptionalLong.of(usedNanos);
    replica.sweepTimer().speedUp();
    setPace(Pace.USUAL);
    rounds.heartbeat();
  }

  /** Keeps a busy group at the usual pace for a while, since somebody waits for its heartbeats. */
  void suspendSlowPace() {
    hurriedNanos = replica.clock().nanos();
    if (pace == Pace.SLOW) setPace(Pace.USUAL);
  }

  /** Returns to the usual pace from any other. */
  void hurry() {
    suspendSlowPace();
    wakeUp();
  }

  /**
   * Gives the followers more heartbeats, and one at once, if they are no longer all listed.
   *
   * @param hasWork whether anything waits for the leader
   * @return true if that has ended a rest
   */
  boolean speedUpIfUnlisted(boolean hasWork) {
    if (pace == Pace.USUAL || pace == Pace.RESTING || mayRelyOnNodes()) return false;
    setPace(pace == Pace.ASLEEP ? Pace.RESTING : Pace.USUAL);
    boolean endsRest = isResting() && !isIdle(hasWork);
    if (endsRest) wakeUp();
    else rounds.heartbeat();
    return endsRest;
  }

  // ---- slowing down

  /**
   * Chooses the time until the next heartbeat, and sends the one that is due.
   *
   * @param hasWork whether anything waits for the leader
   */
  void onTick(boolean hasWork) {
    boolean isIdle = isIdle(hasWork);
    if (!isIdle) wakeUp();
    boolean beginsRest = isIdle && !isResting() && hasBeenIdleLongEnough();
    if (beginsRest) {
      restBeganNanos = replica.clock().nanos();
      replica.candidacy().demand(false);
    }
    if (replica.replicatedLog().hasSeveralGroups()) replica.listing().begin();
    Pace next;
    if (beginsRest || isResting()) next = maySleep() ? Pace.ASLEEP : Pace.RESTING;
    else next = maySlowDown() ? Pace.SLOW : Pace.USUAL;
    if (next != pace) setPace(next);
    rounds.heartbeatTick();
  }

  /**
   * Returns true if nothing waits, and each replica whose node is up has the whole log on its disk,
   * among them a majority. A replica that comes back learns from the next heartbeat what it lacks.
   */
  private boolean isIdle(boolean hasWork) {
    long last = replica.log().lastIndex();
    if (hasWork || replica.appliedIndex() != last) return false;
    Predicate<Voter> hasAll = voter -> followers.durable(voter) == last;
    return hasAll.test(replica.self())
        && replica.countedConfiguration().isQuorum(voter -> isNodeUp(voter) && hasAll.test(voter))
        && replicators.peers().stream().allMatch(hasAll.or(peer -> !isNodeUp(peer)));
  }

  private boolean isNodeUp(Voter voter) {
    if (voter.equals(replica.self())) return true;
    OptionalLong answered = replica.facts().heartbeats().answeredNanos(voter.disk());
    // The heartbeats of many groups delay the answers, and must not keep these groups from resting.
    Duration most =
        replica.timeouts().leadsMany()
            ? replica.timing().checkQuorum().plus(replica.health().health().allowance())
            : replica.timing().electionMin();
    return answered.isPresent() && replica.clock().nanos() - answered.getAsLong() <= most.toNanos();
  }

  private boolean hasBeenIdleLongEnough() {
    Duration idle = Duration.ofNanos(replica.clock().nanos() - usedNanos);
    RaftSettings.Timing timing = replica.settings().timing();
    // A short gap in the load must not give the group the slower failover of an idle one.
    boolean isSteady = uses >= STEADY_USES && replica.replicatedLog().isLoaded();
    Duration restAfter =
        replica.timeouts().leadsMany() && !isSteady
            ? timing.heartbeat().multipliedBy(3)
            : timing.rest();
    return replica.rules().rest().mayRest(idle, restAfter);
  }

  private boolean maySlowDown() {
    return replica.replicatedLog().isLoaded()
        && replica.clock().nanos() - hurriedNanos > HURRY_NANOS
        && mayRelyOnNodes();
  }

  private boolean maySleep() {
    return mayRelyOnNodes() && replicators.peers().stream().allMatch(this::knowsOfRest);
  }

  /** Returns true if this follower has answered a heartbeat of the present rest. */
  private boolean knowsOfRest(Voter peer) {
    long heard = followers.heard(peer, replica.clock().nanos());
    return replica.rules().rest().knowsOfRest(heard, restBeganNanos);
  }

  /** The group of the catalog keeps its own heartbeats, since all nodes wait for its commits. */
  private boolean mayRelyOnNodes() {
    return !replica.settings().group().equals(Keyspace.SYSTEM) && replica.listing().reliesOnNodes();
  }

  private void setPace(Pace next) {
    if (isAsleep()) {
      sleepEndedNanos = OptionalLong.of(replica.clock().nanos());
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
    rounds.setResting(isResting());
    replicators.setSlow(next == Pace.SLOW);
    replica.observer().beatsEvery(replica.self(), interval);
    replica
        .timers()
        .startTimerWithFixedDelay(
            Replica.Timer.HEARTBEAT, new RaftReplica.HeartbeatTick(), interval);
  }

  // ---- what the pace means for others

  boolean isResting() {
    return pace == Pace.RESTING || pace == Pace.ASLEEP;
  }

  boolean isAsleep() {
    return pace == Pace.ASLEEP;
  }

  /** Keys expire at a sweep, so a group that has such keys sweeps as usual. */
  boolean maySweepSeldom() {
    return isResting()
        && (replica.timeouts().leadsMany() || isAsleep())
        && replica.storageEvents().nextExpiryMillis() == Long.MAX_VALUE;
  }

  /** Returns how much longer than usual the followers wait for a heartbeat before they stand. */
  Duration grace() {
    return isResting() ? replica.timeouts().idleGrace() : Duration.ZERO;
  }

  OptionalLong restEndedNanos() {
    return restEndedNanos;
  }

  OptionalLong sleepEndedNanos() {
    return sleepEndedNanos;
  }
}
