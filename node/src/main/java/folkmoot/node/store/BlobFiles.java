package folkmoot.node.store;

import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Describes the files in which a column family keeps its large values, and decides when the {@link
 * Reclaimer} rewrites the oldest ones. RocksDB deletes such a file when none of its values is left.
 * Its own collection would rewrite a fixed part of all values in every compaction, so it is turned
 * on only for one at a time.
 *
 * @param garbageBytes of values that compactions have found to be deleted or replaced
 * @param tableBytes of the other files of the family
 */
record BlobFiles(long count, long bytes, long garbageBytes, long tableBytes) {
  static final long MOST_FILE_BYTES = 32 << 20;

  private static final long LEAST_GARBAGE_BYTES = 1 << 20;
  private static final long STEP_BYTES = 128 << 20;

  /**
   * Each flush makes a file, however little it has. So many may be smaller than {@link
   * #SMALL_FILE_BYTES}.
   */
  private static final long MOST_SMALL_FILES = 32;

  private static final long SMALL_FILE_BYTES = 1 << 20;

  static BlobFiles of(RocksDB database, ColumnFamilyHandle family) throws RocksDBException {
    return new BlobFiles(
        database.getLongProperty(family, "rocksdb.num-blob-files"),
        database.getLongProperty(family, "rocksdb.live-blob-file-size"),
        database.getLongProperty(family, "rocksdb.live-blob-file-garbage-size"),
        database.getLongProperty(family, "rocksdb.live-sst-files-size"));
  }

  long familyBytes() {
    return bytes + tableBytes;
  }

  /** Returns how many bytes of the oldest files are to be rewritten now; 0 for none. */
  long dueBytes(long usableBytes) {
    boolean wastesSpace =
        garbageBytes >= LEAST_GARBAGE_BYTES
            && (garbageBytes >= familyBytes() / 3 || garbageBytes >= usableBytes / 64);
    boolean areTooMany = count > MOST_SMALL_FILES + familyBytes() / SMALL_FILE_BYTES;
    if (!wastesSpace && !areTooMany) return 0;
    // A step rewrites all tables, too, so it must not be smaller than they are.
    long step = Math.min(bytes, Math.max(STEP_BYTES, Math.max(tableBytes, garbageBytes / 4)));
    long room = usableBytes / 2 - tableBytes;
    if (bytes - garbageBytes <= room || step <= room) return step;
    return room >= MOST_FILE_BYTES ? room : 0;
  }

  /** Returns true if the garbage grows faster than it is collected. */
  boolean isMostlyGarbage() {
    return garbageBytes > familyBytes() / 2;
  }

  /**
   * Returns the options with which compactions rewrite about so many bytes of the oldest files, and
   * at least one.
   */
  MutableColumnFamilyOptions collecting(long stepBytes) {
    double share = Math.min(1, Math.max((double) stepBytes / bytes, 1.5 / count));
    return MutableColumnFamilyOptions.builder()
        .setEnableBlobGarbageCollection(true)
        .setBlobGarbageCollectionAgeCutoff(share)
        .build();
  }

  static MutableColumnFamilyOptions notCollecting() {
    return MutableColumnFamilyOptions.builder().setEnableBlobGarbageCollection(false).build();
  }
}
