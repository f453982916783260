package folkmoot.node.store.rocks;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Lets a database with many families keep more files open. Each family has several small files,
 * which reads would otherwise open again and again. It is for one thread.
 */
final class OpenTables {
  static final int FEW = 256;
  static final int MANY = 2048;

  /** From this limit of the process on, HTTP leaves the descriptors for {@link #MANY} files. */
  private static final int DESCRIPTORS = 8192;

  private static final int MANY_FAMILIES = 16;

  /**
   * An open file has its index and filter in memory. This is the size of {@link #FEW} full files.
   */
  private static final long MOST_BYTES = FEW * (64L << 20);

  private final long descriptors =
      ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
          ? unix.getMaxFileDescriptorCount()
          : Long.MAX_VALUE;
  private int limit = FEW;

  static int limit(int families, long bytes, long descriptors) {
    return families > MANY_FAMILIES && bytes <= MOST_BYTES && descriptors >= DESCRIPTORS
        ? MANY
        : FEW;
  }

  /** Tells RocksDB only of a change, since it then writes the options of all families. */
  void adjust(RocksDB database, int families) throws RocksDBException {
    int wanted =
        limit(
            families,
            database.getAggregatedLongProperty("rocksdb.live-sst-files-size"),
            descriptors);
    // RocksDB has pinned up to a quarter of the many files, and the others need room beside them.
    if (limit > FEW) wanted = Math.max(wanted, FEW + MANY / 4);
    if (wanted == limit) return;
    database.setDBOptions(MutableDBOptions.builder().setMaxOpenFiles(wanted).build());
    limit = wanted;
  }
}
