package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitStage;
import java.util.List;
import java.util.Optional;

/**
 * Leads a group for one term: appends entries, replicates and commits them, and confirms reads
 * (Raft Figure 2, "Leaders"; §8).
 *
 * <p>A write passes {@link #onWrite}, {@link #appendProposals}, {@link #onAppendEntriesReply},
 * {@link #advanceCommitIndex} and {@link #onApplied}. The details are in the parts below, of which
 * each is given only parts that are declared before it.
 */
final class Leader extends ReplicaRole {
  private final long term;
  private final FollowerTable followers;
  private final Replicators replicators;
  private final LeaderRounds rounds;
  private final EarlyReads earlyReads;
  private final HeartbeatTimer heartbeats;
  private final QuorumContact contact;
  private final Reconfiguration reconfiguration;
  private final LeadershipTransfer transfer;
  private final PendingWrites pending;
  private final Proposals proposals;
  private final LeaderWrites writes;
  private final TimeKeeper time;
  private final HistoryKeeper history;
  private final HoldDeadlines holdDeadlines;
  private final SnapshotScheduler snapshotScheduler;

  /** An entry of this term has been applied, and so have all entries of earlier terms. */
  private boolean hasCaughtUp;

  Leader(Replica replica) {
    super(replica);
    this.term = replica.term();
    this.followers =
        new FollowerTable(
            replica.self(),
            replica.clock().nanos(),
            replica.timing().checkQuorum().multipliedBy(16));
    this.replicators = new Replicators(replica, term, followers);
    this.rounds = new LeaderRounds(replica, followers, replicators);
    this.earlyReads = new EarlyReads(replica);
    this.heartbeats = new HeartbeatTimer(replica, followers, replicators, rounds);
    this.contact = new QuorumContact(replica, followers, heartbeats);
    this.reconfiguration = new Reconfiguration(replica, followers, contact);
    this.transfer = new LeadershipTransfer(replica, followers, contact, reconfiguration);
    this.pending = replica.pending();
    this.proposals = new Proposals(replica, term, pending, contact::votersHeard);
    this.writes = new LeaderWrites(replica, followers, proposals, transfer);
    this.time = new TimeKeeper(replica, proposals);
    this.history = new HistoryKeeper(replica, writes);
    this.holdDeadlines = new HoldDeadlines(replica, proposals);
    this.snapshotScheduler = new SnapshotScheduler(replica, term, followers, contact::answers);
  }

  @Override
  Role shown() {
    return Role.LEADER;
  }

  @Override
  Optional<String> leaderId() {
    return Optional.of(replica.self().nodeId());
  }

  @Override
  boolean hearsLeader() {
    return true;
  }

  /** Appends a no-op, which lets it learn what is committed (Raft §8), and sends heartbeats. */
  @Override
  void enter() {
    replica.stats().leads();
    replica.timeouts().countLeader(1);
    onMembers();
    proposals.add(LogEntry.Kind.NO_OP, new byte[0]);
    onAppendProposals();
    onHeartbeatTick();
    heartbeats.start();
  }

  @Override
  void leave() {
    heartbeats.stop();
    replica.timeouts().countLeader(-1);
    replica.meters().noFollowers();
    replicators.stopAll();
    rounds.refuseReads();
    proposals.refuseAll();
    writes.parked().refuseAll();
    pending.leadershipLost(
        Configuration.majority(replica.countedConfiguration().size()),
        replica.clock().nanos() + replica.timing().checkQuorum().toNanos());
    transfer.end();
  }

  // ---- from a write to its answer (Raft §5.3)

  @Override
  void onWrite(ClientRequest request, Operation.Write write) {
    // The staleness of a held key counts from the last confirmation before its hold.
    if (write instanceof Operation.Holding) rounds.keepFresh();
    writes.accept(request, write);
  }

  @Override
  void onAppendProposals() {
    if (replicators.isDue(proposals)) appendProposals();
  }

