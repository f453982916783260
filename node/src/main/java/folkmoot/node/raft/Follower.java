package folkmoot.node.raft;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.AppendRule;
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
import java.util.OptionalLong;

/**
 * Follows a leader: appends its entries, answers candidates, and starts an election if it hears of
 * no leader (Raft §5.2, §5.3).
 */
final class Follower extends NonLeaderRole {
  private final FollowerReads reads;
  private Optional<Voter> leader;
  private long heardNanos;

  /** The leader has said that there is nothing to do, and that it speaks seldom. */
  private boolean rests;

  /** The start of its node in which it said so: no later one speaks for it. */
  private long leadersLife;

  /** How long this replica waits for the leader to speak again; drawn anew whenever it speaks. */
  private Duration patience;

  /** How often a follower that is not whole asks the leader to make way for a later term. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  private long askedNanos;
  private long wakeDueNanos;
  private boolean wasLate;

  /** The latest heartbeat of the leader's node that is known to have listed the leader. */
  private long listedNanos = Long.MIN_VALUE;

  private long drawnNanos;
  private boolean isAsleep;
  private boolean isWatched;

  /** When it stands first, if that is not drawn. */
  private final Optional<Duration> turn;

  /** The latest pre-vote that it has refused since it last heard the leader. */
  private Optional<RaftMessage.RequestPreVote> refused = Optional.empty();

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
  boolean hearsLeader() {
    Duration least = replica.timing().electionMin().plus(replica.health().health().allowance());
    return leader.isPresent() && replica.clock().nanos() - heard() < least.toNanos();
  }

  /** Whoever stands for a later term, or says that it does not lead, rests no more. */
  @Override
  void onAnyMessage(RaftMessage message) {
    if (leader.filter(message.from()::equals).isEmpty()) return;
    boolean stands =
        message instanceof RaftMessage.RequestPreVote || message instanceof RaftMessage.RequestVote;
    boolean denies =
        message instanceof RaftMessage.ReadIndexReply reply
            && reply.verdict() == RaftMessage.ReadVerdict.NOT_LEADING;
    if (!denies && !(stands && message.term() > replica.term())) return;
    rests = false;
    replica.listing().end();
    endSleep();
    listedNanos = Long.MIN_VALUE;
  }

  @Override
  boolean rests() {
    return (rests || (leader.isEmpty() && super.rests())) && waitingReads() == 0;
  }

  @Override
  boolean fallAsleep() {
    if (!hasIdleGrace() || !replica.listing().setAlarm()) {
      endSleep();
      return false;
    }
    if (!isAsleep) wakeAfter(replica.settings().timing().sleep());
    isAsleep = true;
    return true;
  }

  @Override
  void onAlarm() {
    replica.observer().alarmed(replica.self());
    endSleep();
  }

  /** This node may have been paused, so the leader's messages get time to be read. */
  private void endSleep() {
    if (!isAsleep) return;
    noteListing();
    replica.listing().clearAlarm();
    patience = drawPatience();
    wakeAfter(patience);
  }

  /** A follower that sleeps would have been woken if its leader had left the list before. */
  private void noteListing() {
    Duration counts = replica.settings().timing().listCounts(rests);
    if (isAsleep || isLeaderListed()) listedNanos = Math.max(listedNanos, heardOfNode(counts));
    else if (replica.listing().isOn()) {
      OptionalLong until = replica.listing().listedUntil(leader.orElseThrow());
      // The leader may have hung for an interval by then.
      long interval = replica.settings().timing().heartbeat().toNanos();
      if (until.isPresent())
        listedNanos = replica.rules().rest().heard(heardNanos, until, counts) - interval;
    }
  }

  private boolean isLeaderListed() {
    return replica.listing().isOn() && replica.listing().isListed(leader.orElseThrow());
  }

  /** Returns when the leader was heard, or its node, while the leader rests or is listed. */
  private long heard() {
    if (leader.isEmpty()) return heardNanos;
    noteListing();
    return Math.max(
        listedNanos, rests ? heardOfNode(replica.settings().timing().pulseSpeaks()) : heardNanos);
  }

  private long heardOfNode(Duration counts) {
    Voter disk = leader.orElseThrow().disk();
    if (replica.facts().heartbeats().life(disk) != leadersLife) return heardNanos;
    return replica
        .rules()
        .rest()
        .heard(heardNanos, replica.facts().heartbeats().heardNanos(disk), counts);
  }

