package folkmoot.node.store.rocks;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Checks the files of all states, and notes damage for the state that has the file. One thread uses
 * it.
 */
final class StateFiles implements TableFiles {
  /** The property {@code rocksdb.sstables} has a line for each table file and each blob file. */
  private static final Pattern FILE_NUMBER =
      Pattern.compile("(?m)^(?: |blob_file_number: )(\\d+)[: ]");

  private record Owner(RocksFamily family, int id) {}

  private final RocksStores stores;
  private final RocksDB database;
  private final RocksFamilies families;
  private final Map<Long, Owner> owners = new TreeMap<>();

  StateFiles(RocksStores stores, RocksDB database, RocksFamilies families) {
    this.stores = stores;
    this.database = database;
    this.families = families;
  }

  @Override
  public List<Path> live() {
    return stores.whileOpen(this::list).orElse(List.of());
  }

  private List<Path> list() {
    List<Path> files = TableFiles.of(database);
    owners.clear();
    for (RocksFamily family : families.all()) {
      if (!family.tryUse()) continue;
      try {
        Owner owner = new Owner(family, family.handle().getID());
        FILE_NUMBER
            .matcher(database.getProperty(family.handle(), "rocksdb.sstables"))
            .results()
            .forEach(number -> owners.put(Long.parseLong(number.group(1)), owner));
      } catch (RocksDBException failed) {
        throw RocksFailure.of("cannot list the files of " + family.name(), failed);
      } finally {
        family.leave();
      }
    }
    return files;
  }

  @Override
  public Optional<String> damage(Path file) {
    String name = file.getFileName().toString();
    Owner owner = owners.get(Long.parseLong(name.substring(0, name.indexOf('.'))));
    if (owner == null) return Optional.empty();
    Optional<String> found =
        name.endsWith(".blob")
            ? BlobChecksums.damage(file, owner.id()).filter(any -> live().contains(file))
            : TableFiles.super.damage(file);
    return found.flatMap(damage -> stores.whileOpen(() -> note(owner.family(), damage)));
  }

  private String note(RocksFamily family, String damage) {
    stores.damage().add(family, damage);
    return damage;
  }
}
