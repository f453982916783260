package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Some commands of one entity that have run, and the transaction that commits them. A turn without
 * commands changes only the entries of indexes.
 *
 * @param before the record on which the first one has run
 * @param changesAnything false if it stores nothing but receipts
 */
public record Turn(
    EntityId entity,
    StoredEntity before,
    StoredEntity after,
    List<Taken> taken,
    Transaction transaction,
    boolean changesAnything) {
  /** One command, and what it has come to. */
  public record Taken(Input input, Effects effects) {
    /** Tells whether the handler has rejected a message whose sender learns nothing of that. */
    public boolean isRejectedMessage() {
      return effects.status() == Receipt.REJECTED && input.isPlainMessage();
    }
  }

  /**
   * Says on what a turn has run.
   *
   * @param version of the key of the record; 0 if there is none
   * @param listVersion the same of the {@link IndexList}
   */
  public record Basis(EntityId entity, StoredEntity record, long version, long listVersion) {}

  /** Returns the turn that gives a record these values of its indexes. */
  public static Turn ofWalk(IndexRule rule, Basis basis, SortedMap<String, String> values) {
    EntityId entity = basis.entity();
    StoredEntity after = basis.record().withIndexValues(values);
    List<Comparison> comparisons = new ArrayList<>(List.of(EntityKeys.notPaused()));
    comparisons.addAll(rule.requiresList(entity.type(), basis.listVersion()));
    comparisons.addAll(rule.requiresWalkedRecord(entity, basis.version()));
    List<Step> steps =
        new ArrayList<>(List.of(new Step.Put(EntityKeys.record(entity), after.encode())));
    steps.addAll(rule.entries(entity, basis.record(), after));
    return new Turn(
        entity,
        basis.record(),
        after,
        List.of(),
        new Transaction(comparisons, steps, List.of(), 0),
        true);
  }
}
