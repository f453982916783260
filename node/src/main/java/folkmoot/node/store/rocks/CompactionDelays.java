package folkmoot.node.store.rocks;

import java.util.Map;
import java.util.WeakHashMap;
import org.rocksdb.ColumnFamilyMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Lets more flushed files wait for a compaction. Each flush has events of all streams, or keys from
 * the whole range, so a compaction rewrites the whole level below, however few files it takes from
 * level 0.
 *
 * <p>The style stays leveled, since universal compaction needs room for a copy of the whole family.
 * The files are the same as without a delay, and a database is opened without one. It is for one
 * thread.
 *
 * <p>A partition with streams is compacted after up to 16 flushed files instead of 4, while the
 * disk has 1 GiB free for each such partition. Another busy one waits for one more file for each 16
 * MiB below level 0, if the node has few partitions, and 1 GiB free for each of them.
 */
final class CompactionDelays {
  // The defaults of RocksDB, in files of level 0.
  private static final int COMPACTION_FILES = 4;
  private static final int SLOWDOWN_FILES = 20;
  private static final int STOP_FILES = 36;

  /** A replay of a stream looks into each file. */
  private static final int MOST_FILES = 12;

  private static final int BYTES_BELOW_PER_FILE = 16 << 20;

  /** RocksDB compacts level 0 at this size, whatever its number of files. It is its default. */
  private static final long LEVEL_BYTES = 256 << 20;

  /** A flushed file has up to about so much. */
  private static final long FILE_BYTES = 20 << 20;

  /** The database may keep only 256 files open. */
  private static final int MOST_FILES_OF_ALL = 96;

  /** This is twice the size at which level 0 is compacted after the longest delay. */
  private static final long ROOM_OF_A_FAMILY = 1L << 30;

  private final Map<RocksFamily, Integer> delays = new WeakHashMap<>();

  /** Returns how many more files may wait in each of so many families. */
  static int files(long families, long usableBytes) {
    if (families == 0 || usableBytes / families < ROOM_OF_A_FAMILY) return 0;
    return (int) Math.min(MOST_FILES, MOST_FILES_OF_ALL / families);
  }

  /**
   * Returns how many more files may wait in a busy family without events, among so many families of
   * any kind.
   *
   * @param bytesBelow a compaction of level 0 rewrites up to so much beside its own files
   */
  static int filesOfKeys(long families, long usableBytes, long bytesBelow) {
    return (int) Math.min(files(families, usableBytes), bytesBelow / BYTES_BELOW_PER_FILE);
  }

  static long bytesBelowLevel0(RocksDB database, RocksFamily family) throws RocksDBException {
    ColumnFamilyMetaData files = database.getColumnFamilyMetaData(family.handle());
    return BlobFiles.of(database, family.handle()).familyBytes() - files.levels().getFirst().size();
  }

  /** Tells RocksDB only of a change, since it then writes the options of all families. */
  void set(RocksDB database, RocksFamily family, int files) throws RocksDBException {
    if (delays.getOrDefault(family, 0) == files) return;
    database.setOptions(
        family.handle(),
        MutableColumnFamilyOptions.builder()
            .setLevel0FileNumCompactionTrigger(COMPACTION_FILES + files)
            .setMaxBytesForLevelBase(LEVEL_BYTES + files * FILE_BYTES)
            .setLevel0SlowdownWritesTrigger(SLOWDOWN_FILES + files)
            .setLevel0StopWritesTrigger(STOP_FILES + files)
            .build());
    delays.put(family, files);
  }
}
