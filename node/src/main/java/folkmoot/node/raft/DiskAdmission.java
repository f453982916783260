package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.node.statemachine.WriteCommands;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.util.List;

/**
 * Decides what a replica stores while its disk is full. Deletes may use the reserve except for its
 * last part, so that a keyspace can always be dropped.
 *
 * @param isCatalog whether the replica belongs to the group of the catalog
 * @param catalogBytes the size of the catalog that it has applied last
 */
record DiskAdmission(FreeSpace room, boolean isCatalog, int catalogBytes) {
  static DiskAdmission of(Replica replica) {
    return new DiskAdmission(
        replica.health().room(),
        replica.settings().group().equals(Keyspace.SYSTEM),
        replica.catalogCatchUp().catalogBytes());
  }

  /** Returns true if a leader takes this write of a client. */
  boolean admits(Operation.Write write) {
    if (room == FreeSpace.AMPLE) return true;
    return write instanceof Operation.OpenSession
        ? takesDeletes()
        : admits(WriteCommands.change(write));
  }

  /**
   * Returns true if a follower stores these entries. It takes more than a leader would, since
   * everything behind an entry waits for it. Entries of the group itself are small, and without
   * them it could neither serve reads nor move.
   */
  boolean stores(List<LogEntry> entries) {
    if (room == FreeSpace.AMPLE || room == FreeSpace.LOW) return true;
    if (room == FreeSpace.SCANT && isCatalog) return true;
    return entries.stream()
        .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
        .allMatch(entry -> takesDeletes() && admits(StoreCommandCodec.decode(entry.command())));
  }

  private boolean takesDeletes() {
    return room != FreeSpace.NONE || isCatalog;
  }

  private boolean admits(StoreCommand command) {
    return takesDeletes()
        && (!Growth.needsRoom(command) || shortensCatalog(command) || namesPoint(command));
  }

  /** The archive stores no point without its name, which replaces an earlier one. */
  private boolean namesPoint(StoreCommand command) {
    return isCatalog
        && room != FreeSpace.NONE
        && Growth.put(command).filter(put -> put.key().equals(ArchiveRule.NAMES_KEY)).isPresent();
  }

  /** A drop writes the catalog without the keyspace. */
  private boolean shortensCatalog(StoreCommand command) {
    return isCatalog
        && Growth.put(command)
            .filter(put -> put.key().equals(Catalog.KEY) && put.value().length < catalogBytes)
            .isPresent();
  }
}
