package folkmoot.node.store.rocks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the column families of a database in which much was deleted. RocksDB compacts only when
 * enough is written; until then deleted data keep their space, and scans step over them. It also
 * keeps the {@link CompactionDelays} and {@link OpenTables} up to date.
 */
final class Reclaimer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reclaimer.class);
  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);

  /** It pauses for a second after so many bytes, which leaves most of the disk's time to others. */
  private static final long BYTES_PER_SECOND = 10 << 20;

  private final RocksDB database;
  private final Path folder;
  private final Supplier<List<RocksFamily>> families;
  private final BackgroundThread thread = new BackgroundThread("folkmoot-reclaimer");
  private final CompactRangeOptions options =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
  private final CompactionDelays delays = new CompactionDelays();
  private final OpenTables openTables = new OpenTables();
  private long rewrittenBytes;
  private volatile boolean closed;

  private Reclaimer(RocksDB database, Path folder, Supplier<List<RocksFamily>> families) {
    this.database = database;
    this.folder = folder;
    this.families = families;
  }

  /** Starts one, which must be closed before the families and the database. */
  static Reclaimer start(RocksDB database, Path folder, Supplier<List<RocksFamily>> families) {
    Reclaimer reclaimer = new Reclaimer(database, folder, families);
    // This creates the native flag, which must exist before a compaction reads the options.
    reclaimer.options.setCanceled(false);
    reclaimer.thread.runAfter(LOOK, reclaimer::lookAndPause);
    return reclaimer;
  }

  /** Compacts as if the deletes had ended a while ago, and waits for that. */
  void reclaimNow() {
    thread.run(this::look);
    thread.run(this::look);
    thread.awaitTasks();
  }

  private void lookAndPause() {
    rewrittenBytes = 0;
    try {
      look();
    } finally {
      long pause = Math.min(rewrittenBytes / BYTES_PER_SECOND, LONGEST_PAUSE.toSeconds());
      thread.runAfter(LOOK.plusSeconds(pause), this::lookAndPause);
    }
  }

  private void look() {
    List<RocksFamily> all = families.get();
    try {
      if (!closed) openTables.adjust(database, all.size());
    } catch (RocksDBException failed) {
      LOG.debug("the limit of open files in {} stays for now: {}", folder, failed.getMessage());
    }
    long usable = folder.toFile().getUsableSpace();
    int ofEvents =
        CompactionDelays.files(all.stream().filter(RocksFamily::hasEvents).count(), usable);
    for (RocksFamily family : all) {
      if (closed || family.isDamaged() || !family.tryUse()) continue;
      try {
        reclaim(family);
        collectBlobs(family);
        if (family.hasEvents()) delays.set(database, family, ofEvents);
        else if (family.isBusy())
          delays.set(database, family, delayOfKeys(family, all.size(), usable));
      } catch (RocksDBException failed) {
        if (!closed && !family.isRetired())
          LOG.warn("deleted data in {} stay for now: {}", folder, failed.getMessage());
      } finally {
        family.leave();
      }
    }
  }

  private int delayOfKeys(RocksFamily family, int families, long usableBytes)
      throws RocksDBException {
    // The list of a family's files takes time, and among many families no file may wait.
    if (CompactionDelays.files(families, usableBytes) == 0) return 0;
    long below = CompactionDelays.bytesBelowLevel0(database, family);
    return CompactionDelays.filesOfKeys(families, usableBytes, below);
  }

  private void reclaim(RocksFamily family) throws RocksDBException {
    Garbage garbage = family.garbage();
    if (!garbage.isRecovered())
      garbage.recover(
          database.getPropertiesOfAllTables(family.handle()).values(),
          BlobFiles.of(database, family.handle()).bytes());
    List<Garbage.DeletedRange> ranges = garbage.ranges();
    Optional<Garbage.Amount> due = garbage.due();
    if (due.isEmpty()) return;
    long stored = BlobFiles.of(database, family.handle()).familyBytes();
    long usable = folder.toFile().getUsableSpace();
    if (!due.get().fits(stored, usable, family.openSnapshots().get() > 0)) return;
    if (due.get().isWorthRewriting(stored, usable)) {
      rewrittenBytes += Math.max(0, stored - due.get().bytes());
      database.compactRange(family.handle(), null, null, options);
      garbage.reclaimed(due.get(), ranges);
      return;
    }
    for (Garbage.DeletedRange range : ranges) {
      database.compactRange(family.handle(), range.keys().from(), range.keys().to(), options);
      garbage.reclaimed(range.amount(), List.of(range));
    }
  }

  private void collectBlobs(RocksFamily family) throws RocksDBException {
    if (database.getLongProperty(family.handle(), "rocksdb.num-blob-files") == 0) return;
    BlobFiles blobs = BlobFiles.of(database, family.handle());
    long files = blobs.dueFiles(folder.toFile().getUsableSpace());
    if (files == 0) return;
    rewrittenBytes += blobs.bytesOf(files);
    try {
      database.setOptions(family.handle(), blobs.collecting(files));
      database.compactRange(family.handle(), null, null, options);
    } finally {
      database.setOptions(family.handle(), BlobFiles.notCollecting());
    }
    // No pause follows while the collection is behind.
    if (BlobFiles.of(database, family.handle()).isMostlyGarbage())
      rewrittenBytes -= blobs.bytesOf(files);
  }

  /** Cancels a compaction that is under way. */
  @Override
  public void close() {
    closed = true;
    options.setCanceled(true);
    thread.close();
    options.close();
  }
}
