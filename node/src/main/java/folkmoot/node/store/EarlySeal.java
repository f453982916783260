package folkmoot.node.store;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.store.StoreCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends the copy of a parent that lacks the entries before its seal. Children get no holds and no
 * outboxes, so this does what the lost entries would have done with them, as far as this disk
 * knows.
 *
 * <p>Its entries have a term that no leader has had. If the copy ends at entry 141 and the seal is
 * entry 150, the children have that term from 142 on. So session tokens and the archive see that
 * those entries are lost.
 */
record EarlySeal(StateStore store, Ancestor parent) {

  /** Tells whether a copy lacks entries, and was not ended before. */
  static boolean isDue(StateStore store, Ancestor parent) {
    return store.appliedIndex() < parent.seal().index()
        && store.appliedTerm() <= parent.seal().term();
  }

  /** Commits each open transaction whose decision is known, and aborts the others. */
  void endHolds(Map<HoldRef, Branch> decided) {
    HoldState open = store.holds();
    apply(
        open.freeze()
            .map(freeze ->
                new StoreCommand.Holding(
                    new HoldCommand.Thaw(freeze.id(), List.of(), Optional.empty()))));
    for (HoldState.OpenHold hold : open.holds()) {
      Branch branch = decided.getOrDefault(new HoldRef(parent.group(), hold.id()), Branch.ABORT);
      apply(Optional.of(new StoreCommand.Holding(new HoldCommand.EndHold(hold.id(), branch))));
    }
  }

  /** Copies the messages of entities that wait in the outbox of another parent, as a relay does. */
  void takeMessages(StateStore source, int partition) {
    RelayRule relay = RelayRule.STANDARD;
    byte[] watermark =
        store
            .get(EntityKeys.watermark(partition))
            .map(StateStore.Versioned::value)
            .orElse(new byte[0]);
    ScanRange first = RelayRule.firstPage(parent.partition());
    List<Due> page = messages(source, first);
    List<Due> copied = relay.copied(watermark, page);
    if (!copied.isEmpty()) page = messages(source, after(first, copied));
    while (!page.isEmpty()) {
      List<Transaction.Step> steps = relay.copy(partition, 0, page).then();
      apply(
          Optional.of(new StoreCommand.Transact(new Transaction(List.of(), steps, List.of(), 0))));
      page = messages(source, after(first, page));
    }
  }

  private static ScanRange after(ScanRange first, List<Due> page) {
    return new ScanRange(
        first.prefix(), Optional.of(page.getLast().key()), first.limit(), first.mostBytes());
  }

  /** A relay, too, stops at a page that it cannot read. */
  private static List<Due> messages(StateStore source, ScanRange range) {
    List<ScanRange.Item> items = source.scan(range).items();
    return Stored.read(
            () -> items.stream().map(item -> Due.ofEvent(item, Message::decode)).toList())
        .orElse(List.of());
  }

  private void apply(Optional<StoreCommand> command) {
    // The terms after a recovery are higher still.
    long term = parent.seal().term() + SurvivorRule.LEAP / 2;
    store.apply(
        List.of(new StateStore.Change(store.appliedIndex() + 1, term, store.logTime(), command)));
    store.afterApply();
  }
}
