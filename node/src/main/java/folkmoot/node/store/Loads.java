package folkmoot.node.store;

import folkmoot.node.store.StateStore.Change;
import folkmoot.protocol.hold.HoldState;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import java.nio.ByteBuffer;

/**
 * Applies the steps of loads beside the log. It is a function of the entries, so it is the same at
 * every copy, whatever that has staged. A load is open only while the state has no keys.
 */
final class Loads {
  private final LoadRule rule;

  /** The index of the entry that has opened the load; 0 if none is open. */
  private long open;

  private long name;
  private long untilMillis;
  private long adoptionIndex;

  Loads(LoadRule rule, RecordStateStore store) {
    this.rule = rule;
    byte[] stored = store.value(RecordLayout.LOADS);
    if (stored == null) return;
    ByteBuffer from = ByteBuffer.wrap(stored);
    open = from.getLong();
    name = from.getLong();
    untilMillis = from.getLong();
    adoptionIndex = from.getLong();
  }

  long open() {
    return open;
  }

  /** Returns the log time at which the open load ends. */
  long end() {
    return open == 0 ? RecordLayout.NEVER : untilMillis;
  }

  /** Returns the index of the last entry that has asked for an adoption; 0 for none. */
  long adoptionIndex() {
    return adoptionIndex;
  }

  Outcome apply(LoadStep step, long index, StateBatch records, HoldState holds) {
    boolean isOpen = open != 0 && records.logTime() < untilMillis;
    long named = step.content().load();
    if (step.kind() == LoadStep.Kind.OPEN) {
      if (!rule.staysOpen(isInUse(records, holds), false))
        return Outcome.refused(Outcome.Kind.ABORTED, index);
      if (!isOpen || name != named) open = index;
      name = named;
      untilMillis = records.logTime() + LoadStep.LIFETIME_MILLIS;
      save(records);
      return Outcome.nothing(open);
    }
    boolean isOfOpen = isOpen && named == open;
    if (isOfOpen) close(records);
    if (step.kind() == LoadStep.Kind.ABORT) return Outcome.nothing(index);
    if (!isOfOpen) return Outcome.refused(Outcome.Kind.ABORTED, index);
    records.adopt(step.content());
    return Outcome.nothing(index);
  }

  /** Follows each entry. A learner waits before any adoption, so one without effect counts, too. */
  void after(Change entry, StateBatch records, Holds holds) {
    StoreCommand command = entry.command().orElse(null);
    if (Growth.isAdoption(command)) {
      adoptionIndex = entry.index();
      save(records);
    }
    if (open == 0) return;
    boolean changesVoters = command instanceof StoreCommand.Configure;
    if (records.logTime() >= untilMillis
        || !rule.staysOpen(isInUse(records, holds.state()), changesVoters)) close(records);
  }

  private static boolean isInUse(StateBatch records, HoldState holds) {
    return records.hasKeys() || !holds.holds().isEmpty();
  }

  private void close(StateBatch records) {
    open = 0;
    save(records);
  }

  private void save(StateBatch records) {
    ByteBuffer into = ByteBuffer.allocate(4 * Long.BYTES);
    into.putLong(open).putLong(name).putLong(untilMillis).putLong(adoptionIndex);
    records.set(RecordLayout.LOADS, into.array());
  }
}
