package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Renewal;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.hold.HoldState.OpenHold;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the holds, decisions and freezes at a leader that their coordinators have left. It ends
 * those that need no other partition, and tells its node of the others. Time decides only when this
 * happens, never what comes of it.
 */
final class HoldDeadlines {
  /** A coordinator has usually finished a decision long before. */
  private static final long DECISION_MILLIS = 1000;

  private static final long BETWEEN_ROUNDS_NANOS = Duration.ofMillis(250).toNanos();

  private final Replica replica;
  private final Proposals proposals;

  /** The log times at which the processes of other nodes have ended. */
  private final Map<String, Long> ends = new HashMap<>();

  /** The log times of the last renewals. The next leader does not know them. */
  private final Map<HoldId, Long> renewals = new HashMap<>();

  private long nextRoundNanos;
  private long proposedIndex;

  HoldDeadlines(Replica replica, Proposals proposals) {
    this.replica = replica;
    this.proposals = proposals;
    this.nextRoundNanos = replica.clock().nanos();
  }

  void onPeerDown(String nodeId) {
    ends.put(nodeId, proposals.logClock().millis());
  }

  void renew(ClientRequest request, Renewal renewal) {
    for (HoldId hold : renewal.holds()) renewals.put(hold, proposals.logClock().millis());
    request
        .replyTo()
        .tell(
            new ClientReply.EngineAnswer(
                request.requestId(),
                200,
                new TreeMap<>(),
                new byte[0],
                replica.clients().served()));
  }

  void sweep() {
    renewals.keySet().removeIf(hold -> !replica.holds().isOpen(hold));
    HoldState state = replica.holds().state();
    if (state.isEmpty()
        || replica.clock().nanos() - nextRoundNanos < 0
        || replica.appliedIndex() < proposedIndex
        || replica.health().room() == FreeSpace.NONE) return;
    long millis = proposals.logClock().millis();
    if (state.freeze().isEmpty()) endOverdue(state, millis);
    else if (millis >= state.freeze().get().untilMillis())
      propose(HoldCommand.Thaw.withoutCut(state.freeze().get().id()));
  }

  private void endOverdue(HoldState state, long millis) {
    List<OpenHold> holds = new ArrayList<>();
    for (OpenHold hold : state.holds()) {
      if (!isOverdue(hold, millis)) continue;
      if (replica.holdRules().decision().mayDropAlone(hold.home().isEmpty()))
        propose(new HoldCommand.EndHold(hold.id(), Branch.ABORT));
      else holds.add(hold);
    }
    List<Decision> decisions =
        state.decisions().stream()
            .filter(each -> millis - each.sinceMillis() >= DECISION_MILLIS)
            .toList();
    if (holds.isEmpty() && decisions.isEmpty()) return;
    nextRoundNanos = replica.clock().nanos() + BETWEEN_ROUNDS_NANOS;
    replica.notice(
        new RaftReplica.Overdue(
            replica.settings().group(), new HoldState(holds, decisions, Optional.empty())));
  }

  private boolean isOverdue(OpenHold hold, long millis) {
    return millis - renewals.getOrDefault(hold.id(), hold.sinceMillis()) >= hold.patienceMillis()
        || hold.sinceMillis() <= ends.getOrDefault(hold.coordinator(), -1L);
  }

  private void propose(HoldCommand command) {
    proposals.add(
        LogEntry.Kind.COMMAND, StoreCommandCodec.encode(new StoreCommand.Holding(command)));
    proposedIndex = proposals.lastIndex();
  }
}
