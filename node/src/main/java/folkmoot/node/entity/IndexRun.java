package folkmoot.node.entity;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Finds the values of the indexes for one page of records, on a worker. It stops at the first
 * record that fails.
 */
record IndexRun(
    EntityNode node,
    EntityCode<?, ?, ?> code,
    String group,
    Set<String> names,
    long listVersion,
    List<ScanRange.Item> records,
    Consumer<Result> then)
    implements Workers.Job {
  /** A record whose values cannot be found. */
  record Failure(ScanRange.Item record, String error) {}

  /** Has the transactions for the records whose stored values are not the right ones. */
  record Result(List<Transaction> changes, Optional<Failure> failure) {}

  @Override
  public void run(IntPredicate mayBegin) {
    List<Turn> turns = new ArrayList<>();
    Optional<Failure> failure = Optional.empty();
    for (int index = 0; index < records.size() && failure.isEmpty(); index++) {
      if (!mayBegin.test(index)) return;
      try {
        turnOf(records.get(index)).ifPresent(turns::add);
      } catch (LimitExceeded failed) {
        failure = Optional.of(new Failure(records.get(index), failed.getMessage()));
      }
    }
    if (mayBegin.test(Workers.END))
      then.accept(
          new Result(
              turns.stream()
                  .map(turn ->
                      node.setup().observer().proposed(group, List.of(turn), turn.transaction()))
                  .toList(),
              failure));
  }

  /**
   * After a rollback, a state of newer code gets the values that this code reads in it. If that
   * code has no migration, they serve it when it comes back; otherwise it builds the index anew.
   */
  private SortedMap<String, String> valuesOf(StoredEntity stored) {
    if (stored.code().compatibleWith() <= code.version()) return code.indexValuesOf(stored, names);
    LimitExceeded.check(
        stored.indexValues().keySet().equals(names), "no node has version " + stored.version());
    try {
      return code.indexValuesOf(stored, names);
    } catch (LimitExceeded unreadable) {
      return stored.indexValues();
    }
  }

  private Optional<Turn> turnOf(ScanRange.Item item) {
    StoredEntity stored =
        Stored.read(() -> StoredEntity.decode(item.value())).orElse(StoredEntity.NONE);
    SortedMap<String, String> values = valuesOf(stored);
    if (values.equals(stored.indexValues())) return Optional.empty();
    EntityId entity =
        new EntityId(code.name(), item.key().substring(EntityKeys.records(code.name()).length()));
    return Optional.of(
        Turn.ofWalk(
            node.setup().rules().index(),
            new Turn.Basis(entity, stored, item.version(), listVersion),
            values));
  }

  @Override
  public void onGivenUp(int index, String error) {
    then.accept(new Result(List.of(), Optional.of(new Failure(records.get(index), error))));
  }
}