  @Override
  void enter() {
    replica.timeouts().countNonLeader(1);
    heardNanos = replica.clock().nanos();
    askedNanos = heardNanos;
    drawnNanos = heardNanos;
    leader.ifPresent(known -> replica.listing().setPeers(List.of(known)));
    patience = turn.orElseGet(this::drawPatience);
    wakeAfter(patience);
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
            .standsAfter(settings.group(), replica.configuration(), replica.self(), nodeId, usual);
    if (!replica.candidacy().isFitToLead())
      wait = wait.plus(replica.timing().electionMax().multipliedBy(2));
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
        && replica.candidacy().mayBeAskedToStand()) replica.transitions().preCandidate(true);
  }

  private boolean waitsForTurn() {
    return turn.isPresent() && leader.isEmpty();
  }

  /** Who could lead but not serve clients is not to be the first. */
  private Duration drawPatience() {
    drawnNanos = replica.clock().nanos();
    Duration drawn = replica.candidacy().randomElectionTimeout();
    if (replica.candidacy().isFitToLead()) return drawn;
    return drawn.plus(replica.timing().electionMax().multipliedBy(2));
  }

  @Override
  void leave() {
    replica.timeouts().countNonLeader(-1);
    replica.timers().cancel(Replica.Timer.ELECTION);
    reads.refuseAll();
  }

  private void wakeAfter(Duration time) {
    isAsleep = false;
    if (!replica.candidacy().isVoter()) return;
    wakeDueNanos = replica.clock().nanos() + time.toNanos();
    replica
        .timers()
        .startSingleTimer(Replica.Timer.ELECTION, new RaftReplica.ElectionTimeout(), time);
  }

  /**
   * Stands if nobody was heard for as long as was drawn; else looks again when that is over. A
   * timer that came late says that this process was not running: what was said meanwhile is still
   * to be read, so it is waited once more.
   */
  @Override
  void onElectionTimeout() {
    if (!replica.candidacy().isVoter()) return;
    long now = replica.clock().nanos();
    boolean late = now - wakeDueNanos > replica.settings().timing().heartbeat().toNanos();
    // The timeouts change while a sleeping leader is silent.
    if (isLeaderListed() && heard() - drawnNanos > replica.settings().timing().rest().toNanos())
      patience = drawPatience();
    long grace = rests ? replica.timeouts().idleGrace().toNanos() : 0;
    long left = heard() + patience.toNanos() + grace - now;
    if (left <= 0 && leader.isPresent() && grace == 0)
      left =
          Math.min(
              patience.toNanos(), left + replica.listing().graceForPauseOf(leader.get()).toNanos());
    if (left > 0) {
      noteSilence(now);
      wasLate = false;
      wakeAfter(Duration.ofNanos(left));
    } else if (late && !wasLate) {
      wasLate = true;
      wakeAfter(replica.timing().electionMin());
    } else if (replica.rules().slowDisk().mayStand(replica.health().diskIsSlow())
        && replica.candidacy().hasTurn()) {
      replica.transitions().preCandidate(waitsForTurn());
    } else {
      wakeAfter(replica.candidacy().randomElectionTimeout());
    }
  }

  @Override
  void onAppendEntries(RaftMessage.AppendEntries message) {
    if (replica.settings().group().equals(Keyspace.SYSTEM)) refuseLostEntries(message);
    hear(message.from());
    rests = message.rests();
    if (rests) replica.candidacy().demand(false);
    else endSleep();
    if (replica.listing().isListed(message.from())) replica.listing().begin();
    leadersLife = replica.facts().heartbeats().life(message.from().disk());
    replica.startCatchUp().heard(message.commitIndex());
    AppendRule.Decision decision = replica.rules().append().decide(replica.log().terms(), message);
    if (decision instanceof AppendRule.Accept accept) accept(message, accept);
    else refuse(withFirstEntries(message, 0), (AppendRule.Refuse) decision);
  }

  /** A recovery needs no answer from a node that is no member, but such a node has the catalog. */
  private void refuseLostEntries(RaftMessage.AppendEntries message) {
    LogTerms log = replica.log().terms();
    long index = Math.min(Math.max(replica.commitIndex(), log.base().index()), log.lastIndex());
    if (SurvivorRule.hasLost(new LogPosition(log.termAt(index), index), message))
      throw new DivergedCatalogException();
  }

  @Override
  void onInstallSnapshot(RaftMessage.InstallSnapshot message) {
    hear(message.from());
    RaftMessage reply = replica.snapshots().asked(message);
    replica.log().whenDurable(Revealed.TERM, () -> replica.peers().send(message.from(), reply));
  }

  private void hear(Voter speaker) {
    refused = Optional.empty();
    replica.observer().heard(replica.self(), replica.term());
    long now = replica.clock().nanos();
    noteSilence(now);
    if (leader.isPresent() && !rests) replica.timeouts().silenceEnds(now - heard());
    heardNanos = now;
    patience = drawPatience();
    if (leader.filter(speaker::equals).isPresent()) return;
    Invariants.check(
        leader.isEmpty(), "term %s has one leader: %s, not %s", replica.term(), leader, speaker);
    leader = Optional.of(speaker);
    replica.listing().setPeers(List.of(speaker));
    replica.transitions().announce();
  }

  private boolean hasIdleGrace() {
    return rests && !replica.timeouts().idleGrace().isZero();
  }

  /** A leader that is only just heard in time keeps the timeouts long. */
  private void noteSilence(long now) {
    if (leader.isPresent() && replica.timeouts().factor() > 1 && !hasIdleGrace())
      replica.timeouts().waited(now - heard(), replica.timing().electionMin());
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
    long committed =
        replica
            .rules()
            .followerCommit()
            .committed(replica.commitIndex(), message.commitIndex(), accept.matchedIndex());
    replica.replicatedLog().commit(committed);
    replica.initialCatchUp().heard(message);
    if (isWatched && !fresh.isEmpty()) {
      isWatched = false;
      // A leader whose follower is read sends no slow heartbeats, so the watch does not wait for
      // one.
      if (isLeaderListed()) keepFresh();
    }
    boolean isHeartbeat = message.entries().isEmpty();
    // No entries follow, so it does not pay to wait for a larger batch.
    if (isHeartbeat) replica.replicatedLog().applyPostponed();
    // The answer may wait long for the disk, and must not keep repeated entries in the heap.
    RaftMessage.AppendEntries head = withFirstEntries(message, 0);
    Runnable acknowledge = () -> acknowledge(head, isHeartbeat, accept.matchedIndex());
    replica.log().whenDurable(isHeartbeat ? Revealed.TERM : Revealed.LOG, acknowledge);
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

  /**
   * Sent once the disk is ready; what was overwritten since is no longer vouched for (Raft Figure
   * 2).
   */
  private void acknowledge(
      RaftMessage.AppendEntries message, boolean isHeartbeat, long matchedIndex) {
    if (replica.term() != message.term()) return;
    long durable =
        replica.rules().acknowledge().acknowledged(matchedIndex, replica.log().durableIndex());
    reply(message, true, durable, 0, 0);
    replica.recovery().matched(message.term(), durable);
    if (isHeartbeat && replica.recovery().isUnderWay() && durable == replica.log().lastIndex())
      askForTerm(message);
  }

  /** It has all of this leader's log, and what it may have acknowledged is still not known. */
  private void askForTerm(RaftMessage.AppendEntries message) {
    long now = replica.clock().nanos();
    boolean hasAll = message.previousIndex() == replica.log().lastIndex();
    if (!hasAll || now - askedNanos < ASK_AGAIN.toNanos()) return;
    askedNanos = now;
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
    patience = drawPatience();
    wakeAfter(patience);
  }

  @Override
  void onMembers() {
    if (replica
        .membership()
        .rules()
        .participation()
        .startsTimer(
            replica.candidacy().isVoter(), replica.timers().isTimerActive(Replica.Timer.ELECTION)))
      wakeAfter(patience);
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

  /** Stands at once: the leader itself asks for it (thesis §3.10). */
  @Override
  void onTimeoutNow(RaftMessage.TimeoutNow message) {
    if (replica.candidacy().mayBeAskedToStand()) replica.transitions().candidate(true);
  }

  @Override
  void onStrongRead(PendingRead read) {
    if (leader.isPresent() && replica.candidacy().isVoter()) reads.add(leader.get(), read);
    else super.onStrongRead(read);
  }

  @Override
  void keepFresh() {
    if (leader.isPresent() && replica.candidacy().isVoter()) reads.keepFresh(leader.get());
  }

  /** A busy leader sends its commit index with the next entries, or with a round of reads. */
  @Override
  void askForCommit() {
    if ((replica.replicatedLog().isBusy() || isLeaderListed()) && replica.candidacy().isVoter())
      leader.ifPresent(reads::askSoon);
  }

  @Override
  void onWatched() {
    isWatched = true;
  }

  @Override
  boolean appliesAtSweeps() {
    return replica.listing().isOn()
        && !rests
        && !reads.isInUse()
        && replica.replicatedLog().isLoaded()
        && replica.candidacy().isVoter()
        && !replica.settings().group().equals(Keyspace.SYSTEM);
  }

  @Override
  int waitingReads() {
    return reads.size();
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
}
