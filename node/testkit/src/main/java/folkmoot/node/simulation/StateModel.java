package folkmoot.node.simulation;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the committed log makes of a state, for comparison: its hash after each entry. */
final class StateModel {
  private final List<LogEntry> committed;
  private final StateRules rules;
  private final Map<String, SortedMapStateStore.Medium> children = new TreeMap<>();
  private Supplier<SortedMapStateStore.Medium> beginning = SortedMapStateStore.Medium::new;
  private StateStore store;
  private final List<Long> hashes = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();

  private final List<LoadCall> loadCalls = new ArrayList<>();
  private final Map<HoldRef, Long> decidedShares = new LinkedHashMap<>();

  /**
   * @param committed the entries that somebody has held to be committed; grows
   * @param rules by which they are applied
   */
  StateModel(List<LogEntry> committed, StateRules rules) {
    this.committed = committed;
    this.rules = rules;
    open();
    hashes.add(store.contentHash());
  }

  /** Returns a new medium with the state before the first entry of the group itself. */
  SortedMapStateStore.Medium beginning() {
    return beginning.get();
  }

  private void open() {
    SortedMapStateStore.Medium medium = beginning();
    medium.beside(
        child -> children.computeIfAbsent(child, first -> new SortedMapStateStore.Medium()),
        cancelled -> {});
    store = SortedMapStateStore.open(medium, rules);
  }

  /** Follows the base of the catalog in what it says of stamps. Versions stay indices here. */
  void createdWith(long base) {
    if (VersionRule.refusesStamps(base)) store.startVersionsAt(VersionRule.ONLY_STAMPS);
  }

  /**
   * Begins as a child of another model. That one divides its state at the seal, while no write
   * comes.
   */
  void inherit(StateModel parent, String child, int sealIndex) {
    parent.applyThrough(sealIndex);
    beginning = parent.children.get(child)::copyOfStaged;
    open();
    outcomes.addAll(parent.outcomes.subList(0, sealIndex));
    hashes.addAll(parent.hashes.subList(1, sealIndex));
    hashes.add(store.contentHash());
  }

  /** The hash of the state after the entries up to this index, which are committed. */
  long hashAt(long index) {
    applyThrough(index);
    return hashes.get((int) index);
  }

  /** What the entry at this index comes to, which is committed. */
  Outcome outcomeAt(long index) {
    applyThrough(index);
    return outcomes.get((int) index - 1);
  }

  /** Returns the keys with a prefix after all committed entries. */
  List<ScanRange.Item> scan(String prefix) {
    applyThrough(committed.size());
    return store
        .scan(new ScanRange(prefix, Optional.empty(), Integer.MAX_VALUE, Integer.MAX_VALUE))
        .items();
  }

  /** The log lacks the records of a load, so the model must be told them before their adoption. */
  void stage(LoadCall call) {
    loadCalls.add(call);
  }

  /** Returns the holds after all committed entries. */
  HoldState holds() {
    applyThrough(committed.size());
    return store.holds();
  }

  /** Returns the index at which this group has committed each share of another partition. */
  Map<HoldRef, Long> decidedShares() {
    applyThrough(committed.size());
    return decidedShares;
  }

  private void applyThrough(long index) {
    while (hashes.size() <= index) {
      LogEntry entry = committed.get(hashes.size() - 1);
      if (StoreCommandCodec.isAdoption(entry.command()))
        loadCalls.forEach(call -> store.load(call, true));
      outcomes.addAll(store.apply(List.of(change(entry))));
      for (Decision decision : store.holds().decisions())
        decision.others().forEach(share -> decidedShares.putIfAbsent(share, entry.index()));
      store.flush();
      while (!store.servesReads() && store.split().fill() == SplitProgress.Fill.COPYING)
        store.fillChildren(true);
      hashes.add(store.contentHash());
    }
  }

  private static StateStore.Change change(LogEntry entry) {
    return new StateStore.Change(
        entry.index(),
        entry.term(),
        entry.timeMillis(),
        entry.clientId(),
        entry.kind() == LogEntry.Kind.NO_OP
            ? Optional.empty()
            : Optional.of(StoreCommandCodec.decode(entry.command())));
  }
}
