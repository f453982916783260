package folkmoot.node.store.rocks;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Lets any thread check the table and blob files of a RocksDB, without its caches and while it
 * serves.
 */
@FunctionalInterface
public interface TableFiles {
  /** Returns the files that the database uses now; none if it is closed. */
  List<Path> live();

  /**
   * Checks all blocks of a table file. A file that a compaction has removed meanwhile has no
   * damage.
   */
  default Optional<String> damage(Path file) {

    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
      return Optional.empty();
    } catch (RocksDBException failed) {
      return RocksFailure.of("", failed).isForDamage() && live().contains(file)
          ? Optional.of(failed.getMessage())
          : Optional.empty();
    }
  }

  /** The caller keeps the database open meanwhile. */
  static List<Path> of(RocksDB database) {
    try {
      return database.getLiveFiles(false).files.stream()
          .filter(name -> name.endsWith(".sst") || name.endsWith(".blob"))
          .map(name -> Path.of(database.getName(), name))
          .toList();
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot list the files of " + database.getName(), failed);
    }
  }
}
