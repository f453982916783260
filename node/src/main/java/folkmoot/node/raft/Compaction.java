package folkmoot.node.raft;

import folkmoot.protocol.catalog.Keyspace;
import java.util.function.LongSupplier;

/** Lets go of the log that is neither needed to start again nor by anybody else (Raft §7). */
final class Compaction {
  private final Replica replica;
  private final LongSupplier held;
  private long flushedIndex;

  /** Up to here the log keeps old segments from being removed, and nobody is spared. */
  private long pinned;

  /** Up to here the log is not kept for the archive. */
  private long forced;

  /**
   * @param flushedIndex up to where the state on the disk has the log
   * @param held up to where nobody needs it who is on the way to a snapshot
   */
  Compaction(Replica replica, long flushedIndex, LongSupplier held) {
    this.replica = replica;
    this.flushedIndex = flushedIndex;
    this.held = held;
  }

  void flushed(long index) {
    flushedIndex = index;
  }

  void pins(long throughIndex) {
    pinned = Math.max(pinned, throughIndex);
  }

  void ignoresArchive(long throughIndex) {
    forced = Math.max(forced, throughIndex);
  }

  /** Returns the index after which the log is kept for the archive. */
  long archived() {
    long bookmark = replica.facts().bookmark(replica.settings().group());
    return replica.facts().archiveRule().mayCompactThrough(bookmark, forced);
  }

  /** Returns true if the journal waits for this log to be compacted. */
  boolean isOverdue() {
    return pinned > replica.log().terms().base().index();
  }

  void compact() {
    // The other copies may lack these entries, and cannot get them from this state.
    if (replica.rebuild().isStopped()) return;
    DurableLog log = replica.log();
    long through =
        replica
            .rules()
            .compaction()
            .through(
                flushedIndex,
                Math.max(pinned, spareThrough()),
                Math.min(held.getAsLong(), archived()));
    if (through <= log.terms().base().index()) return;
    log.compact(through);
    replica.meters().compactions.add(1);
  }

  /** Returns up to where the log is of no use to a copy that is behind. */
  private long spareThrough() {
    Keyspace.Group wanted = replica.peers().wanted();
    if (wanted.move().isPresent()
        && replica
            .membership()
            .rules()
            .reconfigure()
            .keepsLog(wanted.members(), replica.configuration())) return 0;
    DurableLog log = replica.log();
    long spareEntries = replica.settings().snapshots().spareEntries();
    return Math.max(log.lastIndex() - spareEntries, log.sizes().spareThrough());
  }
}
