package folkmoot.node.raft;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.AppendRule;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Follows a leader: appends its entries, and stands for election if it hears of no leader (Raft
 * Figure 2, "Followers"). {@link ElectionTimer} decides when the leader has been silent for too
 * long, {@link VoteHandler} answers candidates, and {@link FollowerReads} asks for read indexes.
 */
final class Follower extends NonLeaderRole {
  /** How often a follower that is not whole asks the leader to make way for a later term. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  private final ElectionTimer electionTimer;
  private final FollowerReads reads;

  /** When it stands first, if that is not drawn. */
  private final Optional<Duration> turn;

  private Optional<Voter> leader;

  /** The latest pre-vote that it has refused since it last heard the leader. */
  private Optional<RaftMessage.RequestPreVote> refused = Optional.empty();

  private long askedForTermNanos;
  private boolean isWatched;

  Follower(Replica replica, Optional<Voter> leader) {
    this(replica, leader, Optional.empty());
  }

  /**
   * @param turn when it stands if it hears no leader until then; empty for a random time
   */
  Follower(Replica replica, Optional<Voter> leader, Optional<Duration> turn) {
    super(replica);
    this.turn = turn;
    this.leader = leader;
    this.electionTimer = new ElectionTimer(replica);
    this.reads = new FollowerReads(replica);
  }

  @Override
  Role shown() {
    if (replica.recovery().isUnderWay() || replica.rebuild().isOn()) return Role.RECOVERING;
    return replica.configuration().isVoter(replica.self()) ? Role.FOLLOWER : Role.LEARNER;
  }

  @Override
  Optional<String> leaderId() {
    return leader.map(Voter::nodeId);
  }

  @Override
  void enter() {
    replica.timeouts().countNonLeader(1);
    askedForTermNanos = replica.clock().nanos();
    electionTimer.start(leader, turn);
  }

  @Override
  void leave() {
    replica.timeouts().countNonLeader(-1);
    electionTimer.stop();
    reads.refuseAll();
  }

  // ---- messages of the leader (Raft §5.3, §7)

  @Override
  void onAppendEntries(RaftMessage.AppendEntries message) {
    if (replica.settings().group().equals(Keyspace.SYSTEM)) refuseLostEntries(message);
    hear(message.from());
    electionTimer.notePace(message);
    replica.startCatchUp().heard(message.commitIndex());
    AppendRule.Decision decision = replica.rules().append().decide(replica.log().terms(), message);
    switch (decision) {
      case AppendRule.Accept accept -> accept(message, accept);
      case AppendRule.Refuse refuse -> refuse(withFirstEntries(message, 0), refuse);
    }
  }

  @Override
  void onInstallSnapshot(RaftMessage.InstallSnapshot message) {
    hear(message.from());
    RaftMessage reply = replica.snapshots().asked(message);
    replica.log().whenDurable(Revealed.TERM, () -> replica.peers().send(message.from(), reply));
  }

  private void hear(Voter sender) {
    refused = Optional.empty();
    replica.observer().heard(replica.self(), replica.term());
    electionTimer.onLeaderMessage(sender);
    if (leader.filter(sender::equals).isPresent()) return;
    Invariants.check(
        leader.isEmpty(), "term %s has one leader: %s, not %s", replica.term(), leader, sender);
    leader = Optional.of(sender);
    replica.transitions().announce();
  }

  private void accept(RaftMessage.AppendEntries message, AppendRule.Accept accept) {
    List<LogEntry> fresh = message.entries().subList(accept.skip(), message.entries().size());
    int taken = hasRoomFor(fresh, message.from()) ? countBeforeAdoption(fresh) : 0;
    if (taken < fresh.size()) {
      onAppendEntries(withFirstEntries(message, accept.skip() + taken));
      return;
    }
    if (!fresh.isEmpty() || accept.truncateFrom() > 0)
      replica.replicatedLog().append(accept.truncateFrom(), List.copyOf(fresh));
    if (!fresh.isEmpty()) replica.lag().onEntries(accept.matchedIndex(), message.commitIndex());
    long committed =
        replica
            .rules()
            .followerCommit()
            .committed(replica.commitIndex(), message.commitIndex(), accept.matchedIndex());
    replica.replicatedLog().commit(committed);
    replica.initialCatchUp().heard(message);
    if (isWatched && !fresh.isEmpty()) {
      isWatched = false;
      // A follower that is read is not spared, and gets no slow heartbeats. Both would delay a
      // watch.
      if (electionTimer.isLeaderListed() || !replica.replicatedLog().isFlooded()) keepFresh();
    }
    boolean isHeartbeat = message.entries().isEmpty();
    // No entries follow, so it does not pay to wait for a larger batch.
    if (isHeartbeat) replica.replicatedLog().applyPostponed();
    // The answer may wait long for the disk, and must not keep repeated entries in the heap.
    RaftMessage.AppendEntries head = withFirstEntries(message, 0);
    Runnable acknowledge = () -> acknowledge(head, isHeartbeat, accept.matchedIndex());
    replica.log().whenDurable(isHeartbeat ? Revealed.TERM : Revealed.LOG, acknowledge);
  }

