package folkmoot.node.store.rocks;

import java.util.Map;
import java.util.WeakHashMap;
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
 * disk has 1 GiB free for each such partition. Another busy one is compacted after 8, if the node
 * has few partitions, and 1 GiB free for each of them.
 */
final class CompactionDelays {
  // The defaults of RocksDB, in files of level 0.
  private static final int COMPACTION_FILES = 4;
  private static final int SLOWDOWN_FILES = 20;
  private static final int STOP_FILES = 36;

  /** A replay of a stream looks into each file. */
  private static final int MOST_FILES = 12;

  private static final int FILES_OF_KEYS = 4;

  /** The database may keep only 256 files open. */
  private static final int MOST_FILES_OF_ALL = 96;

  /** This is four times the size at which RocksDB compacts level 0 whatever its number of files. */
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
   */
  static int filesOfKeys(long families, long usableBytes) {
    return files(families, usableBytes) >= FILES_OF_KEYS ? FILES_OF_KEYS : 0;
  }

  /** Tells RocksDB only of a change, since it then writes the options of all families. */
  void set(RocksDB database, RocksFamily family, int files) throws RocksDBException {
    if (delays.getOrDefault(family, 0) == files) return;
    database.setOptions(
        family.handle(),
        MutableColumnFamilyOptions.builder()
            .setLevel0FileNumCompactionTrigger(COMPACTION_FILES + files)
            .setLevel0SlowdownWritesTrigger(SLOWDOWN_FILES + files)
            .setLevel0StopWritesTrigger(STOP_FILES + files)
            .build());
    delays.put(family, files);
  }
}
