package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;

/** Appends the commands of a split at the leader of a parent, one at a time. */
final class SplitProposals {

  private final Replica replica;
  private final Proposals proposals;
  private final SplitRule rule;
  private long proposedIndex;
  private long sealIndex;

  SplitProposals(Replica replica, Proposals proposals) {
    this.replica = replica;
    this.proposals = proposals;
    this.rule = replica.split().rule();
  }

  /** Proposes a command unless the log has it. Its sender repeats it until it is applied. */
  void propose(SplitCommand command) {
    if (replica.appliedIndex() < proposedIndex
        || replica.health().room() == FreeSpace.NONE
        || !rule.follows(command, replica.split().applied())) return;
    proposals.add(LogEntry.Kind.COMMAND, StoreCommandCodec.encode(new StoreCommand.Split(command)));
    proposedIndex = proposals.lastIndex();
    if (command.stage() == SplitStage.SEALED) sealIndex = proposedIndex;
  }

  boolean takesWrites() {
    return rule.proposesWrites(
        replica.split().applied().stage(), sealIndex, replica.appliedIndex());
  }
}