  private void appendProposals() {
    if (proposals.size() == 0) return;
    // A heartbeat after the append would make the replicators read the new entries from the disk.
    heartbeats.wakeUp();
    boolean needsAll = proposals.needAllFollowers() || transfer.isUnderWay();
    replicators.appended(proposals.append(), needsAll || reconfiguration.isUnderWay());
  }

  @Override
  void onAppendEntriesReply(RaftMessage.AppendEntriesReply reply) {
    Invariants.check(
        reply.matchIndex() <= replica.log().lastIndex(),
        "%s matches at most up to the leader's end %s",
        reply,
        replica.log().lastIndex());
    replica.observer().counted(replica.self(), term, reply);
    boolean moved = followers.answered(reply);
    if (reply.success() && reply.matchIndex() >= replica.log().terms().base().index()) {
      snapshotScheduler.continues(reply.from());
    }
    replicators.tell(reply.from(), log -> new Replicator.Replied(reply, log));
    if (moved) {
      replica.stats().confirmed(reply.matchIndex());
      advanceCommitIndex();
    }
    rounds.onAnswer();
    transfer.goOn();
  }

  @Override
  void onDurable() {
    advanceCommitIndex();
  }

  /**
   * Commits the entries that a majority has on disk, if the last of them is of this term (Raft
   * §5.4.2), and tells those who wait for them.
   */
  private void advanceCommitIndex() {
    long before = replica.commitIndex();
    followers.ownDurable(
        replica.rules().acknowledge().own(replica.log().lastIndex(), replica.log().durableIndex()));
    long committed =
        replica
            .rules()
            .commit()
            .committed(
                replica.countedConfiguration(),
                followers::durable,
                replica.log().terms(),
                term,
                before);
    if (committed > before) {
      replica.stats().committed(pending.unappliedIn(before + 1, committed));
      replica.replicatedLog().commit(committed);
      replicators.committed(committed);
      if (replicators.isDue(proposals)) appendProposals();
      else replicators.announceCommit();
      rounds.open();
    }
    writes.answer();
  }

  @Override
  void onApplied(StateMachine.Applied applied) {
    for (StateMachine.Result result : applied.results()) {
      if (result.term() == term && !hasCaughtUp) {
        hasCaughtUp = true;
        replica.startCatchUp().heard(applied.throughIndex());
        replica.notice(new RaftReplica.Leads(replica.settings().group(), term));
        history.proposeBounds();
      }
    }
    writes.answer();
    writes.parked().onApplied();
  }

  // ---- followers that are behind (Raft §5.3, §7)

  @Override
  void onQuorumDue(RaftReplica.QuorumDue due) {
    replicators.onQuorumDue(due, rounds::heartbeat);
  }

  @Override
  void onEntriesWanted(RaftReplica.EntriesWanted wanted) {
    heartbeats.suspendSlowPace();
    if (wanted.term() == term) replicators.fetch(wanted);
  }

  @Override
  void onLags(RaftReplica.Lags lags) {
    heartbeats.suspendSlowPace();
    if (lags.term() == term) snapshotScheduler.lags(lags.peer());
  }

  @Override
  void onInstallSnapshotReply(RaftMessage.InstallSnapshotReply reply) {
    snapshotScheduler.replied(reply);
  }

  /**
   * What a follower acknowledged before its log was damaged is sent again. One that can become
   * whole only in a later term gets one, if there is a majority without it.
   */
  @Override
  void onRecovering(RaftMessage.Recovering message) {
    Voter peer = message.from();
    followers.forgot(peer, message.lastIndex());
    if (!message.wantsTerm()) {
      replicators.tell(peer, log -> new Replicator.Forgotten(message.lastIndex(), log));
    } else if (hasCaughtUp) {
      transfer.forRecovery(peer).ifPresent(this::handOver);
    }
  }

  @Override
  long replicatedIndex() {
    return followers.leastDurable(contact::answers);
  }

  @Override
  long held() {
    return Math.min(snapshotScheduler.held(replica.log().sizes()), replicators.releasedIndex());
  }

  // ---- reads (thesis §6.4)

