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

  /** The format level for which this leader has last chosen the bounds. */
  private int level;

  HistoryKeeper(Replica replica, LeaderWrites writes) {
    this.replica = replica;
    this.writes = writes;
  }

  /** Proposes the bounds of this leader, unless the state already has them. */
  void proposeBounds() {
    level = Math.max(replica.storageEvents().historyKept().level(), replica.facts().formatLevel());
    HistoryBounds wanted = replica.settings().memory().history().atLevel(level);
    // Nobody watches the catalog, and its old versions would make up most of its snapshots.
    // References need a log entry anyway, so the logs of lower formats stay as they were.
    if (wanted.refers() && replica.settings().group().equals(Keyspace.SYSTEM))
      wanted = new HistoryBounds(1, 1).atLevel(level);
    if (!wanted.equals(replica.storageEvents().historyKept()))
      writes.proposeOwn(new StoreCommand.KeepHistory(wanted));
  }

  void proposeBoundsIfFormatRose() {
    if (replica.facts().formatLevel() > level) proposeBounds();
  }
}
