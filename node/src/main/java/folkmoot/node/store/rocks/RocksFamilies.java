package folkmoot.node.store.rocks;

import folkmoot.node.store.StateStores;
import folkmoot.protocol.Invariants;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/**
 * Which column family is whose. The state of a group is in the family {@code group/name}, or, once
 * a snapshot has taken its place, in {@code group/name#number}: the database's default family says
 * in which, and writing that down is what installs a snapshot. Any other family of the group is a
 * snapshot on its way, or what one has replaced. No name of a group has a {@code #} in it. Any
 * thread may call it, but only one at a time for each group.
 */
final class RocksFamilies {
  private static final String GROUP_PREFIX = "group/";
  private static final String NUMBER = "#";

  private final RocksDB database;
  private final WriteOptions writing;
  private final FlushOptions waiting;
  private final RocksFamily names;
  private final FamilyTable families;

  /**
   * @param handles of all families of the database
   * @param writing without a log; closed after this
   * @param waiting for a flush; closed after this
   */
  RocksFamilies(
      RocksDB database,
      ColumnFamilyOptions options,
      WriteOptions writing,
      FlushOptions waiting,
      List<ColumnFamilyHandle> handles)
      throws RocksDBException {
    this.database = database;
    this.writing = writing;
    this.waiting = waiting;
    this.families = new FamilyTable(database, options, handles);
    this.names =
        families
            .find(new String(RocksDB.DEFAULT_COLUMN_FAMILY, StandardCharsets.UTF_8))
            .orElseThrow();
  }

  /** Fails if it is no longer known which family has the state of a group. */
  void requireIntactNames() throws RocksDBException {
    try (RocksIterator records = database.newIterator(names.handle())) {
      records.seekToFirst();
      while (records.isValid()) records.next();
      records.status();
    }
  }

  /** Begins to create a family for each of these groups that has none. */
  void prepare(Collection<String> groups) {
    families.create(
        groups.stream().filter(group -> of(group).isEmpty()).map(GROUP_PREFIX::concat).toList());
  }

  /** See {@link StateStores#isReady}. */
  boolean isReady(String group, Runnable otherwise) throws RocksDBException {
    return families.isReady(currentName(group), otherwise);
  }

  /** Where the state of a group is; made if there is none. */
  RocksFamily current(String group) throws RocksDBException {
    return families.await(currentName(group));
  }

  /** Returns the family with the state of a group, without creating it. */
  Optional<RocksFamily> find(String group) throws RocksDBException {
    return families.find(currentName(group));
  }

  /** The family into which a snapshot was taken in, whole or not; none if there was none. */
  Optional<RocksFamily> staged(String group) throws RocksDBException {
    return families.find(nextName(group));
  }

  /** A new family for a snapshot of a group. */
  RocksFamily stage(String group) throws RocksDBException {
    families.drop(others(group));
    return families.await(nextName(group));
  }

  /**
   * Returns a new family for the staged state of each of these groups. One call creates them, and
   * those with which the groups open.
   */
  List<RocksFamily> stageAll(List<String> groups) throws RocksDBException {
    List<String> wanted = new ArrayList<>();
    for (String group : groups) {
      families.drop(others(group));
      wanted.addAll(List.of(currentName(group), nextName(group)));
    }
    families.create(wanted);
    List<RocksFamily> staged = new ArrayList<>();
    for (String group : groups) staged.add(families.await(nextName(group)));
    return staged;
  }

  /** From now on, durably, the state of the group is in this family. */
  void install(String group, RocksFamily staged) throws RocksDBException {
    String former = currentName(group);
    database.put(names.handle(), writing, utf8(group), utf8(staged.name()));
    try {
      database.flush(waiting, names.handle());
    } catch (RocksDBException failed) {
      // It can be tried again; until then nobody is to see what the disk does not have.
      database.put(names.handle(), writing, utf8(group), utf8(former));
      throw failed;
    }
    families.drop(others(group));
  }

  /**
   * Drops all families of a group but the one where its state is. It waits if one is a snapshot,
   * which must not come back after a crash.
   */
  void dropOthers(String group) throws RocksDBException {
    boolean hasSnapshot = staged(group).isPresent();
    families.drop(others(group));
    if (hasSnapshot) families.awaitChanges();
  }

  List<RocksFamily> all() {
    return families.all();
  }

  /** The groups of which there is a family. */
  SortedSet<String> groups() {
    SortedSet<String> groups = new TreeSet<>();
    for (String name : families.names(GROUP_PREFIX)) groups.add(groupOf(name));
    return groups;
  }

  static String groupOf(String family) {
    int number = family.indexOf(NUMBER);
    return family.substring(GROUP_PREFIX.length(), number < 0 ? family.length() : number);
  }

  static boolean isOfGroup(RocksFamily family) {
    return family.name().startsWith(GROUP_PREFIX);
  }

  /**
   * Drops all families of these groups, without waiting. What says where a state was is left:
   * nobody asks for a group of its name again.
   */
  void forget(Collection<String> groups) {
    families.drop(groups.stream().flatMap(group -> of(group).stream()).toList());
  }

  private SortedSet<String> others(String group) throws RocksDBException {
    SortedSet<String> others = of(group);
    others.remove(currentName(group));
    return others;
  }

  private SortedSet<String> of(String group) {
    String base = GROUP_PREFIX + group;
    SortedSet<String> found = families.names(base);
    found.removeIf(name -> !name.equals(base) && !name.startsWith(base + NUMBER));
    return found;
  }

  private String currentName(String group) throws RocksDBException {
    Invariants.check(!group.contains(NUMBER), "the group %s has no # in its name", group);
    try {
      byte[] name = database.get(names.handle(), utf8(group));
      return name == null ? GROUP_PREFIX + group : new String(name, StandardCharsets.UTF_8);
    } catch (RocksDBException unreadable) {
      // The name is needed only while a group has several families.
      SortedSet<String> existing = of(group);
      if (existing.size() != 1) throw unreadable;
      return existing.first();
    }
  }

  private String nextName(String group) throws RocksDBException {
    String base = GROUP_PREFIX + group;
    String current = currentName(group);
    long number = current.equals(base) ? 0 : Long.parseLong(current.substring(base.length() + 1));
    return base + NUMBER + (number + 1);
  }

  void close() {
    families.close();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