  @Override
  void onStrongRead(PendingRead read) {
    if (rounds.isFull()) new LocalReadIndex(replica, read).turnAway();
    else if (read.isPoll()) rounds.add(new LocalReadIndex(replica, read));
    else addRead(earlyReads.begin(read));
  }

  @Override
  void onRequestReadIndex(RaftMessage.RequestReadIndex request) {
    replicators.askedForReadIndex(request.from());
    addRead(new RemoteReadIndex(replica, request));
  }

  private void addRead(ReadIndexBatches.Waiter waiter) {
    if (rounds.isFull()) {
      waiter.turnAway();
      return;
    }
    heartbeats.wakeUp();
    rounds.add(waiter);
  }

  @Override
  void confirm() {
    heartbeats.hurry();
    rounds.noteFreshness();
  }

  @Override
  void keepFresh() {
    heartbeats.wakeUp();
    rounds.keepFresh();
  }

  // ---- heartbeats (Raft §5.2)

  @Override
  void onHeartbeatTick() {
    onAppendProposals();
    if (transfer.isUnderWay() || reconfiguration.isUnderWay()) heartbeats.suspendSlowPace();
    heartbeats.onTick(hasWork());
    if (transfer.isUnderWay()) transfer.goOn();
    else reconfigure();
  }

  /** Returns true if anything waits for this leader, so that it must not rest. */
  private boolean hasWork() {
    return !hasCaughtUp
        || rounds.waitingReads() + waitingProposals() + pending.size() > 0
        || !replica.holds().state().isEmpty()
        || transfer.isUnderWay()
        || !replica.membership().rules().participation().mayRest(reconfiguration.isUnderWay());
  }

  /** An idle group exchanges only heartbeats and their answers, so all else is a sign of work. */
  @Override
  void onAnyMessage(RaftMessage message) {
    if (!(message instanceof RaftMessage.AppendEntriesReply reply && reply.success()))
      heartbeats.hurry();
  }

  @Override
  boolean rests() {
    return heartbeats.maySweepSeldom();
  }

  @Override
  boolean fallAsleep() {
    return heartbeats.isAsleep() && !transfer.hasFitterVoter() && replica.listing().setAlarm();
  }

  @Override
  void onAlarm() {
    replica.observer().alarmed(replica.self());
    replica.sweepTimer().onSweep();
  }

  // ---- changes of the members (Raft §6)

  @Override
  void onMembers() {
    replicators.adjust();
    reconfiguration.onChange();
    heartbeats.hurry();
  }

  /** Takes the next step of a move. A leader that has removed itself hands over (thesis §4.2.2). */
  private void reconfigure() {
    if (replica.candidacy().isRemoved()) {
      replica.observer().removed(replica.self());
      handOver(transfer.forRemoval());
      return;
    }
    Optional<ConfigurationEntry> next = reconfiguration.next(proposals.adoptionIndex());
    if (next.isEmpty()) return;
    replica
        .context()
        .getLog()
        .info(
            "{}: the voters become {}",
            replica.settings().group(),
            next.get().configuration().majorities());
    proposals.add(LogEntry.Kind.CONFIGURATION, next.get().command());
    appendProposals();
  }

  // ---- periodic checks, stepping down and handing over (thesis §6.2, §3.10)

  /**
   * Does what is due by the clock. Then it steps down if a majority no longer answers (thesis
   * §6.2), or hands over if another replica would serve the group better.
   */
  @Override
  void onSweep() {
    long now = replica.clock().nanos();
    boolean hasWoken = heartbeats.speedUpIfUnlisted(hasWork());
    // The followers must lose their grace before the next sweep can end the leadership.
    if (hasWoken) return;
    if (replicators.isSlow()) onAppendProposals();
    rounds.expireReads(now);
    // A poll has not woken the group, and its round may be lost.
    if (heartbeats.isResting() && rounds.waitingReads() > 0) heartbeats.wakeUp();
    // Without a state no key expires, and one empty entry would follow the other.
    time.sweep(hasCaughtUp && !replica.rebuild().isStopped());
    writes.parked().resume();
    if (hasCaughtUp && !transfer.isUnderWay()) holdDeadlines.sweep();
    if (replica.split().isCancelled()) onSplit(replica.split().applied().at(SplitStage.REOPENED));
    reportLags();
    contact.noteSilence(now);
    if (!contact.holds(now)) replica.transitions().stepDown("no majority answers");
    else transfer.forHealth(now).ifPresent(this::handOver);
  }

