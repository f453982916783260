package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.Point;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedSet;

/** Decides which writes of clients a leader accepts, and when they have enough copies. */
final class LeaderWrites {
  private final Replica replica;
  private final FollowerTable followers;
  private final Proposals proposals;
  private final ParkedWrites parked;
  private final SplitProposals split;
  private final LeadershipTransfer transfer;

  /** The last entry of earlier terms. The holds in the log are known once that is applied. */
  private final long inheritedIndex;

  LeaderWrites(
      Replica replica, FollowerTable followers, Proposals proposals, LeadershipTransfer transfer) {
    this.inheritedIndex = replica.log().lastIndex();
    this.replica = replica;
    this.followers = followers;
    this.proposals = proposals;
    this.parked = new ParkedWrites(replica, this::propose);
    this.split = new SplitProposals(replica, proposals);
    this.transfer = transfer;
  }

  SplitProposals split() {
    return split;
  }

  ParkedWrites parked() {
    return parked;
  }

  /** Proposes the write, at once or when its keys are free, or tells the client why not. */
  void accept(ClientRequest request, Operation.Write write) {
    if (!proposals.joins(request, write)) parked.add(request, write);
  }

  /** Proposes a command of the node itself, which no client awaits. A transfer drops it. */
  void proposeOwn(StoreCommand command) {
    if (!transfer.isUnderWay())
      proposals.add(LogEntry.Kind.COMMAND, StoreCommandCodec.encode(command));
  }

  private OptionalLong propose(ClientRequest request, Operation.Write write, boolean isFree) {
    boolean knowsHolds = replica.appliedIndex() >= inheritedIndex;
    boolean isCertain = replica.holdRules().hold().mayAnswerEarly(isFree && knowsHolds);
    if (!split.takesWrites()) replica.clients().unavailable(request, SplitStage.REFUSAL);
    else if (!hasRoomFor(write)) replica.clients().diskFull(request);
    else if (replica.rebuild().isOn()) replica.clients().unavailable(request, StateRebuild.REASON);
    else if (transfer.isUnderWay())
      replica.clients().unavailable(request, "The leader is transferring its leadership");
    else if (!replica.clock().mayDate())
      replica.clients().unavailable(request, "The leader has yet to compare its clock");
    else if (followsSession(request) && proposals.add(request, write, isCertain))
      return OptionalLong.of(proposals.lastIndex());
    return OptionalLong.empty();
  }

  private boolean hasRoomFor(Operation.Write write) {
    DiskAdmission disk = DiskAdmission.of(replica);
    return write.releasesKeys() && !replica.holdRules().hold().releasesOnFullDisk()
        ? disk.room() == FreeSpace.AMPLE
        : disk.admits(write);
  }

  /** Refuses the request and returns false if this log lacks what the client has seen. */
  private boolean followsSession(ClientRequest request) {
    Point seen = request.mark().seen().of(replica.settings().group());
    if (!seen.isSome()) return true;
    return switch (replica.appliedTerms().precedes(replica.log().terms(), seen)) {
      case THERE -> true;
      case LOST -> {
        replica.clients().seenLost(request, replica.appliedTerms().end());
        yield false;
      }
      case AHEAD -> {
        replica
            .clients()
            .unavailable(request, "This replica does not have the last write of the session yet");
        yield false;
      }
    };
  }

  /** Answers the writes whose write concern is met. */
  void answer() {
    replica.pending().answer(this::hasCopies);
  }

  /** Returns the nodes that have this entry on disk. */
  List<String> holders(long index) {
    return replica.countedConfiguration().voters().stream()
        .filter(voter -> followers.durable(voter) >= index)
        .map(Voter::nodeId)
        .toList();
  }

  private boolean hasCopies(long index, AckRequirement required) {
    return replica
        .rules()
        .writeConcern()
        .met(holdersOf(index, required), followers::durable, index, required.copies());
  }

  /** Returns whose copies count for a write: the voters of its time, and the present ones. */
  private Configuration holdersOf(long index, AckRequirement required) {
    if (required.local()) return Configuration.of(replica.peers().localVoters());
    Configuration now = replica.countedConfiguration();
    if (!now.isJoint() && index >= replica.configurations().latestIndex()) return now;
    Configuration then = replica.configurations().at(index).orElse(now);
    // Copies that are about to be deleted do not count towards more than a majority.
    if (required.copies() > Configuration.majority(then.size())
        && required.copies() <= now.staying().size()) return Configuration.of(now.staying());
    SortedSet<Voter> voters = now.voters();
    voters.addAll(then.voters());
    return Configuration.of(voters);
  }
}
