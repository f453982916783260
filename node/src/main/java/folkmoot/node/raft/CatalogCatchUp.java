package folkmoot.node.raft;

import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogPosition;
import java.util.Optional;

/**
 * Whether the replica of the catalog has applied all that an earlier life of its disk may have
 * applied, by the same rule as for a state that is rebuilt: only then does the catalog name every
 * group of which that life may have left something on the disk. Told once; other groups have
 * nothing to tell.
 */
final class CatalogCatchUp {
  private final Replica replica;
  private Optional<LogPosition> until;
  private Optional<StateStore.Versioned> withheld = Optional.empty();
  private int catalogBytes;

  CatalogCatchUp(Replica replica) {
    this.replica = replica;
    boolean isCatalog = replica.settings().group().equals(Keyspace.SYSTEM);
    this.until = isCatalog ? Optional.of(replica.log().terms().end()) : Optional.empty();
  }

  /** The log, which had lost something, has all again that was acknowledged. */
  void logIsWhole() {
    LogPosition end = replica.log().terms().end();
    until = until.map(before -> before.compareTo(end) < 0 ? end : before);
    look();
  }

  /** The state or the log is further than it was. */
  void look() {
    withheld.ifPresent(this::announce);
    if (until.isEmpty() || replica.recovery().isUnderWay() || replica.rebuild().isOn()) return;
    long index = replica.appliedIndex();
    LogPosition applied = new LogPosition(replica.log().terms().termAt(index), index);
    if (!replica.rules().rebuild().isWhole(applied, until.get())) return;
    until = Optional.empty();
    replica.notice(new RaftReplica.CaughtUp(replica.settings().group()));
  }

  /** Returns the size of the catalog that was applied last; 0 in other groups. */
  int catalogBytes() {
    return catalogBytes;
  }

  /** The state of the catalog survives a crash up to here. */
  void flushed(long index) {
    if (replica.settings().group().equals(Keyspace.SYSTEM))
      replica.notice(new RaftReplica.Flushed(replica.settings().group(), index));
  }

  /**
   * Tells the node of a catalog. A state that is rebuilt passes through old catalogs, which name
   * copies that this disk has deleted. They would begin anew without their votes, so the node hears
   * nothing until the state is complete.
   */
  void announce(StateStore.Versioned catalog) {
    catalogBytes = catalog.value().length;
    withheld = replica.rebuild().isOn() ? Optional.of(catalog) : Optional.empty();
    if (withheld.isEmpty())
      replica.notice(new RaftReplica.Announced(replica.settings().group(), catalog));
  }
}
