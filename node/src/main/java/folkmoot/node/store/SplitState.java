package folkmoot.node.store;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;

/**
 * Applies the commands of splits, and tells what the partition may do at its stage. It is a
 * function of the entries, so it is the same at every replica, however far that has filled its
 * children.
 */
final class SplitState {

  private static final byte[] OUTGOING = RecordLayout.userKey(RecordOwners.OUTGOING);

  private final SplitRule rule;
  private final RecordStateStore store;
  private SplitCommand command = SplitCommand.NONE;
  private Seal seal = Seal.NONE;

  SplitState(SplitRule rule, RecordStateStore store) {
    this.rule = rule;
    this.store = store;
    byte[] stored = store.value(RecordLayout.SPLIT);
    if (stored == null) return;
    seal =
        ByteReader.readAll(
            stored,
            from -> {
              command = SplitCommand.decode(from.block());
              return Seal.read(from);
            });
  }

  SplitCommand command() {
    return command;
  }

  Seal seal() {
    return seal;
  }

  void apply(SplitCommand next, StateStore.Change entry, StateBatch records) {
    if (!rule.follows(next, command)) return;
    // The seal has refused the new base of a recovery, and lost children may have given versions.
    if (command.stage() == SplitStage.SEALED && entry.term() - seal.term() >= SurvivorRule.LEAP)
      records.add(new StoreCommand.Rebase(VersionRule.baseAt(entry.timeMillis())), entry.index());
    if (command.stage() == SplitStage.SEALED) new StreamPositions(records).reopen();
    command = next;
    seal =
        next.stage() == SplitStage.SEALED
            ? new Seal(entry.term(), entry.index(), records.versionBase(), lastPosition(records))
            : Seal.NONE;
    records.set(RecordLayout.SPLIT, seal.write(new ByteWriter().block(next.encode())).toBytes());
  }

  private long lastPosition(StateBatch records) {
    return command.division() == Division.SLICE ? new StreamPositions(records).last() : 0;
  }

  boolean timePasses() {
    return rule.timePasses(command.stage());
  }

  boolean servesReads() {
    return rule.servesReads(command.stage());
  }

  boolean appliesWrites() {
    return rule.appliesWrites(command.stage());
  }

  boolean refuses(StoreCommand.Change change) {
    return !appliesWrites()
        || (!rule.involvesOthers(command.stage()) && involvesOthers(Growth.bare(change)));
  }

  private boolean involvesOthers(StoreCommand change) {
    if (change instanceof StoreCommand.Holding holding) return !holding.command().releases();
    if (command.division() != Division.ENTITY || change instanceof StoreCommand.Rebase)
      return false;
    // Turns and relays write transactions. All else is a restore, which may bring outboxes.
    if (!(change instanceof StoreCommand.Transact transact)) return Growth.addsData(change);
    return transact.transaction().then().stream().anyMatch(SplitState::fillsOutbox);
  }

  private static boolean fillsOutbox(Transaction.Step step) {
    return step instanceof Transaction.Step.Append
        ? step.key().startsWith(EntityKeys.OUTBOXES)
        : step instanceof Transaction.Step.Put && step.key().startsWith(RecordOwners.OUTGOING);
  }

  /** Tells, between two batches, whether the partition is closed and no other one waits for it. */
  boolean isDrained() {
    if (command.stage() != SplitStage.CLOSED) return command.stage() == SplitStage.SEALED;
    HoldState holds = store.holds();
    return rule.isDrained(
        holds.holds().size(),
        holds.freeze().isPresent(),
        StoreFailedException.unlessDamaged(this::hasOutgoingMessage, () -> true));
  }

  private boolean hasOutgoingMessage() {
    if (command.division() != Division.ENTITY) return false;
    try (RecordCursor records = store.within(OUTGOING)) {
      return records.next() && RecordLayout.startsWith(records.key(), OUTGOING);
    }
  }
}
