package folkmoot.node.crdt;

import folkmoot.crdt.Codec;
import folkmoot.crdt.MalformedValueException;
import folkmoot.crdt.ReplicaId;
import folkmoot.crdt.ValueReader;
import folkmoot.crdt.ValueWriter;
import folkmoot.node.health.DiskCalls;
import folkmoot.node.journal.PrivateFolders;
import folkmoot.node.store.rocks.SyncedRocks;
import folkmoot.node.store.rocks.TableFiles;
import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/**
 * The entries of Distributed Data on the disk of a node, in a RocksDB of their own. The name under
 * which this node writes is in it: whoever loses the entries has lost the name, and writes under
 * another.
 */
public final class CrdtDisk implements AutoCloseable {
  /** What is too short for the key of a row is about the disk. */
  private static final byte[] OWNER = {0};

  /** Less than whatever a node id has in it: names are ordered by node id first. */
  private static final char SEPARATOR = ' ';

  /**
   * The next key, {2}, is taken: earlier versions mark with it a disk on which they write under the
   * replica ids of the node's lost disks, too. The mark stays for a node that goes back to such a
   * version. That is safe: nobody else writes under these ids, and this disk has all their updates.
   */
  private static final byte[] DISKS = {1};

  private static final byte[] FENCES = {3};

  /**
   * This byte stands before the replica id once a value is in the compact form. Older releases then
   * say that the data are of another version. Without it they would call them damaged.
   */
  private static final int HAS_COMPACT = 0;

  private final Path folder;
  private final SyncedRocks database;

  /** Actors that must not wait for the disk read it, so it needs no lock. */
  private final SortedSet<String> names = new ConcurrentSkipListSet<>();

  private ReplicaId replica;
  private boolean hasCompact;
  private volatile DiskAssignments disks = DiskAssignments.NONE;
  private volatile SortedMap<String, Fence> fences = new TreeMap<>();
  private volatile String trouble = "";
  private volatile BooleanSupplier hasRoom = () -> true;

  private CrdtDisk(Path folder) throws RocksDBException {
    this.folder = folder;
    this.database = new SyncedRocks(folder);
  }

  /**
   * Opens it, or begins one.
   *
   * @param owner whose it is
   * @param incarnation number of this start
   * @throws IOException if it cannot be opened, or is another's; the message names the folder
   */
  public static CrdtDisk open(Path folder, Voter owner, long incarnation) throws IOException {
    Path absolute = folder.toAbsolutePath();
    try {
      PrivateFolders.create(absolute);
      CrdtDisk disk = new CrdtDisk(absolute);
      disk.openReplica(replica(owner, incarnation));
      disk.openDisks();
      disk.openFences();
      return disk;
    } catch (RocksDBException failed) {
      throw new IOException(
          String.format(
              Locale.ROOT, "cannot open the CRDT data in %s: %s", absolute, failed.getMessage()),
          failed);
    }
  }

  /**
   * Under which name a node writes, by its disk and by the start in which what is there was begun.
   */
  public static ReplicaId replica(Voter owner, long begun) {
    return new ReplicaId(owner.nodeId() + SEPARATOR + owner.diskId(), begun);
  }

  private void openReplica(ReplicaId now) throws RocksDBException, IOException {
    byte[] known = database.get(OWNER);
    if (known == null) {
      write(OWNER, new ValueWriter().replica(now).bytes());
      replica = now;
      return;
    }
    replica = read(known);
    if (replica.diskId().equals(now.diskId())) return;
    close();
    throw new IOException(
        String.format(
            Locale.ROOT,
            "the CRDT data in %s are of '%s', and this disk is '%s'",
            folder,
            replica.diskId(),
            now.diskId()));
  }

  private ReplicaId read(byte[] known) throws IOException {
    try {
      ValueReader from = new ValueReader(known);
      hasCompact = known.length > 0 && known[0] == HAS_COMPACT;
      if (hasCompact) from.number();
      return from.replica();
    } catch (MalformedValueException other) {
      throw otherVersion(other);
    }
  }

  private IOException otherVersion(MalformedValueException why) {
    close();
    return new IOException(
        String.format(
            Locale.ROOT,
            "the CRDT data in %s are of another version, which this one cannot read",
            folder),
        why);
  }

  private void openDisks() throws RocksDBException, IOException {
    byte[] known = database.get(DISKS);
    if (known == null) return;
    TreeMap<String, String> byNode = new TreeMap<>();
    try {
      ValueReader from = new ValueReader(known);
      long decisions = from.number();
      while (from.hasMore()) byNode.put(from.text(), from.text());
      disks = new DiskAssignments(decisions, byNode);
    } catch (MalformedValueException other) {
      throw otherVersion(other);
    }
  }

