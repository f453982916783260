package folkmoot.node.store;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.data.DataRules;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldId;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.hold.HoldState.OpenFreeze;
import folkmoot.protocol.hold.HoldState.OpenHold;
import folkmoot.protocol.once.BundleOutcomes;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.Footprint;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies the commands of transactions and cuts across partitions, and refuses the changes that a
 * hold or a freeze stops.
 */
final class Holds {
  private final DataRules data;
  private final HoldRules rules;
  private final HoldTable table;
  private final Loads loads;

  Holds(StateRules rules, RecordStateStore store, Loads loads) {
    this.loads = loads;
    this.data = rules.data();
    this.rules = rules.holds();
    this.table = new HoldTable(this.rules.hold(), store);
  }

  HoldState state() {
    return table.state();
  }

  /** Tells whether a key stays, although its time may be over. */
  boolean keepsAlive(String key) {
    return table.isHeld(key) && rules.hold().stopsTime();
  }

  Outcome apply(StoreCommand.Change change, Change entry, StateBatch records) {
    long index = entry.index();
    if (change instanceof StoreCommand.After after) {
      // Also if it changes nothing: who is told so has come after it.
      records.dependOn(after.seen());
      return apply(after.change(), entry, records);
    }
    if (!table.stopsNothing() && isStopped(change))
      return Outcome.refused(Outcome.Kind.HELD, index);
    if (change instanceof StoreCommand.Holding holding)
      return apply(holding.command(), entry, records);
    if (change instanceof StoreCommand.Loading loading)
      return loads.apply(loading.step(), index, records, state());
    if (!(change instanceof StoreCommand.Bundle bundle)) return records.add(change, index);
    List<Outcome> outcomes = new ArrayList<>(bundle.changes().size());
    boolean isChecked = rules.hold().stopsBundledWrite() && table.freeze().isEmpty();
    for (StoreCommand.Change each : bundle.changes())
      outcomes.add(isChecked ? apply(each, entry, records) : records.add(each, index));
    return BundleOutcomes.join(outcomes, index);
  }

  private boolean isStopped(StoreCommand.Change change) {
    return (table.freeze().isPresent() && !Footprint.passesFreeze(change, rules.cut()))
        || Footprint.keys(change, rules.hold()).stream().anyMatch(table::isHeld);
  }

  private Outcome apply(HoldCommand command, Change entry, StateBatch records) {
    long index = entry.index();
    switch (command) {
      case HoldCommand.Hold hold -> {
        return hold(
            new HoldId(entry.term(), rules.hold().indexOfHold(index), hold.nonce()), hold, records);
      }
      case HoldCommand.Decide decide -> {
        return decide(decide, index, records);
      }
      case HoldCommand.Resolve resolve -> {
        return resolve(resolve, index, records);
      }
      case HoldCommand.Freeze freeze -> {
        return freeze(new HoldId(entry.term(), index, freeze.nonce()), freeze, records);
      }
      case HoldCommand.Thaw thaw -> {
        return thaw(thaw, index, records);
      }
      case HoldCommand.EndHold end -> end(end.id(), end.branch(), index, records);
      case HoldCommand.Forget forget ->
          forget.finished().forEach(home -> table.forget(home, records));
      case HoldCommand.Probe _ -> {}
    }
    return Outcome.nothing(index);
  }

  private Outcome hold(HoldId id, HoldCommand.Hold hold, StateBatch records) {
    if (table.isFull()) return Outcome.refused(Outcome.Kind.TOO_MANY_HOLDS, id.index());
    Optional<Outcome> skipped =
        rules.hold().checksMarker()
            ? new TransactionRun(data, records, id.index()).skipIfMarked(hold.share())
            : Optional.empty();
    if (skipped.isPresent()) return skipped.get();
    // From here on, a key that has a record counts as alive.
    hold.share().keys().forEach(records::expireIfOver);
    table.add(id, hold, records);
    return HoldReplies.of(new ShareRehearsal(data, records, id).of(hold.share()));
  }

  private Outcome decide(HoldCommand.Decide decide, long index, StateBatch records) {
    decide.finished().forEach(home -> table.forget(home, records));
    if (!rules.decision().mayCommit(table.hold(decide.id()).isPresent()))
      return Outcome.refused(Outcome.Kind.ABORTED, index);
    end(decide.id(), decide.branch(), index, records);
    if (decide.branch() != Branch.ABORT)
      table.add(
          new Decision(decide.id(), decide.branch(), decide.others(), records.logTime()), records);
    return HoldReplies.decode(decide.answer(), index);
  }

  private Outcome resolve(HoldCommand.Resolve resolve, long index, StateBatch records) {
    end(resolve.home(), Branch.ABORT, index, records);
    return HoldReplies.of(
        table
            .decision(resolve.home())
            .filter(found -> rules.decision().commits(found, resolve.asking())),
        index);
  }

  private void end(HoldId id, Branch branch, long index, StateBatch records) {
    OpenHold hold = table.hold(id).orElse(null);
    if (hold == null) return;
    Transaction share = table.remove(hold, records);
    if (branch != Branch.ABORT)
      records.asOf(
          rules.hold().stopsTime() ? hold.sinceMillis() : records.logTime(),
          rules.hold().versionOfEvent(id.index(), index),
          () ->
              new TransactionRun(data, records, id.index())
                  .write(share.steps(branch == Branch.THEN)));
    // The search for expired keys may have gone past these.
    hold.keys().forEach(records::expireIfOver);
  }

  private Outcome freeze(HoldId id, HoldCommand.Freeze freeze, StateBatch records) {
    table.add(new OpenFreeze(id, records.logTime() + freeze.limitMillis()), records);
    return HoldReplies.of(new HoldReplies.Frozen(id, table.decisions()));
  }

  private Outcome thaw(HoldCommand.Thaw thaw, long index, StateBatch records) {
    boolean isStillFrozen =
        table.freeze().filter(open -> open.id().equals(thaw.freeze())).isPresent();
    if (!rules.cut().isOfCut(isStillFrozen)) return Outcome.refused(Outcome.Kind.ABORTED, index);
    for (HoldCommand.EndHold decided : thaw.decided())
      end(decided.id(), decided.branch(), index, records);
    if (isStillFrozen) table.thaw(records);
    return Outcome.nothing(index);
  }
}
