package folkmoot.node.store.rocks;

import folkmoot.node.journal.DurableFiles;
import folkmoot.node.store.StagedRecords;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records of a load as table files, in a folder of their own. The seal is an empty file
 * whose name has the content.
 */
final class StagedFiles extends StagedRecords {
  private static final Logger LOG = LoggerFactory.getLogger(StagedFiles.class);
  private static final Pattern SEAL =
      Pattern.compile("sealed-(\\d{1,18})-(\\d{1,18})-(\\p{XDigit}{16})");
  private static final String TABLE = ".table";

  // A writer keeps the index and the filter of its file in memory.
  private static final long FILE_BYTES = 32 << 20;
  private static final long FILE_RECORDS = 1 << 18;

  /** One call checks so many files, since other groups share the thread. */
  private static final int CHECKED_FILES = 2;

  private final Path folder;
  private final Options options;
  private final Semaphore places;
  private final List<Path> files = new ArrayList<>();
  private boolean hasPlace;

  /** Null between two files. */
  private SstFileWriter writer;

  private long fileBytes;
  private long fileRecords;
  private int checkedFiles;
  private long checkedRecords;

  /**
   * Finds what is sealed in a folder, and deletes anything else.
   *
   * @param options those of the column families
   * @param places limit the loads that a node writes at a time
   */
  StagedFiles(LoadRule rule, Path folder, Options options, Semaphore places) {
    super(rule);
    this.folder = folder;
    this.options = options;
    this.places = places;
    List<Path> left = list(folder);
    Optional<Matcher> seal =
        left.stream()
            .map(file -> SEAL.matcher(file.getFileName().toString()))
            .filter(Matcher::matches)
            .findFirst();
    if (seal.isEmpty()) {
      delete(folder);
      return;
    }
    left.stream().filter(file -> file.toString().endsWith(TABLE)).forEach(files::add);
    found(
        new StagedContent(
            Long.parseLong(seal.get().group(1)),
            Long.parseLong(seal.get().group(2)),
            HexFormat.fromHexDigitsToLong(seal.get().group(3))));
  }

  static List<Path> list(Path folder) {
    if (!Files.isDirectory(folder)) return List.of();
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException failed) {
      throw new StoreFailedException("cannot list " + folder, failed);
    }
  }

  List<Path> files() {
    return List.copyOf(files);
  }

  @Override
  protected boolean begin() {
    hasPlace = places.tryAcquire();
    return hasPlace;
  }

  @Override
  protected void put(byte[] key, byte[] record) {
    try {
      if (writer == null) beginFile();
      writer.put(key, record);
      fileBytes += key.length + record.length;
      if (++fileRecords == FILE_RECORDS || fileBytes >= FILE_BYTES) endFile();
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot write to " + folder, failed);
    } catch (IOException failed) {
      throw new StoreFailedException("cannot write to " + folder, failed);
    }
  }

  private void beginFile() throws IOException, RocksDBException {
    Path file = folder.resolve(String.format(Locale.ROOT, "%08d%s", files.size(), TABLE));
    Files.createDirectories(folder);
    // An old file may be a second name of a live one, which must not be overwritten.
    Files.deleteIfExists(file);
    files.add(file);
    fileBytes = 0;
    fileRecords = 0;
    try (EnvOptions plain = new EnvOptions()) {
      writer = new SstFileWriter(plain, options);
    }
    writer.open(file.toString());
  }

  /** RocksDB syncs the file. */
  private void endFile() throws RocksDBException {
    try (SstFileWriter full = writer) {
      writer = null;
      full.finish();
    }
  }

  @Override
  protected boolean checkMore(long count) {
    try {
      if (writer != null) endFile();
      for (int left = CHECKED_FILES; left > 0 && checkedFiles < files.size(); left--) {
        checkedRecords += check(files.get(checkedFiles));
        checkedFiles++;
      }
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot check " + folder, failed);
    }
    if (checkedFiles < files.size()) return false;
    long found = checkedRecords;
    checkedFiles = 0;
    checkedRecords = 0;
    if (found == count) return true;
    throw StoreFailedException.forDamage(
        folder + " has " + found + " records instead of " + count, null);
  }

  /** Returns the number of records in a file, after it has read every block. */
  private long check(Path file) throws RocksDBException {
    try (SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
      return reader.getTableProperties().getNumEntries();
    }
  }

  @Override
  protected void writeSeal(StagedContent content) {
    String name =
        String.format(
            Locale.ROOT, "sealed-%d-%d-%016x", content.load(), content.records(), content.hash());
    try {
      Files.write(folder.resolve(name), new byte[0]);
      for (Path each : List.of(folder, folder.getParent(), folder.getParent().getParent()))
        DurableFiles.syncFolder(each);
    } catch (IOException failed) {
      throw new StoreFailedException("cannot seal " + folder, failed);
    }
    close();
  }

  @Override
  protected void delete() {
    close();
    files.clear();
    checkedFiles = 0;
    checkedRecords = 0;
    delete(folder);
  }

  /** A file that stays does no harm, since no entry adopts its load again. */
  static void delete(Path folder) {
    try {
      for (Path file : list(folder)) Files.deleteIfExists(file);
      Files.deleteIfExists(folder);
    } catch (IOException | StoreFailedException failed) {
      LOG.warn("staged files stay in {} until the next start: {}", folder, failed.toString());
    }
  }

  /** Lets go of the writer. The files stay. */
  void close() {
    if (writer != null) writer.close();
    writer = null;
    if (hasPlace) places.release();
    hasPlace = false;
  }
}