  private void openFences() throws RocksDBException, IOException {
    byte[] known = database.get(FENCES);
    if (known == null) return;
    try {
      ValueReader from = new ValueReader(known);
      while (from.hasMore()) fences.put(from.text(), new Fence(from.number(), from.number() == 1));
    } catch (MalformedValueException other) {
      throw otherVersion(other);
    }
  }

  /** Returns the durable fence of a group, without waiting for a write. */
  Fence fence(String group) {
    return fences.getOrDefault(group, Fence.NONE);
  }

  /** Writes a fence, unless a later one is there; durable when this returns. */
  synchronized void raise(String group, Fence fence) throws RocksDBException {
    if (fence.revision() <= fence(group).revision()) return;
    SortedMap<String, Fence> next = new TreeMap<>(fences);
    next.put(group, fence);
    ValueWriter bytes = new ValueWriter();
    next.forEach(
        (id, each) -> bytes.text(id).number(each.revision()).number(each.isLeaving() ? 1 : 0));
    write(FENCES, bytes.bytes());
    fences = next;
  }

  /** Under which name this node writes what is here. */
  public ReplicaId replica() {
    return replica;
  }

  /** On which disks nodes are, as far as it is noted here. */
  public DiskAssignments disks() {
    return disks;
  }

  /** Notes on which disks nodes are; durable when this returns. */
  synchronized void note(DiskAssignments decided) throws RocksDBException {
    ValueWriter bytes = new ValueWriter().number(decided.decisions());
    decided.byNode().forEach((node, disk) -> bytes.text(node).text(disk));
    write(DISKS, bytes.bytes());
    disks = decided;
  }

  /** Makes all further writes known to the node. */
  public void watch(DiskCalls calls) {
    database.watch(calls, DiskCall.CRDT_WRITE);
  }

  public TableFiles tables() {
    return database::liveTables;
  }

  Path folder() {
    return folder;
  }

  /**
   * Reads all rows; those of an entry come one after the other, in the order of their bytes.
   *
   * @throws RocksDBException if some of it is damaged or cannot be read
   */
  synchronized void forEach(Consumer<Row> each) throws RocksDBException {
    database.forEach(row -> {
      if (row.key().length > OWNER.length) each.accept(new Row(row.key(), row.value()));
    });
  }

  /** From now on, values are refused before the disk is full, unless entries are deleted, too. */
  public void guard(BooleanSupplier room) {
    hasRoom = room;
  }

  /**
   * Writes all of it, or nothing; durable when this returns.
   *
   * @param emptied entries of which all rows go, before these are written
   */
  synchronized void write(SortedSet<String> emptied, List<Row> rows) throws RocksDBException {
    boolean marks = !hasCompact && rows.stream().anyMatch(CrdtDisk::isCompact);
    List<Row> all = new ArrayList<>(rows);
    if (marks)
      all.add(new Row(OWNER, new ValueWriter().number(HAS_COMPACT).replica(replica).bytes()));
    try {
      if (emptied.isEmpty()
          && !hasRoom.getAsBoolean()
          && rows.stream().anyMatch(row -> row.key().length > OWNER.length))
        throw new RocksDBException("the disk is full up to its reserve");
      database.write(
          emptied.stream()
              .map(entry -> new SyncedRocks.Range(Row.beginning(entry), Row.end(entry)))
              .toList(),
          all.stream().map(row -> new SyncedRocks.Row(row.key(), row.value())).toList());
      hasCompact |= marks;
      trouble = "";
    } catch (RocksDBException refused) {
      trouble = "the disk of this node does not take values that merge: " + refused.getMessage();
      throw refused;
    }
  }

  private static boolean isCompact(Row row) {
    return row.key().length > OWNER.length && !row.isHead() && Codec.isCompactForm(row.value());
  }

  private void write(byte[] key, byte[] value) throws RocksDBException {
    write(new TreeSet<>(), List.of(new Row(key, value)));
  }

  /** Why the latest write was refused; empty if it was not. May be asked from any thread. */
  public String trouble() {
    return trouble;
  }

  /**
   * Says of an entry that was read or written whether it is one that is in use.
   *
   * @param inUse false if it was deleted
   */
  void is(String entry, boolean inUse) {
    if (inUse) names.add(entry);
    else names.remove(entry);
  }

  /** The names of entries in use of which this is true. */
  public SortedSet<String> names(Predicate<String> chosen) {
    SortedSet<String> some = new TreeSet<>();
    for (String name : names) if (chosen.test(name)) some.add(name);
    return some;
  }

  /** Returns at most so many of the chosen names in use that come after this one. */
  List<String> namesAfter(String after, Predicate<String> chosen, int most) {
    List<String> some = new ArrayList<>();
    for (String name : names.tailSet(after + '\0')) {
      if (some.size() == most) break;
      if (chosen.test(name)) some.add(name);
    }
    return some;
  }

  @Override
  public synchronized void close() {
    database.close();
  }
}
