package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordLayout;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.load.LoadRule;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes records as table files, which RocksDB takes over without a memtable. */
final class SortedFiles {
  /** Says into which files the records of one table go. */
  enum Layout {
    /** As in a flush of a memtable. The number of files decides when RocksDB compacts. */
    ONE_FILE,

    /**
     * The keys of users get a file of their own. So a load in the order of the keys overlaps no
     * older file, and needs no compaction.
     */
    BY_KIND;

    private List<KeyRange> ranges() {
      if (this == ONE_FILE) return List.of(KeyRange.ALL);
      byte[] afterUserKeys = RecordLayout.firstAfterUserKeys();
      return List.of(
          new KeyRange(KeyRange.ALL.lower(), RecordLayout.FIRST_USER_KEY, false),
          new KeyRange(RecordLayout.FIRST_USER_KEY, afterUserKeys, false),
          new KeyRange(afterUserKeys, KeyRange.ALL.upper(), false));
    }
  }

  /** A node writes so many loads beside their logs at a time. */
  private static final int MOST_LOADS = 4;

  private static final String STAGED = "staged";

  private final RocksDB database;
  private final Options options;
  private final Path folder;
  private final Semaphore loads = new Semaphore(MOST_LOADS);

  /**
   * @param options those of the column families
   */
  SortedFiles(RocksDB database, Options options, Path folder) {
    this.database = database;
    this.options = options;
    this.folder = folder;
  }

  StagedFiles staged(String group, LoadRule rule) {
    return new StagedFiles(rule, folder.resolve(STAGED).resolve(group), options, loads);
  }

  /** Deletes what these groups have staged. Their stores must be closed. */
  void forget(Predicate<String> groups) {
    for (Path staged : StagedFiles.list(folder.resolve(STAGED)))
      if (groups.test(staged.getFileName().toString())) StagedFiles.delete(staged);
  }

  /**
   * Adds all changes of a table durably, or none. RocksDB first flushes a memtable that has one of
   * the keys, and each memtable has the applied index. So the disk has whole batches at any time.
   *
   * @param complete returns the whole record for a key and its value, one at a time
   * @param staged further files, which overlap none of the records; they stay if this fails
   */
  synchronized void ingest(
      ColumnFamilyHandle family,
      RecordTable table,
      Layout layout,
      BinaryOperator<byte[]> complete,
      List<Path> staged)
      throws RocksDBException {
    List<Path> files = new ArrayList<>();
    try (IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)) {
      // Each further attempt would take the last room from the log for a moment.
      if (folder.toFile().getUsableSpace() < table.bytes())
        throw StoreFailedException.forWantOfRoom("the disk has no room for a flush", null);
      for (KeyRange range : layout.ranges()) {
        TableCursor changes = new TableCursor(table, range, range.lower());
        if (!changes.next()) continue;
        Path file = folder.resolve("load-" + files.size() + ".tmp");
        // After a crash it may be a second name of a live file, which must not be overwritten.
        delete(file);
        files.add(file);
        long bytesBeforeHistory = write(changes, complete, file);
        if (layout == Layout.ONE_FILE) cache(file, bytesBeforeHistory);
      }
      List<String> all =
          Stream.concat(files.stream(), staged.stream()).map(Path::toString).toList();
      database.ingestExternalFile(family, all, moving);
    } catch (IOException failed) {
      throw new StoreFailedException("cannot read a new table in " + folder, failed);
    } finally {
      files.forEach(SortedFiles::delete);
    }
  }

  /** Begins with the present change. Returns where the watch history begins in the file. */
  private long write(TableCursor changes, BinaryOperator<byte[]> complete, Path file)
      throws RocksDBException {
    try (EnvOptions plain = new EnvOptions();
        SstFileWriter writer = new SstFileWriter(plain, options)) {
      writer.open(file.toString());
      long historyOffset = -1;
      do {
        byte[] key = changes.key();
        if (historyOffset < 0 && RecordLayout.isHistoryPage(key)) historyOffset = writer.fileSize();
        if (changes.isAtDeletion()) writer.delete(key);
        else writer.put(key, complete.apply(key, changes.value()));
      } while (changes.next());
      long end = historyOffset < 0 ? writer.fileSize() : historyOffset;
      writer.finish();
      return end;
    }
  }

  /**
   * RocksDB drops such a file from the page cache. It has the keys that were put last, and one read
   * of all of them costs far less than a read for each block.
   */
  private static void cache(Path file, long bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file);
        Arena mapping = Arena.ofConfined()) {
      channel.map(FileChannel.MapMode.READ_ONLY, 0, bytes, mapping).load();
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException failed) {
      throw new StoreFailedException("cannot delete " + file, failed);
    }
  }
}
