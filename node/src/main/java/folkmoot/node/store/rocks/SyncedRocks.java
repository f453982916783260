package folkmoot.node.store.rocks;

import folkmoot.node.health.DiskCalls;
import folkmoot.protocol.health.DiskCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Keeps rows in a RocksDB of its own and syncs every write: for engines that keep their data
 * without a log in the journal.
 *
 * <p>After a write that the disk refuses, RocksDB takes no more, and may find the refused one in
 * its log when it is opened again. So this class opens it again before the next write and gives the
 * rows of the refused write their former values. Any thread may read; one may write at a time.
 */
public final class SyncedRocks implements AutoCloseable {
  /** A key and its value; null deletes the row. */
  public record Row(byte[] key, byte[] value) {}

  /** All keys from the first one on that are less than the second, in the order of their bytes. */
  public record Range(byte[] from, byte[] to) {}

  /** A row of at most this size may replace a large one, as the mark of a deletion does. */
  private static final int SMALL_ROW_BYTES = 512;

  private static final byte[] NO_BYTES = {};

  private final Path folder;
  private final Deque<AutoCloseable> owned = new ArrayDeque<>();

  /** What the rows of refused writes had before; empty if they were not there. */
  private final TreeMap<byte[], Optional<byte[]>> before = new TreeMap<>(Arrays::compare);

  /** Held alone while the database is opened or closed: nobody may use a closed one. */
  private final ReadWriteLock use = new ReentrantReadWriteLock();

  private RocksDB database;
  private WriteOptions synced;
  private Reclaimer reclaimer;

  /** It outlasts an opening after a refused write, when the room is needed most. */
  private final Garbage garbage = new Garbage();

  private volatile RocksCalls calls = RocksCalls.UNWATCHED;
  private boolean refuses;
  private boolean closed;

  /** Opens the database in this folder, or creates one. */
  public SyncedRocks(Path folder) throws RocksDBException {
    this.folder = folder;
    try {
      if (!RocksLogFiles.correct(folder))
        throw new RocksDBException(
            "a manifest or a write-ahead log is damaged in " + folder,
            new Status(Status.Code.Corruption, Status.SubCode.None, null));
    } catch (IOException failed) {
      throw new RocksDBException("cannot read " + failed.getMessage());
    }
    open(true);
  }

  /**
   * @param mayBegin whether an empty one is begun if there is none
   */
  private void open(boolean mayBegin) throws RocksDBException {
    try {
      Options options = own(options().setCreateIfMissing(mayBegin));
      synced = own(new WriteOptions().setSync(true));
      database = own(RocksDB.open(options, folder.toString()));
      List<RocksFamily> only =
          List.of(new RocksFamily("default", database.getDefaultColumnFamily(), garbage));
      reclaimer = own(Reclaimer.start(database, folder, () -> only));
    } catch (RocksDBException failed) {
      release();
      throw failed;
    }
  }

