package folkmoot.node.store.rocks;

import folkmoot.node.dispatch.Carrier;
import folkmoot.node.store.StoreFailedException;
import org.rocksdb.RocksDBException;
import org.slf4j.LoggerFactory;

/**
 * Makes a file of a table that no longer changes. A thread in the background does that, unless the
 * store needs it sooner. If it fails there, the store repeats it, and so learns the cause.
 */
final class Ingestion {
  private final RecordTable table;
  private final FamilyWriter writer;
  private final SortedFiles.Layout layout;
  private volatile boolean isOver;
  private volatile boolean hasFailed;

  Ingestion(RecordTable table, FamilyWriter writer, SortedFiles.Layout layout) {
    this.table = table;
    this.writer = writer;
    this.layout = layout;
  }

  RecordTable table() {
    return table;
  }

  boolean isOver() {
    return isOver;
  }

  boolean isUnderWay() {
    return !isOver && !hasFailed;
  }

  void runInBackground() {
    try {
      finish();
    } catch (RocksDBException | StoreFailedException failed) {
      LoggerFactory.getLogger(Ingestion.class).debug("a flush has failed: {}", failed.getMessage());
    }
  }

  /** Returns when the table is in RocksDB. */
  void finish() throws RocksDBException {
    Carrier.passOn();
    synchronized (this) {
      if (isOver) return;
      try {
        writer.toFiles(table, layout);
        isOver = true;
      } finally {
        hasFailed = !isOver;
      }
    }
  }

  /** Returns when no other thread reads the table any more. */
  void cancel() {
    Carrier.passOn();
    synchronized (this) {
      isOver = true;
    }
  }
}
