package folkmoot.node.store.rocks;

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

  /** Returns how many of the oldest files are to be rewritten now; 0 for none. */
  long dueFiles(long usableBytes) {
    // The garbage may be in the newest files, so less than a twentieth is never worth it.
    long worthBytes = Math.min(familyBytes() / 5, Math.max(usableBytes / 64, familyBytes() / 20));
    boolean wastesSpace = garbageBytes >= Math.max(LEAST_GARBAGE_BYTES, worthBytes);
    boolean areTooMany = count > MOST_SMALL_FILES + familyBytes() / SMALL_FILE_BYTES;
    if (!wastesSpace && !areTooMany) return 0;
    // A step rewrites all tables, too, so it must not be smaller than they are.
    long stepBytes = Math.max(STEP_BYTES, Math.max(tableBytes, garbageBytes / 4));
    long files = Math.max(1, Math.min(count, (long) ((double) count * stepBytes / bytes)));
    long room = Math.max(0, usableBytes / 2 - tableBytes);
    return bytes - garbageBytes <= room ? files : Math.min(files, room / MOST_FILE_BYTES);
  }

  /** Estimates what a compaction of so many files reads. */
  long bytesOf(long files) {
    return bytes / count * files + tableBytes;
  }

  /** Returns true if the garbage grows faster than it is collected. */
  boolean isMostlyGarbage() {
    return garbageBytes > familyBytes() / 2;
  }

  /**
   * Returns the options with which compactions rewrite so many of the oldest files. RocksDB rounds
   * down.
   */
  MutableColumnFamilyOptions collecting(long files) {
    double share = Math.min(1, (files + 0.5) / count);
    return MutableColumnFamilyOptions.builder()
        .setEnableBlobGarbageCollection(true)
        .setBlobGarbageCollectionAgeCutoff(share)
        .build();
  }

  static MutableColumnFamilyOptions notCollecting() {
    return MutableColumnFamilyOptions.builder().setEnableBlobGarbageCollection(false).build();
  }
}
