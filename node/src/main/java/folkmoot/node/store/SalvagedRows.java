package folkmoot.node.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

/** Reads the intact rows of a closed {@link SyncedRocks}, and changes none of its files. */
public final class SalvagedRows implements AutoCloseable {
  static {
    RocksDB.loadLibrary();
  }

  private final Options options;
  private final RocksDB database;
  private final boolean hasAllWrites;

  private SalvagedRows(Options options, RocksDB database, boolean hasAllWrites) {
    this.options = options;
    this.database = database;
    this.hasAllWrites = hasAllWrites;
  }

  /**
   * Opens a copy of the database in a new folder below {@code scratch}.
   *
   * @throws StoreFailedException if its manifest cannot be read
   */
  public static SalvagedRows open(Path folder, Path scratch) throws IOException {
    Path copy = WorkingCopy.of(folder, scratch);
    boolean hasAllWrites = RocksLogFiles.correct(copy);
    Options options =
        new Options()
            .setParanoidChecks(false)
            .setWalRecoveryMode(WALRecoveryMode.SkipAnyCorruptedRecords)
            .setMaxOpenFiles(64)
            .setDisableAutoCompactions(true);
    try {
      return new SalvagedRows(options, RocksDB.open(options, copy.toString()), hasAllWrites);
    } catch (RocksDBException failed) {
      options.close();
      throw RocksFailure.of("cannot open " + folder, failed);
    }
  }

  /** Returns false if damage has taken recent writes, so that rows may have earlier values. */
  public boolean hasAllWrites() {
    return hasAllWrites;
  }

  /**
   * Reads the rows from one key up to another, which is excluded.
   *
   * @param rows takes the key and the value of each intact row
   * @param gaps takes the first key of each damaged range, and the first key after it
   */
  public void forEach(
      byte[] from, byte[] to, BiConsumer<byte[], byte[]> rows, BiConsumer<byte[], byte[]> gaps) {
    RocksFamily family = new RocksFamily("default", database.getDefaultColumnFamily());
    try (Salvage cursor = new Salvage(database, family)) {
      cursor.seek(from);
      while (cursor.next() && Arrays.compareUnsigned(cursor.key(), to) < 0) {
        if (cursor.isAtGap()) gaps.accept(cursor.key(), cursor.rest());
        else rows.accept(cursor.key(), cursor.value());
      }
    }
  }

  @Override
  public void close() {
    database.close();
    options.close();
  }
}
