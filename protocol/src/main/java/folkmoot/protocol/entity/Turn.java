package folkmoot.protocol.entity;

import folkmoot.protocol.data.Transaction;
import java.util.List;

/**
 * Some commands of one entity that have run, and the transaction that commits them.
 *
 * @param before the record on which the first one has run
 * @param changesAnything false if it stores nothing but receipts
 */
public record Turn(
    EntityId entity,
    StoredEntity before,
    List<Taken> taken,
    Transaction transaction,
    boolean changesAnything) {
  /** One command, and what it has come to. */
  public record Taken(Input input, Effects effects) {}

  public StoredEntity after() {
    return taken.get(taken.size() - 1).effects().next();
  }
}
