package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.HistoryBounds;

/**
 * Proposes how many changes a group remembers for its watches. These bounds are in the log, so that
 * all replicas forget the same changes, and the settings of the leader decide them.
 */
final class HistoryKeeper {
  private final Replica replica;
  private final LeaderWrites writes;

  HistoryKeeper(Replica replica, LeaderWrites writes) {
    this.replica = replica;
    this.writes = writes;
  }

  /** Proposes the bounds of this leader, unless the state already has them. */
  void proposeBounds() {
    // Nobody watches the catalog, and its old versions would make up most of its snapshots.
    HistoryBounds wanted =
        replica.settings().group().equals(Keyspace.SYSTEM)
            ? HistoryBounds.of(1, 1)
            : replica.settings().memory().history();
    if (!wanted.equals(replica.storageEvents().historyKept()))
      writes.proposeOwn(new StoreCommand.KeepHistory(wanted));
  }
}
