package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordLayout;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.load.LoadRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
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

/**
 * Writes records as table files, which RocksDB takes over without a memtable. The keys of users get
 * a file of their own, so a load in the order of the keys overlaps no older file and needs no
 * compaction.
 *
 * <p>The records wait in the heap until they fill a file. So only one store of a node collects them
 * at a time.
 */
final class SortedFiles {
  /** A store collects at most so many bytes. */
  static final int MOST_BYTES = 10 << 20;

  /** For fewer bytes the syncs cost more than a memtable does. */
  static final int LEAST_BYTES = 256 << 10;

  /** A node writes so many loads beside their logs at a time. */
  private static final int MOST_LOADS = 4;

  private static final String STAGED = "staged";
  private static final byte[] AFTER_USER_KEYS = RecordLayout.firstAfterUserKeys();

  private final RocksDB database;
  private final Options options;
  private final Path folder;
  private final Semaphore loads = new Semaphore(MOST_LOADS);
  private final AtomicBoolean isInUse = new AtomicBoolean();

  /**
   * @param options those of the column families
   */
  SortedFiles(RocksDB database, Options options, Path folder) {
    this.database = database;
    this.options = options;
    this.folder = folder;
  }

  /** Returns true if the caller may collect records, until it calls {@link #release}. */
  boolean tryAcquire() {
    return isInUse.compareAndSet(false, true);
  }

  void release() {
    isInUse.set(false);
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
   * Adds all records durably, or none. An empty value is a deletion. RocksDB first flushes a
   * memtable that has one of the keys, and each memtable has the applied index. So the disk has
   * whole batches at any time.
   *
   * @param complete returns the whole record for a key and its value, one at a time
   * @param staged further files, which overlap none of the records; they stay if this fails
   */
  synchronized void ingest(
      ColumnFamilyHandle family,
      SortedMap<byte[], Optional<byte[]>> records,
      BinaryOperator<byte[]> complete,
      List<Path> staged)
      throws RocksDBException {
    List<SortedMap<byte[], Optional<byte[]>>> parts =
        List.of(
            records.headMap(RecordLayout.FIRST_USER_KEY),
            records.subMap(RecordLayout.FIRST_USER_KEY, AFTER_USER_KEYS),
            records.tailMap(AFTER_USER_KEYS));
    List<Path> files = new ArrayList<>();
    try (IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)) {
      for (SortedMap<byte[], Optional<byte[]>> part : parts) {
        if (part.isEmpty()) continue;
        Path file = folder.resolve("load-" + files.size() + ".tmp");
        // After a crash it may be a second name of a live file, which must not be overwritten.
        delete(file);
        files.add(file);
        write(part, complete, file);
      }
      List<String> all =
          Stream.concat(files.stream(), staged.stream()).map(Path::toString).toList();
      database.ingestExternalFile(family, all, moving);
    } finally {
      files.forEach(SortedFiles::delete);
    }
  }

  private void write(
      SortedMap<byte[], Optional<byte[]>> records, BinaryOperator<byte[]> complete, Path file)
      throws RocksDBException {
    try (EnvOptions plain = new EnvOptions();
        SstFileWriter writer = new SstFileWriter(plain, options)) {
      writer.open(file.toString());
      for (Map.Entry<byte[], Optional<byte[]>> record : records.entrySet()) {
        if (record.getValue().isPresent())
          writer.put(record.getKey(), complete.apply(record.getKey(), record.getValue().get()));
        else writer.delete(record.getKey());
      }
      writer.finish();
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
