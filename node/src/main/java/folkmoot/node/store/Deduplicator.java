package folkmoot.node.store;

import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.once.OnceRules;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Sees to it that a command is applied once, however often it stands in the log (thesis §6.3). All
 * that it remembers is in records of the store and a function of the entries applied: the same at
 * every replica, whatever its batches were, when it was started and what its clock shows.
 */
final class Deduplicator {
  private final OnceRules rules;
  private final Sessions sessions;
  private final IdempotencyKeys keys;
  private final Holds holds;
  private final SplitState split;
  private long logTime;
  private long timeIndex;
  private boolean timeUnsaved;

  /** Reads what the records say. */
  Deduplicator(StateRules rules, RecordStateStore store, Holds holds, SplitState split) {
    this.rules = rules.once();
    this.sessions = new Sessions(this.rules.session(), store);
    this.keys = new IdempotencyKeys(this.rules.idempotency(), rules.holds().hold(), store);
    this.holds = holds;
    this.split = split;
    store.each(RecordLayout.TIME, (key, stored) -> readTime(stored));
  }

  private void readTime(Versioned stored) {
    logTime = ByteBuffer.wrap(stored.value()).getLong();
    timeIndex = stored.version();
  }

  /** The time in the replicated state. */
  long logTime() {
    return logTime;
  }

  int idempotencyKeys() {
    return keys.size();
  }

  LastingKeys lastingKeys() {
    return keys.lasting();
  }

  void close() {
    keys.close();
  }

  /** Applies an entry that time has come to, once. */
  Outcome apply(Change entry, StateBatch records) {
    long index = entry.index();
    switch (entry.command().orElse(null)) {
      case null -> {}
      case StoreCommand.Change change -> {
        return applyChange(change, entry, records);
      }
      case StoreCommand.Once once -> {
        return apply(once, entry, records);
      }
      case StoreCommand.OpenSession asked -> {
        return sessions.open(index, asked, logTime);
      }
      case StoreCommand.Split step -> split.apply(step.command(), entry, records);
      case StoreCommand.FormCluster form -> records.form(form);
      case StoreCommand.KeepHistory keep -> records.keep(keep.bounds());
      case StoreCommand.Configure configure ->
          records.set(RecordLayout.CONFIGURATION, configure.configuration());
      case StoreCommand.EndBatch _ -> {}
    }
    return Outcome.nothing(index);
  }

  /** Time comes to an entry. */
  void pass(Change entry) {
    long now = rules.logTime().now(logTime, entry.timeMillis());
    if (now == logTime || !split.timePasses()) return;
    logTime = now;
    timeIndex = entry.index();
    timeUnsaved = true;
  }

  /** A gateway's repetition is known before a client's: it repeats what its own first came to. */
  private Outcome apply(StoreCommand.Once once, Change entry, StateBatch records) {
    long index = entry.index();
    Supplier<Outcome> change = () -> applyChange(once.change(), entry, records);
    Supplier<Outcome> keyed =
        once.keyed()
            // Even a lookup drops old keys, which the children of a sealed partition have.
            .filter(key -> split.appliesWrites())
            .<Supplier<Outcome>>map(_ -> () -> keys.apply(once, index, records, change))
            .orElse(change);
    return once.turn().map(turn -> sessions.apply(turn, entry, logTime, keyed)).orElseGet(keyed);
  }

  private Outcome applyChange(StoreCommand.Change change, Change entry, StateBatch records) {
    if (!split.refuses(change)) return holds.apply(change, entry, records);
    // A recovery may have lost children of this partition, which have applied calls.
    if (change instanceof StoreCommand.Rebase rebase && VersionRule.refusesStamps(rebase.base()))
      records.stampLimit().postpone(records);
    if (change instanceof StoreCommand.SkipPositions skip)
      new StreamPositions(records).postpone(skip.above());
    return Outcome.refused(Outcome.Kind.SPLITTING, entry.index());
  }

  /** Writes what the batch has changed. */
  void save(StateBatch into) {
    sessions.save(into);
    keys.save(into);
    if (!timeUnsaved) return;
    byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(logTime).array();
    into.set(RecordLayout.TIME, RecordLayout.value(timeIndex, time));
    timeUnsaved = false;
  }
}