  /**
   * Sent once the disk is ready; what was overwritten since is no longer vouched for (Raft Figure
   * 2).
   */
  private void acknowledge(
      RaftMessage.AppendEntries message, boolean isHeartbeat, long matchedIndex) {
    if (replica.term() != message.term()) return;
    long durable =
        replica.rules().acknowledge().acknowledged(matchedIndex, replica.log().durableIndex());
    long hint = replica.recovery().isUnderWay() ? RaftMessage.AppendEntriesReply.DAMAGED : 0;
    reply(message, true, durable, 0, hint);
    replica.recovery().matched(message.term(), durable);
    if (isHeartbeat && replica.recovery().isUnderWay() && durable == replica.log().lastIndex())
      askForTerm(message);
  }

  private void refuse(RaftMessage.AppendEntries message, AppendRule.Refuse refuse) {
    replica
        .log()
        .whenDurable(
            Revealed.TERM,
            () -> {
              if (replica.term() != message.term()) return;
              reply(message, false, 0, refuse.hintTerm(), refuse.hintIndex());
              if (replica.recovery().isUnderWay()) tellRecovering(message.from(), false);
            });
  }

  private void reply(
      RaftMessage.AppendEntries message,
      boolean success,
      long matchIndex,
      long hintTerm,
      long hintIndex) {
    RaftMessage reply =
        new RaftMessage.AppendEntriesReply(
            replica.settings().group(),
            message.term(),
            replica.self(),
            success,
            matchIndex,
            message.previousIndex(),
            hintTerm,
            hintIndex,
            message.round());
    replica.peers().send(message.from(), reply);
  }

  /** Without room, the leader is still heard, and learns how much of its log is here. */
  private boolean hasRoomFor(List<LogEntry> fresh, Voter sender) {
    if (fresh.isEmpty()) return true;
    if (replica.snapshots().fetchInsteadOfLog(sender)) return false;
    long bytes = 0;
    for (LogEntry entry : fresh) bytes += entry.encodedBytes();
    return replica.log().hasRoom(bytes)
        && (DiskAdmission.of(replica).stores(fresh)
            || replica.membership().room().fitsAsCatalog(bytes))
        && replica.rebuild().takesEntries();
  }

  /** Returns how many entries a copy takes that has not staged the records of an adoption. */
  private int countBeforeAdoption(List<LogEntry> fresh) {
    for (int i = 0; i < fresh.size(); i++) {
      if (!StoreCommandCodec.isAdoption(fresh.get(i).command())) continue;
      boolean isVoter = replica.configuration().isVoter(replica.self());
      if (!replica.membership().rules().participation().storesAdoption(isVoter)) return i;
    }
    return fresh.size();
  }

  private static RaftMessage.AppendEntries withFirstEntries(
      RaftMessage.AppendEntries message, int count) {
    return new RaftMessage.AppendEntries(
        message.group(),
        message.term(),
        message.from(),
        message.previousIndex(),
        message.previousTerm(),
        List.copyOf(message.entries().subList(0, count)),
        message.commitIndex(),
        message.round());
  }

  /** A recovery needs no answer from a node that is no member, but such a node has the catalog. */
  private void refuseLostEntries(RaftMessage.AppendEntries message) {
    LogTerms log = replica.log().terms();
    long index = Math.min(Math.max(replica.commitIndex(), log.base().index()), log.lastIndex());
    if (SurvivorRule.hasLost(new LogPosition(log.termAt(index), index), message))
      throw new DivergedCatalogException();
  }

  // ---- standing for election (Raft §5.2)

  @Override
  void onElectionTimeout() {
    if (!replica.candidacy().isVoter()) return;
    boolean hasElapsed = electionTimer.onFired();
    if (!hasElapsed) return;
    boolean mayStand =
        replica.rules().slowDisk().mayStand(replica.health().diskIsSlow())
            && replica.candidacy().hasTurn();
    if (mayStand) replica.transitions().preCandidate(waitsForTurn());
    else electionTimer.postpone();
  }

  /** Stands at once: the leader itself asks for it (thesis §3.10). */
  @Override
  void onTimeoutNow(RaftMessage.TimeoutNow message) {
    if (replica.candidacy().obeys(message)) replica.transitions().candidate(true);
  }