  /** Gives up when this process was not running for so long that others may lead by now. */
  @Override
  void onWake(long silentNanos) {
    if (contact.wasPaused(silentNanos)) replica.transitions().stepDown("this process was paused");
  }

  @Override
  void onHandOver(RaftReplica.TransferLeadership request) {
    handOver(transfer.forRequest(request.replyTo()));
  }

  @Override
  void onBalance(String nodeId) {
    transfer.forBalance(nodeId).ifPresent(this::handOver);
  }

  /** The successor needs the whole log, with the writes that this leader has already accepted. */
  private void handOver(TransferAttempt attempt) {
    heartbeats.hurry();
    replicators.useAll();
    transfer.begin(attempt);
    appendProposals();
    transfer.goOn();
  }

  // ---- commands of the node, splits and transactions

  @Override
  void onPropose(RaftReplica.Propose propose) {
    writes.proposeOwn(propose.command());
  }

  @Override
  void onSplit(SplitCommand command) {
    if (hasCaughtUp && !transfer.isUnderWay()) writes.split().propose(command);
  }

  @Override
  void onHolds() {
    writes.parked().onHolds();
  }

  @Override
  void onRenewal(ClientRequest request, Renewal renewal) {
    holdDeadlines.renew(request, renewal);
  }

  @Override
  void onPeerDown(String nodeId) {
    holdDeadlines.onPeerDown(nodeId);
  }

  // ---- what a leader reports

  private void reportLags() {
    long last = replica.log().lastIndex();
    for (Voter peer : replicators.peers()) {
      replica.meters().followerLag(peer.nodeId(), last - followers.durable(peer));
    }
  }

  @Override
  List<ReplicaReport.Peer> followerLags() {
    return replica
        .stats()
        .lags(replicators.peers(), followers::durable, snapshotScheduler::awaitsSnapshot);
  }

  @Override
  Optional<EngineReport.Moving> moving() {
    return reconfiguration.progress(snapshotScheduler::awaitsSnapshot);
  }

  @Override
  List<String> holders(long index) {
    return writes.holders(index);
  }

  /** How many voters have answered lately, this one included. */
  int votersHeard() {
    return contact.votersHeard();
  }

  @Override
  int waitingReads() {
    return rounds.waitingReads();
  }

  @Override
  int waitingProposals() {
    return proposals.size() + writes.parked().size();
  }

  // ---- what a leader does not take

  /** Two leaders in one term would be the end of everything: this node stops. */
  @Override
  void onAppendEntries(RaftMessage.AppendEntries message) {
    Invariants.check(false, "term %s has one leader: this one, not %s", term, message.from());
  }

  /** As with AppendEntries. */
  @Override
  void onInstallSnapshot(RaftMessage.InstallSnapshot message) {
    Invariants.check(false, "term %s has one leader: this one, not %s", term, message.from());
  }

  /** Votes that came after the majority. */
  @Override
  void onVoteReply(RaftMessage.VoteReply reply) {}

  /** An answer to what this replica asked before it stood. */
  @Override
  void onPreVoteReply(RaftMessage.PreVoteReply reply) {}

  /** An answer to what this replica asked when it followed, in this very term: impossible. */
  @Override
  void onReadIndexReply(RaftMessage.ReadIndexReply reply) {}

  /** A leader has had its voice all the time. */
  @Override
  void onWhole() {}

  /** Only a follower obeys. */
  @Override
  void onTimeoutNow(RaftMessage.TimeoutNow message) {}

  @Override
  void onRetryReads() {}

  @Override
  void onElectionTimeout() {}

  @Override
  void onElectionEnded(RaftReplica.ElectionEnded end) {}
}
