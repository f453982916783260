package folkmoot.node.store.rocks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The column families of a database, by name. Any thread may call it.
 *
 * <p>After each call that creates or drops families, RocksDB writes the options of all families to
 * a file and parses it again. So one thread makes these calls, without the lock, and each call does
 * all that was asked for since the last one.
 */
final class FamilyTable {
  private static final Logger LOG = LoggerFactory.getLogger(FamilyTable.class);
  private static final Duration DROP_AGAIN = Duration.ofSeconds(5);

  private final RocksDB database;
  private final ColumnFamilyOptions options;
  private final BackgroundThread thread = new BackgroundThread("folkmoot-families");
  private final SortedMap<String, RocksFamily> families = new TreeMap<>();

  /** These run when the attempt to create each family is over. */
  private final SortedMap<String, List<Runnable>> toCreate = new TreeMap<>();

  private Optional<RocksDBException> lastFailure = Optional.empty();
  private final List<RocksFamily> toDrop = new ArrayList<>();

  FamilyTable(RocksDB database, ColumnFamilyOptions options, List<ColumnFamilyHandle> handles)
      throws RocksDBException {
    this.database = database;
    this.options = options;
    for (ColumnFamilyHandle handle : handles) {
      String name = new String(handle.getName(), UTF_8);
      families.put(name, new RocksFamily(name, handle));
    }
  }

  synchronized Optional<RocksFamily> find(String name) {
    return Optional.ofNullable(families.get(name));
  }

  synchronized List<RocksFamily> all() {
    return List.copyOf(families.values());
  }

  /** Returns the names with this prefix, also of families that are about to be created. */
  synchronized SortedSet<String> names(String prefix) {
    String end = prefix + Character.MAX_VALUE;
    SortedSet<String> names = new TreeSet<>(families.subMap(prefix, end).keySet());
    names.addAll(toCreate.subMap(prefix, end).keySet());
    return names;
  }

  /** Begins to create those that do not exist, in one call. */
  synchronized void create(Collection<String> names) {
    names.forEach(this::request);
  }

  private void request(String name) {
    if (families.containsKey(name) || toCreate.containsKey(name)) return;
    toCreate.put(name, new ArrayList<>());
    thread.run(this::work);
  }

  /**
   * Returns true if the family exists. Else it is created, and {@code otherwise} runs after that,
   * even if it has failed.
   */
  synchronized boolean isReady(String name, Runnable otherwise) {
    if (families.containsKey(name)) return true;
    request(name);
    toCreate.get(name).add(otherwise);
    return false;
  }

  /** Returns the family, and waits for its creation if it does not exist. */
  RocksFamily await(String name) throws RocksDBException {
    Semaphore tried = new Semaphore(0);
    if (!isReady(name, tried::release)) tried.acquireUninterruptibly();
    synchronized (this) {
      return find(name)
          .orElseThrow(() -> lastFailure.orElseGet(() -> new RocksDBException(name + " is gone")));
    }
  }

  /** The families are unknown from now on, and leave the disk soon. */
  synchronized void drop(Collection<String> names) {
    for (String name : names) {
      Optional.ofNullable(families.remove(name)).ifPresent(toDrop::add);
      wake(name);
    }
    if (!names.isEmpty()) thread.run(this::work);
  }

  /** Waits until all that was asked for so far has been tried. */
  void awaitChanges() {
    thread.awaitTasks();
  }

  /** Drops come first, because a new family may have the name of a dropped one. */
  private void work() {
    List<RocksFamily> dropped;
    List<String> created;
    synchronized (this) {
      dropped = List.copyOf(toDrop);
      toDrop.clear();
      created = List.copyOf(toCreate.keySet());
    }
    if (!dropped.isEmpty()) dropNow(dropped);
    if (!created.isEmpty()) createNow(created);
  }

  private void createNow(List<String> names) {
    try {
      List<byte[]> encoded = names.stream().map(name -> name.getBytes(UTF_8)).toList();
      List<ColumnFamilyHandle> handles = database.createColumnFamilies(options, encoded);
      for (int i = 0; i < names.size(); i++) add(new RocksFamily(names.get(i), handles.get(i)));
    } catch (RocksDBException failed) {
      fail(names, failed);
    }
  }

  private synchronized void add(RocksFamily created) {
    // If it was dropped meanwhile, that has scheduled the next round.
    if (toCreate.containsKey(created.name())) families.put(created.name(), created);
    else toDrop.add(created);
    wake(created.name());
  }

  private synchronized void fail(List<String> names, RocksDBException cause) {
    lastFailure = Optional.of(cause);
    names.forEach(this::wake);
  }

  private void wake(String name) {
    List<Runnable> waiting = toCreate.remove(name);
    if (waiting != null) waiting.forEach(Runnable::run);
  }

  private void dropNow(List<RocksFamily> dropped) {
    List<RocksFamily> left = List.of();
    try {
      database.dropColumnFamilies(dropped.stream().map(RocksFamily::handle).toList());
    } catch (RocksDBException failed) {
      // On a full disk the families are mostly dropped, and only the file of options is missing.
      left = stillListed(dropped);
      if (!left.isEmpty()) dropAgain(left, failed);
    }
    for (RocksFamily family : dropped) if (!left.contains(family)) family.retire();
  }

  private List<RocksFamily> stillListed(List<RocksFamily> dropped) {
    SortedSet<String> listed = new TreeSet<>();
    try (Options none = new Options()) {
      for (byte[] name : RocksDB.listColumnFamilies(none, database.getName()))
        listed.add(new String(name, UTF_8));
    } catch (RocksDBException unreadable) {
      return dropped;
    }
    return dropped.stream().filter(family -> listed.contains(family.name())).toList();
  }

  private synchronized void dropAgain(List<RocksFamily> left, RocksDBException cause) {
    LOG.warn("{} dropped states are still on the disk: {}", left.size(), cause.getMessage());
    toDrop.addAll(left);
    thread.runAfter(DROP_AGAIN, this::work);
  }

  /** Finishes what was asked for, and closes all families. */
  void close() {
    thread.close();
    synchronized (this) {
      families.values().forEach(RocksFamily::close);
      toDrop.forEach(RocksFamily::close);
    }
  }
}