  private Options options() {
    return new Options()
        .setParanoidChecks(true)
        // What was synced is never passed over; only the end may be torn, which nobody was told of.
        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
        .setWriteBufferSize(8 << 20)
        .setMaxWriteBufferNumber(2)
        .setMaxTotalWalSize(32 << 20)
        .setMaxOpenFiles(64)
        .setMaxManifestFileSize(4 << 20)
        // This makes syncs faster, but takes 13 MiB in advance, even the last ones of a disk.
        .setAllowFAllocate(folder.toAbsolutePath().getParent().toFile().getUsableSpace() > 1L << 30)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(1 << 20)
        .setKeepLogFileNum(2)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0)
        // Without it each new key is looked for in every file.
        .setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(new BloomFilter(10)));
  }

  /** Makes all further calls known to the node, the writes under this name. */
  public void watch(DiskCalls known, DiskCall write) {
    calls = new RocksCalls(known, DiskCall.ROW_READ, write);
  }

  /** The value of a key; null if it has none. */
  public byte[] get(byte[] key) throws RocksDBException {
    use.readLock().lock();
    try {
      requireOpen();
      return calls.get(() -> database.get(key));
    } finally {
      use.readLock().unlock();
    }
  }

  /** Reads all rows in the order of their keys' bytes. */
  public void forEach(Consumer<Row> each) throws RocksDBException {
    use.readLock().lock();
    try {
      requireOpen();
      try (RocksIterator at = database.newIterator()) {
        for (at.seekToFirst(); at.isValid(); at.next()) each.accept(new Row(at.key(), at.value()));
        at.status();
      }
    } finally {
      use.readLock().unlock();
    }
  }

  /**
   * Reads the rows of a range, in ascending or descending order.
   *
   * @param each returns false to end
   */
  void forEach(Range range, boolean descends, Predicate<Row> each) throws RocksDBException {
    use.readLock().lock();
    try {
      requireOpen();
      try (Slice start = new Slice(range.from());
          Slice end = new Slice(range.to());
          ReadOptions options =
              new ReadOptions().setIterateLowerBound(start).setIterateUpperBound(end);
          RocksIterator at = database.newIterator(options)) {
        calls.move(descends ? at::seekToLast : () -> at.seek(range.from()));
        while (at.isValid() && each.test(new Row(at.key(), at.value())))
          calls.move(descends ? at::prev : at::next);
        at.status();
      }
    } finally {
      use.readLock().unlock();
    }
  }

  /**
   * Writes all of it, or nothing; durable when this returns.
   *
   * @param deleted ranges whose rows are deleted before the others are written
   */
  public void write(List<Range> deleted, List<Row> rows) throws RocksDBException {
    if (refuses) openAgain();
    use.readLock().lock();
    try {
      requireOpen();
      writeOnce(deleted, rows);
    } finally {
      use.readLock().unlock();
    }
  }

  private void writeOnce(List<Range> deleted, List<Row> rows) throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (Range range : deleted) batch.deleteRange(range.from(), range.to());
      for (Row row : rows) {
        if (row.value() == null) batch.delete(row.key());
        else batch.put(row.key(), row.value());
      }
      Garbage.Amount replaced = replacedBy(rows);
      List<Garbage.DeletedRange> ranges = deleted.stream().map(this::measure).toList();
      calls.write(() -> database.write(synced, batch));
      garbage.add(replaced);
      ranges.forEach(garbage::add);
    } catch (RocksDBException refused) {
      refuses = true;
      TreeMap<byte[], byte[]> ranges = new TreeMap<>(Arrays::compare);
      for (Range range : deleted) ranges.put(range.from(), range.to());
      for (Row row : rows) {
        // The caller deletes a range again until that is done.
        Map.Entry<byte[], byte[]> range = ranges.floorEntry(row.key());
        boolean isDeleted = range != null && Arrays.compare(row.key(), range.getValue()) < 0;
        if (!isDeleted) before.put(row.key(), Optional.ofNullable(known(row)));
      }
      throw refused;
    }
  }

  private Garbage.Amount replacedBy(List<Row> rows) {
    long bytes = 0;
    long tombstones = 0;
    for (Row row : rows) {
      int size = row.value() == null ? 0 : row.value().length;
      if (row.value() == null) tombstones++;
      if (size <= SMALL_ROW_BYTES) bytes += Math.max(0, storedBytes(row) - size);
    }
    return new Garbage.Amount(bytes, tombstones);
  }

  /** It serves only an estimate, so a row that is damaged can still be replaced. */
  private int storedBytes(Row row) {
    try {
      return calls.get(() -> database.get(row.key(), NO_BYTES));
    } catch (RocksDBException unreadable) {
      return 0;
    }
  }

  private Garbage.DeletedRange measure(Range range) {
    try (Slice from = new Slice(range.from());
        Slice to = new Slice(range.to())) {
      long[] sizes =
          database.getApproximateSizes(
              List.of(new org.rocksdb.Range(from, to)),
              SizeApproximationFlag.INCLUDE_FILES,
              SizeApproximationFlag.INCLUDE_MEMTABLES);
      return new Garbage.DeletedRange(range, sizes[0]);
    }
  }

  /** Returns the table files that are in use; none if the database is closed. */
  public List<Path> liveTables() {
    use.readLock().lock();
    try {
      return owned.isEmpty() ? List.of() : TableFiles.of(database);
    } finally {
      use.readLock().unlock();
    }
  }

  Reclaimer reclaimer() {
    return reclaimer;
  }

  private byte[] known(Row row) {
    try {
      return database.get(row.key());
    } catch (RocksDBException unreadable) {
      String what = "the disk takes no write and gives back no row in " + folder;
      throw new IllegalStateException(what, RocksFailure.of(what, unreadable));
    }
  }

  private void openAgain() throws RocksDBException {
    use.writeLock().lock();
    try {
      if (closed) return;
      release();
      open(false);
      undo();
    } finally {
      use.writeLock().unlock();
    }
  }

  private void undo() throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (Map.Entry<byte[], Optional<byte[]>> row : before.entrySet()) {
        if (row.getValue().isPresent()) batch.put(row.getKey(), row.getValue().get());
        else batch.delete(row.getKey());
      }
      database.write(synced, batch);
    }
    before.clear();
    refuses = false;
  }

  /** A database that is used after it was freed would take the whole process down. */
  private void requireOpen() throws RocksDBException {
    if (owned.isEmpty())
      throw new RocksDBException(String.format(Locale.ROOT, "the data in %s are closed", folder));
  }

  private <R extends AutoCloseable> R own(R resource) {
    owned.push(resource);
    return resource;
  }

  private void release() {
    while (!owned.isEmpty()) {
      try {
        owned.pop().close();
      } catch (Exception failed) {
        throw new IllegalStateException("cannot close " + folder, failed);
      }
    }
  }

  @Override
  public void close() {
    use.writeLock().lock();
    try {
      closed = true;
      release();
    } finally {
      use.writeLock().unlock();
    }
  }
}
