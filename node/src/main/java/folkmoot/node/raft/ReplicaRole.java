package folkmoot.node.raft;

import folkmoot.node.raft.RaftReplica.Command;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.ReplicaReport;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.split.SplitCommand;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * One role of a replica as a behaviour. It lists every message, so that each role must say what it
 * does with each; what all roles do alike is done by the parts of {@link Replica}.
 */
abstract class ReplicaRole {
  final Replica replica;

  ReplicaRole(Replica replica) {
    this.replica = replica;
  }

  final Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(RaftReplica.Close.class, close -> replica.close())
        .onAnyMessage(this::onCommand)
        .onSignal(ChildFailed.class, replica::onChildFailed)
        .onSignal(Terminated.class, replica.children()::onStopped)
        .onSignal(PostStop.class, stopped -> replica.onStoppedWithoutClose())
        .build();
  }

  /**
   * Whatever the handler did: if the replica has another role now, that role goes on. So it is also
   * if it was not running for so long that it lost its role: the new one takes the message.
   */
  private Behavior<Command> onCommand(Command command) {
    replica.listing().step();
    // First of all: what came while this process was not running is not for a leader.
    replica.role().onWake(replica.health().silentNanos());
    // Whatever may change the replica is followed by a sweep.
    if (!(command instanceof RaftReplica.Report || command instanceof RaftReplica.Sweep))
      replica.sweepTimer().resume();
    replica.role().handle(command);
    replica.listing().step();
    return replica.role() == this ? Behaviors.same() : replica.role().behavior();
  }

  private void handle(Command command) {
    switch (command) {
      case RaftReplica.Incoming incoming -> onIncoming(incoming.message());
      case RaftReplica.Client client -> replica.clients().take(client.request());
      case RaftReplica.FromJournal report -> replica.storageEvents().onJournal(report.event());
      case RaftReplica.FromStateMachine report ->
          replica.storageEvents().onStateMachine(report.event());
      case RaftReplica.AppendProposals _ -> onAppendProposals();
      case RaftReplica.ApplyDue _ -> replica.replicatedLog().applyNow();
      case RaftReplica.QuorumDue due -> onQuorumDue(due);
      case RaftReplica.EntriesWanted wanted -> onEntriesWanted(wanted);
      case RaftReplica.Lags lags -> onLags(lags);
      case RaftReplica.FetchBegun report -> replica.snapshots().begun(report);
      case RaftReplica.FetchEnded report -> replica.snapshots().ended(report);
      case RaftReplica.HeartbeatTick _ -> onHeartbeatTick();
      case RaftReplica.Sweep _ -> replica.sweepTimer().onSweep();
      case RaftReplica.Alarm _ -> onAlarm();
      case RaftReplica.RetryReads _ -> onRetryReads();
      case RaftReplica.PeerDown down -> onPeerDown(down.nodeId());
      case RaftReplica.ElectionTimeout _ -> onElectionTimeout();
      case RaftReplica.ElectionEnded ended -> onElectionEnded(ended);
      case RaftReplica.SetLearners set -> replica.peers().onObserve(set.observers());
      case RaftReplica.SetMembers set -> replica.peers().onWanted(set.wanted());
      case RaftReplica.Balance balance -> onBalance(balance.nodeId());
      case RaftReplica.Propose propose -> onPropose(propose);
      case RaftReplica.TransferLeadership transfer -> onHandOver(transfer);
      case RaftReplica.Report asked -> replica.stats().report(asked.replyTo());
      case RaftReplica.Close _ -> {} // The behavior takes it before any role does.
    }
  }

  /**
   * Terms first (Raft §5.1): a later one is adopted and then the message is looked at again; what
   * is of an earlier one is refused if it asks for something, and dropped if it is a reply (Raft
   * §5.1). Asking for votes has rules of its own.
   */
  final void onIncoming(RaftMessage message) {
    onAnyMessage(message);
    if (message instanceof RaftMessage.RequestPreVote request) {
      replica.votes().onRequestPreVote(this, request);
    } else if (message instanceof RaftMessage.RequestVote request) {
      replica.votes().onRequestVote(this, request);
    } else if (message instanceof RaftMessage.PreVoteReply reply && reply.granted()) {
      onPreVoteReply(reply);
    } else {
      switch (replica.judge(message)) {
        case STALE -> onStale(message);
        case CURRENT -> onCurrent(message);
        case LATER -> {
          replica.transitions().adopt(message.term());
          replica.role().onCurrent(message);
        }
      }
      if (message instanceof RaftMessage.PreVoteReply refusal)
        refusal.committed().ifPresent(replica.replicatedLog()::committedElsewhere);
    }
  }

  private void onStale(RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries append) replica.peers().refuseStale(append);
  }

  private void onCurrent(RaftMessage message) {
    switch (message) {
      case RaftMessage.AppendEntries append -> onAppendEntries(append);
      case RaftMessage.AppendEntriesReply reply -> onAppendEntriesReply(reply);
      case RaftMessage.VoteReply _, RaftMessage.AddressedVote _ ->
          replica.votes().ownVote(message).ifPresent(this::onVoteReply);
      case RaftMessage.LiftThrottle lift -> replica.snapshots().liftThrottle(lift.heldBytes());
      case RaftMessage.PreVoteReply reply -> onPreVoteReply(reply);
      case RaftMessage.RequestReadIndex ask -> onRequestReadIndex(ask);
      case RaftMessage.ReadIndexReply reply -> onReadIndexReply(reply);
      case RaftMessage.InstallSnapshot install -> onInstallSnapshot(install);
      case RaftMessage.InstallSnapshotReply reply -> onInstallSnapshotReply(reply);
      case RaftMessage.TimeoutNow now -> onTimeoutNow(now);
      case RaftMessage.Recovering lost -> onRecovering(lost);
      case RaftMessage.RequestPreVote _, RaftMessage.RequestVote _ ->
          throw new IllegalStateException("a message for the ballot: " + message);
    }
  }

  /** How it shows itself to clients. */
  abstract Role shown();

  /** Whom it holds to be the leader. */
  abstract Optional<String> leaderId();

  /** True if a leader was heard so recently that another's candidacy is to be ignored. */
  abstract boolean hearsLeader();

  /** Does all that the role begins with, within the message that led to it. */
  abstract void enter();

  /** Ends what the role began: children, timers, clients that wait. */
  abstract void leave();

  abstract void onAppendEntries(RaftMessage.AppendEntries message);

  abstract void onAppendEntriesReply(RaftMessage.AppendEntriesReply reply);

  abstract void onPreVoteReply(RaftMessage.PreVoteReply reply);

  abstract void onVoteReply(RaftMessage.VoteReply reply);

  abstract void onRequestReadIndex(RaftMessage.RequestReadIndex request);

  abstract void onReadIndexReply(RaftMessage.ReadIndexReply reply);

  abstract void onInstallSnapshot(RaftMessage.InstallSnapshot message);

  abstract void onInstallSnapshotReply(RaftMessage.InstallSnapshotReply reply);

  abstract void onTimeoutNow(RaftMessage.TimeoutNow message);

  abstract void onRecovering(RaftMessage.Recovering message);

  /** This replica has its voice again. */
  abstract void onWhole();

  abstract void onStrongRead(PendingRead read);

  /** The nodes that have the entry of an index on their disks, as far as this role knows. */
  List<String> holders(long index) {
    return List.of();
  }

  /** Tells how far the other replicas are behind, if this role knows. */
  List<ReplicaReport.Peer> followerLags() {
    return List.of();
  }

  /** Notes how fresh the state is, if this role knows without asking. */
  void confirm() {}

  /** Sees to it that it is known how fresh the state is: it is read from. */
  void keepFresh() {}

  /** A read waits for an entry that is not known to be committed. */
  void askForCommit() {}

  /** Returns the index after which the receiver of a snapshot or a spare follower needs the log. */
  long held() {
    return Long.MAX_VALUE;
  }

  /** Returns the index up to which this role has nothing more to send. */
  long replicatedIndex() {
    return Long.MAX_VALUE;
  }

  /** How many reads wait here for an index to read at. */
  int waitingReads() {
    return 0;
  }

  /** How many writes wait here to be appended. */
  int waitingProposals() {
    return 0;
  }

  abstract void onWrite(ClientRequest request, Operation.Write write);

  /** The log is durable further than before. */
  abstract void onDurable();

  /** The state machine has applied entries. */
  abstract void onApplied(StateMachine.Applied applied);

  /** Another replica says this, whatever becomes of it: whoever rests may have to do so no more. */
  void onAnyMessage(RaftMessage message) {}

  /** True if there is nothing to do, as far as this role knows. */
  boolean rests() {
    return false;
  }

  /** Stops the frequent timers of a role that rests, and returns true, if its node can wake it. */
  boolean fallAsleep() {
    return false;
  }

  /** The node wakes a role that has fallen asleep. */
  void onAlarm() {}

  /** A watch waits for the next changes of this replica. */
  void onWatched() {}

  /** Returns true if this replica follows, and was read or watched lately. */
  boolean isInUse() {
    return false;
  }

  /**
   * Returns true if nobody reads this replica of a loaded node, so it may sweep and apply seldom.
   */
  boolean appliesAtSweeps() {
    return false;
  }

  /** Another node should lead. */
  void onBalance(String nodeId) {}

  /** Tells how far a move is, if this role knows. */
  Optional<EngineReport.Moving> moving() {
    return Optional.empty();
  }

  /** The voters, the learners or the wanted members have changed. */
  abstract void onMembers();

  /**
   * A message is about to be taken.
   *
   * @param silentNanos how long none was
   */
  abstract void onWake(long silentNanos);

  /** Forgets clients that no longer wait; the leader also counts who answers. */
  abstract void onSweep();

  abstract void onAppendProposals();

  abstract void onEntriesWanted(RaftReplica.EntriesWanted wanted);

  abstract void onLags(RaftReplica.Lags lags);

  abstract void onHeartbeatTick();

  abstract void onRetryReads();

  /** The holds of the state have changed. The entries that did it are reported next. */
  void onHolds() {}

  /** The log should have this command of a split. */
  void onSplit(SplitCommand command) {}

  void onRenewal(ClientRequest request, Renewal renewal) {
    replica.clients().notLeader(request.requestId(), request.replyTo());
  }

  /** The process of another node has ended. */
  void onPeerDown(String nodeId) {}

  /** A leader looks whether it needs its spare followers. */
  void onQuorumDue(RaftReplica.QuorumDue due) {}

  /** This replica has answered a pre-vote. */
  void onPreVoteAnswered(RaftMessage.RequestPreVote request, boolean granted) {}

  abstract void onElectionTimeout();

  abstract void onElectionEnded(RaftReplica.ElectionEnded end);

  abstract void onPropose(RaftReplica.Propose propose);

  abstract void onHandOver(RaftReplica.TransferLeadership transferLeadership);
}
