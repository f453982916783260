package folkmoot.node.store.rocks;

import folkmoot.node.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.LoggerFactory;

/**
 * Knows in which states of a node damage was found since its start. Any thread may call it.
 *
 * <p>RocksDB refuses to open if one table file has a damaged index, and refuses the writes of all
 * column families once a compaction has met damage. So a mark in its folder makes the next start
 * <em>tolerant</em>: every read still verifies its checksums, but fails alone.
 */
public final class DamagedStates {
  private static final String MARK = "damage-found";

  private final Path folder;
  private final boolean isTolerant;
  private final boolean hadDamage;
  private final long flushBytes;
  private final RocksDB database;
  private final SortedMap<String, String> found = new ConcurrentSkipListMap<>();

  DamagedStates(Path folder, RocksDB database, long flushBytes) {
    this.flushBytes = flushBytes;
    this.folder = folder;
    this.isTolerant = isMarked(folder);
    this.hadDamage = isTolerant || new StateDirectory(folder).isRebuilding();
    this.database = database;
  }

  static boolean isMarked(Path folder) {
    return Files.exists(folder.resolve(MARK));
  }

  static void mark(Path folder) throws IOException {
    Files.write(folder.resolve(MARK), new byte[0]);
  }

  static void unmark(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(MARK));
  }

  boolean isTolerant() {
    return isTolerant;
  }

  /** Returns true if there was damage before this start, so that all files must be checked. */
  public boolean hadDamage() {
    return hadDamage;
  }

  /**
   * A tolerant RocksDB does not report a failed flush, so a caller that waits for one would hang.
   */
  void requireRoomToWait() {
    if (isTolerant && folder.toFile().getUsableSpace() < flushBytes)
      throw StoreFailedException.forWantOfRoom("the disk has no room for a flush", null);
  }

  /** Returns the first damage of each state, by its storage name. */
  public SortedMap<String, String> all() {
    return Collections.unmodifiableSortedMap(found);
  }

  /** Notes damage in a family, unless it is dropped, and stops its compactions. */
  void add(RocksFamily family, String damage) {
    if (family.isDamaged() || !RocksFamilies.isOfGroup(family) || !family.tryUse()) return;
    family.markDamaged();
    found.putIfAbsent(RocksFamilies.groupOf(family.name()), damage);
    try {
      mark(folder);
      database.setOptions(
          family.handle(),
          MutableColumnFamilyOptions.builder().setDisableAutoCompactions(true).build());
    } catch (IOException | RocksDBException failed) {
      LoggerFactory.getLogger(DamagedStates.class)
          .warn("compactions may meet the damage in {}: {}", family.name(), failed.getMessage());
    } finally {
      family.leave();
    }
  }

  /** The state was dropped, or replaced by a snapshot. */
  void remove(String storage) {
    found.remove(storage);
  }

  /** Ends the tolerance at the next start, unless a state is damaged. */
  public void allFilesChecked() throws IOException {
    if (found.isEmpty()) unmark(folder);
  }
}
