package folkmoot.node.store.rocks;

import folkmoot.node.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.WALRecoveryMode;

/**
 * Reads the intact rows of a closed {@link SyncedRocks}, and changes none of its files.
 *
 * <p>A damaged block or table may have had a later value for any key of its range. So within that
 * range, only the rows count that were written after the table.
 */
public final class SalvagedRows implements AutoCloseable {
  static {
    RocksDB.loadLibrary();
  }

  private final Options options =
      new Options()
          .setParanoidChecks(false)
          .setWalRecoveryMode(WALRecoveryMode.SkipAnyCorruptedRecords)
          .setMaxOpenFiles(64)
          .setDisableAutoCompactions(true);

  private final List<RocksDB> opened = new ArrayList<>();

  /** The tables with any damage, by their first keys. */
  private final List<LiveFileMetaData> damaged = new ArrayList<>();

  /** Those of them that cannot even be opened. */
  private final List<LiveFileMetaData> lost = new ArrayList<>();

  private boolean hasAllWrites;

  /** Has no damaged table, since an iterator looks into tables beyond its range, too. */
  private RocksDB intact;

  /** Has all tables but the lost ones, at which each iterator would end. */
  private RocksDB readable;

  /** Has only the tables that are newer than all damaged ones. */
  private RocksDB newer;

  private SalvagedRows() {}

  /**
   * Opens copies of the database in new folders below {@code scratch}.
   *
   * @throws StoreFailedException if its manifest cannot be read
   */
  public static SalvagedRows open(Path folder, Path scratch) throws IOException {
    SalvagedRows rows = new SalvagedRows();
    try {
      rows.openCopies(folder, scratch);
      return rows;
    } catch (RocksDBException failed) {
      rows.close();
      throw RocksFailure.of("cannot open " + folder, failed);
    } catch (IOException | RuntimeException failed) {
      rows.close();
      throw failed;
    }
  }

  private void openCopies(Path folder, Path scratch) throws IOException, RocksDBException {
    Path copy = WorkingCopy.of(folder, scratch);
    hasAllWrites = RocksLogFiles.correct(copy);
    List<LiveFileMetaData> tables;
    // The opening moves the write-ahead logs into a table.
    try (RocksDB all = RocksDB.open(options, copy.toString())) {
      tables = new ArrayList<>(all.getLiveFilesMetaData());
    }
    tables.sort(Comparator.comparing(LiveFileMetaData::smallestKey, Arrays::compareUnsigned));
    for (LiveFileMetaData table : tables) check(copy, table);
    long lastDamaged = damaged.stream().mapToLong(LiveFileMetaData::largestSeqno).max().orElse(-1);
    intact = openWithout(damaged, copy, scratch);
    readable = openWithout(lost, copy, scratch);
    newer =
        openWithout(
            tables.stream().filter(table -> table.smallestSeqno() <= lastDamaged).toList(),
            copy,
            scratch);
  }

  private void check(Path copy, LiveFileMetaData table) {
    boolean isOpen = false;
    try (SstFileReader reader = new SstFileReader(options)) {
      reader.open(copy + table.fileName());
      isOpen = true;
      reader.verifyChecksum();
    } catch (RocksDBException failed) {
      damaged.add(table);
      if (!isOpen) lost.add(table);
    }
  }

  private RocksDB openWithout(List<LiveFileMetaData> tables, Path folder, Path scratch)
      throws IOException, RocksDBException {
    Path copy = WorkingCopy.of(folder, scratch);
    WorkingCopy.dropTables(copy, tables);
    opened.add(RocksDB.open(options, copy.toString()));
    return opened.getLast();
  }

  /** Returns false if damage has taken recent writes, so that rows may have earlier values. */
  public boolean hasAllWrites() {
    return hasAllWrites;
  }

  /**
   * Reads the rows from one key up to another, which is excluded.
   *
   * @param rows takes the key and the value of each row that is known to be the latest
   * @param gaps takes the first key of each range that may lack rows, and the first key after it
   */
  public void forEach(
      byte[] from, byte[] to, BiConsumer<byte[], byte[]> rows, BiConsumer<byte[], byte[]> gaps) {
    BiConsumer<byte[], byte[]> unknown =
        (first, after) -> {
          gaps.accept(first, after);
          read(newer, first, after, rows, gaps);
        };
    BiConsumer<byte[], byte[]> partlyDamaged =
        (first, after) ->
            split(
                lost,
                first,
                after,
                unknown,
                (low, high) -> read(readable, low, high, rows, unknown));
    split(damaged, from, to, partlyDamaged, (low, high) -> read(intact, low, high, rows, unknown));
  }

  /** Cuts a range into the parts inside the tables and those between them, in ascending order. */
  private static void split(
      List<LiveFileMetaData> tables,
      byte[] from,
      byte[] to,
      BiConsumer<byte[], byte[]> inside,
      BiConsumer<byte[], byte[]> between) {
    byte[] next = from;
    for (LiveFileMetaData table : tables) {
      byte[] first = greatest(next, table.smallestKey());
      byte[] after = least(Arrays.copyOf(table.largestKey(), table.largestKey().length + 1), to);
      if (Arrays.compareUnsigned(first, after) >= 0) continue;
      between.accept(next, first);
      inside.accept(first, after);
      next = after;
    }
    between.accept(next, to);
  }

  private static void read(
      RocksDB database,
      byte[] from,
      byte[] to,
      BiConsumer<byte[], byte[]> rows,
      BiConsumer<byte[], byte[]> gaps) {
    if (Arrays.compareUnsigned(from, to) >= 0) return;
    RocksFamily family = new RocksFamily("default", database.getDefaultColumnFamily());
    try (Salvage cursor = new Salvage(database, family)) {
      cursor.seek(from);
      while (cursor.next() && Arrays.compareUnsigned(cursor.key(), to) < 0) {
        if (cursor.isAtGap()) gaps.accept(greatest(from, cursor.key()), least(cursor.rest(), to));
        else rows.accept(cursor.key(), cursor.value());
      }
    }
  }

  private static byte[] least(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) <= 0 ? one : other;
  }

  private static byte[] greatest(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
  }

  @Override
  public void close() {
    opened.forEach(RocksDB::close);
    options.close();
  }
}