  /**
   * Forgets a leader whose process has ended, and stands when it is its turn. A leader that speaks
   * after all is followed again.
   */
  @Override
  void onPeerDown(String nodeId) {
    if (leader.filter(voter -> voter.nodeId().equals(nodeId)).isEmpty()) return;
    replica.observer().leaderDown(replica.self());
    replica.termTracker().leaderEnded();
    RaftSettings settings = replica.settings();
    Duration usual = settings.timing().electionMin().dividedBy(3);
    Duration wait =
        replica
            .failover()
            .standsAfter(settings.group(), replica.configuration(), replica.self(), nodeId, usual)
            .plus(replica.candidacy().electionDelay());
    replica.transitions().followerWithoutLeader(wait);
    ReplicaRole waiting = replica.role();
    // That candidate may only have learned sooner that the leader is gone.
    refused.ifPresent(request -> replica.votes().onRequestPreVote(waiting, request));
    // At once: a timer would be late by a tick of the scheduler.
    if (wait.isZero() && replica.role() == waiting) waiting.onElectionTimeout();
  }

  /**
   * A follower that waits for its turn gives it up to a candidate that may win, and has an ordinary
   * timeout from then on. It does not wait for a candidate whose log is too short.
   */
  @Override
  void onPreVoteAnswered(RaftMessage.RequestPreVote request, boolean granted) {
    if (!granted) refused = Optional.of(request);
    if (granted && (waitsForTurn() || replica.termTracker().givesWay()))
      replica.transitions().follower(Optional.empty());
    else if (!granted
        && waitsForTurn()
        && replica.votes().compareLogWith(request) > 0
        && replica.candidacy().mayStandAtOnce(Fitness.SLOW.rank()))
      replica.transitions().preCandidate(true);
  }

  private boolean waitsForTurn() {
    return turn.isPresent() && leader.isEmpty();
  }

  @Override
  boolean hearsLeader() {
    return electionTimer.hearsLeader();
  }

  @Override
  void onMembers() {
    electionTimer.onMembers();
  }

  // ---- recovering from a damaged log

  /** It has all of this leader's log, and what it may have acknowledged is still not known. */
  private void askForTerm(RaftMessage.AppendEntries message) {
    long now = replica.clock().nanos();
    boolean hasAll = message.previousIndex() == replica.log().lastIndex();
    if (!hasAll || now - askedForTermNanos < ASK_AGAIN.toNanos()) return;
    askedForTermNanos = now;
    tellRecovering(message.from(), true);
  }

  private void tellRecovering(Voter to, boolean wantsTerm) {
    RaftMessage recovering =
        new RaftMessage.Recovering(
            replica.settings().group(),
            replica.term(),
            replica.self(),
            replica.log().lastIndex(),
            wantsTerm);
    replica.peers().send(to, recovering);
  }

  @Override
  void onWhole() {
    electionTimer.restart();
  }

  // ---- reads (thesis §6.4)

  @Override
  void onStrongRead(PendingRead read) {
    if (leader.isPresent() && replica.candidacy().isVoter()) reads.add(leader.get(), read);
    else super.onStrongRead(read);
  }

  @Override
  void onReadIndexReply(RaftMessage.ReadIndexReply reply) {
    reads.answered(reply);
  }

  @Override
  void onRetryReads() {
    leader.ifPresent(reads::retry);
  }

  @Override
  void onSweep() {
    reads.expire(replica.clock().nanos());
  }

  @Override
  int waitingReads() {
    return reads.size();
  }

  @Override
  void keepFresh() {
    if (leader.isPresent() && replica.candidacy().isVoter()) reads.keepFresh(leader.get());
  }

  /** A busy leader sends its commit index with the next entries, or with a round of reads. */
  @Override
  void askForCommit() {
    if ((replica.replicatedLog().isBusy() || electionTimer.isLeaderListed())
        && replica.candidacy().isVoter()) leader.ifPresent(reads::askSoon);
  }

  @Override
  boolean isInUse() {
    return reads.isInUse();
  }

  @Override
  void onWatched() {
    isWatched = true;
  }

  // ---- idle and busy groups

  @Override
  boolean rests() {
    return (electionTimer.leaderRests() || (leader.isEmpty() && super.rests()))
        && waitingReads() == 0;
  }

  @Override
  boolean fallAsleep() {
    return electionTimer.fallAsleep();
  }

  @Override
  void onAlarm() {
    replica.observer().alarmed(replica.self());
    electionTimer.endSleep();
  }

  /** A leader that stands for a later term, or says that it does not lead, has stepped down. */
  @Override
  void onAnyMessage(RaftMessage message) {
    if (leader.filter(message.from()::equals).isEmpty()) return;
    boolean stands =
        message instanceof RaftMessage.RequestPreVote || message instanceof RaftMessage.RequestVote;
    boolean denies =
        message instanceof RaftMessage.ReadIndexReply reply
            && reply.verdict() == RaftMessage.ReadVerdict.NOT_LEADING;
    if (denies || (stands && message.term() > replica.term())) electionTimer.onLeaderSteppedDown();
  }

  @Override
  boolean appliesAtSweeps() {
    return replica.listing().isOn()
        && !electionTimer.leaderRests()
        && !reads.isInUse()
        && replica.replicatedLog().isLoaded()
        && replica.candidacy().isVoter()
        && !replica.settings().group().equals(Keyspace.SYSTEM);
  }
}
