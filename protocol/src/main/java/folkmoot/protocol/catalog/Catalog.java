package folkmoot.protocol.catalog;

import folkmoot.protocol.Format;
import folkmoot.protocol.Internal;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.SplitFailure;
import folkmoot.protocol.split.Splits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * All keyspaces, as one value that is replaced as a whole, under the condition that nobody else has
 * replaced it meanwhile.
 *
 * @param created how many keyspaces were ever created: the number of the latest
 * @param seal the key of the cluster's session tokens, in hexadecimal: drawn once, for ever
 * @param disks on which disks nodes are, where that was said
 * @param level the highest {@linkplain folkmoot.protocol.Release level} that a keyspace has needed:
 *     all nodes have reached it
 * @param keys the public keys of nodes by node id; only of clusters in which a keyspace has needed
 *     them
 * @param keyspaces by name
 * @param topology the nodes; empty until the first change of membership
 * @param formerNames the names that keyspaces may have had before
 */
@Internal
public record Catalog(
    long created,
    Optional<String> seal,
    DiskAssignments disks,
    int level,
    SortedMap<String, NodeKey> keys,
    SortedMap<String, Keyspace> keyspaces,
    Optional<Topology> topology,
    FormerNames formerNames) {
  /** The key of the catalog in the group {@code system}. */
  public static final String KEY = "catalog";

  /** Before anything was created. */
  public static final Catalog EMPTY =
      new Catalog(
          0,
          Optional.empty(),
          DiskAssignments.NONE,
          Format.OLDEST.level(),
          new TreeMap<>(),
          new TreeMap<>());

  /** Most groups over all keyspaces: the catalog is one value. */
  public static final int MAX_GROUPS = 2048;

  public Catalog {
    keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    keyspaces = Collections.unmodifiableSortedMap(new TreeMap<>(keyspaces));
  }

  /** Creates a catalog from which nothing was dropped. */
  public Catalog(
      long created,
      Optional<String> seal,
      DiskAssignments disks,
      int level,
      SortedMap<String, NodeKey> keys,
      SortedMap<String, Keyspace> keyspaces,
      Optional<Topology> topology) {
    this(created, seal, disks, level, keys, keyspaces, topology, FormerNames.NONE);
  }

  /** Creates the catalog of a cluster whose nodes are its founders. */
  public Catalog(
      long created,
      Optional<String> seal,
      DiskAssignments disks,
      int level,
      SortedMap<String, NodeKey> keys,
      SortedMap<String, Keyspace> keyspaces) {
    this(created, seal, disks, level, keys, keyspaces, Optional.empty());
  }

  /** With these nodes. */
  public Catalog with(Topology next) {
    return new Catalog(
        created, seal, disks, level, keys, keyspaces, Optional.of(next), formerNames);
  }

  /** With another revision of a group, which may be {@code system}. */
  public Catalog with(Keyspace.Group changed) {
    if (changed.id().equals(Keyspace.SYSTEM)) {
      Topology now = topology.orElseThrow();
      return with(new Topology(now.revision(), now.nodes(), changed));
    }
    return with(keyspaces.get(Keyspace.nameOf(changed.id())).with(changed));
  }

  /** With another version of one of its keyspaces. */
  public Catalog with(Keyspace changed) {
    SortedMap<String, Keyspace> next = new TreeMap<>(keyspaces);
    next.put(changed.name(), changed);
    return new Catalog(created, seal, disks, level, keys, next, topology, formerNames);
  }

  /** With this seal, unless it has one. */
  public Catalog sealed(String drawn) {
    return new Catalog(
        created,
        seal.or(() -> Optional.of(drawn)),
        disks,
        level,
        keys,
        keyspaces,
        topology,
        formerNames);
  }

  /** With the word that this node is on this disk, and all others that it had are gone. */
  public Catalog onDisk(Voter node) {
    return withDisks(disks.with(node));
  }

  public Catalog withDisks(DiskAssignments next) {
    return new Catalog(created, seal, next, level, keys, keyspaces, topology, formerNames);
  }

  /** Returns this with a format of at least this level. */
  public Catalog atLevel(int needed) {
    return new Catalog(
        created, seal, disks, Math.max(level, needed), keys, keyspaces, topology, formerNames);
  }

  /**
   * With the public key of a node on this disk. The first key of a disk stays for good. The key of
   * another disk replaces it only if it was decided that the node is on that disk; a disk that is
   * gone gets none. A replaced key stays under {@code node/disk}, because proofs bear its
   * signatures.
   *
   * @param publicKey in hexadecimal
   */
  public Catalog withKey(Voter node, String publicKey) {
    NodeKey known = keys.get(node.nodeId());
    boolean isNew =
        known == null
            ? disks.objectionTo(node).isEmpty()
            : !known.diskId().equals(node.diskId()) && disks.say(node);
    if (!isNew) return this;
    SortedMap<String, NodeKey> next = new TreeMap<>(keys);
    if (known != null) next.put(node.nodeId() + "/" + known.diskId(), known);
    next.put(node.nodeId(), new NodeKey(node.diskId(), publicKey));
    return new Catalog(created, seal, disks, level, next, keyspaces, topology, formerNames);
  }

  public Optional<Keyspace> find(String name) {
    return Optional.ofNullable(keyspaces.get(name));
  }

  /** The group of this id, unless its keyspace was dropped. */
  public Optional<Keyspace.Group> group(String id) {
    int dot = id.indexOf('.');
    if (dot < 0) return Optional.empty();
    return find(id.substring(0, dot)).flatMap(keyspace -> keyspace.group(id));
  }

  /** As {@link #group}, and finds {@code system} once there is a topology. */
  public Optional<Keyspace.Group> anyGroup(String id) {
    return id.equals(Keyspace.SYSTEM) ? topology.map(Topology::system) : group(id);
  }

  /** Returns all groups; {@code system} is the first once there is a topology. */
  public List<Keyspace.Group> groups() {
    List<Keyspace.Group> groups = new ArrayList<>();
    topology.ifPresent(nodes -> groups.add(nodes.system()));
    keyspaces.values().forEach(keyspace -> groups.addAll(keyspace.groups()));
    return groups;
  }

  /**
   * True if this group was of a keyspace that has been dropped or split since: nothing of it is
   * ever needed again. Not of one that is yet to be created, as far as this catalog knows.
   */
  public boolean isDropped(String group) {
    String[] parts = group.split("\\.");
    boolean isOfKeyspace = parts.length == 3 && parts[1].matches("[0-9]{1,18}");
    return isOfKeyspace
        && Long.parseLong(parts[1]) <= created
        && group(group).isEmpty()
        && (runningSplit(group) == 0 || runningSplit(group) != Long.parseLong(parts[1]));
  }

  /** Returns the number of the running split of a group's keyspace, or 0. */
  public long runningSplit(String group) {
    return find(Keyspace.nameOf(group))
        .map(keyspace -> keyspace.splits().runningNumber())
        .orElse(0L);
  }

  /**
   * Returns the first present group that descends from a group, or nothing if that was not split.
   */
  public Optional<String> heirOf(String group) {
    return find(Keyspace.nameOf(group)).flatMap(keyspace -> new Ancestry(keyspace).heirOf(group));
  }

  /** Begins a split, under the next keyspace number. */
  public Catalog splitting(Keyspace keyspace, int partitions) {
    return new Catalog(created + 1, seal, disks, level, keys, keyspaces, topology, formerNames)
        .with(
            keyspace.with(
                keyspace.splits().with(new Splits.Running(created + 1, partitions, false))));
  }

  /** Returns how many more groups the cluster may have. */
  public int freeGroups() {
    return MAX_GROUPS - keyspaces.values().stream().mapToInt(Keyspace::plannedPartitions).sum();
  }

  /** What is wrong with one keyspace more of these settings, if anything is. */
  public Optional<InvalidSetting> check(KeyspaceSettings settings) {
    int left = freeGroups();
    return settings.partitions() <= left
        ? Optional.empty()
        : Optional.of(
            new InvalidSetting(
                "partitions",
                String.format(
                    Locale.ROOT,
                    "is at most %s: a cluster has at most %s groups",
                    left,
                    MAX_GROUPS)));
  }

  /**
   * With one keyspace more, whose name is not taken.
   *
   * @param placement for each partition the disks that keep it
   */
  public Catalog with(String name, KeyspaceSettings settings, List<SortedSet<Voter>> placement) {
    Invariants.check(!keyspaces.containsKey(name), "keyspace %s is new", name);
    SortedMap<String, Keyspace> next = new TreeMap<>(keyspaces);
    next.put(name, Keyspace.of(name, created + 1, settings, placement));
    return new Catalog(created + 1, seal, disks, level, keys, next, topology, formerNames);
  }

  /** Without a keyspace. */
  public Catalog without(String name) {
    SortedMap<String, Keyspace> next = new TreeMap<>(keyspaces);
    next.remove(name);
    return new Catalog(created, seal, disks, level, keys, next, topology, formerNames.with(name));
  }

  /** Returns this after later catalogs were lost: their numbers and names count as used. */
  public Catalog afterLoss(long leap) {
    // A lost catalog may have cancelled a split, whose children are then gone.
    SortedMap<String, Keyspace> next = new TreeMap<>(keyspaces);
    next.replaceAll(
        (name, keyspace) -> keyspace.with(keyspace.splits().cancelled(SplitFailure.MEMBERS)));
    return new Catalog(created + leap, seal, disks, level, keys, next, topology, FormerNames.ALL);
  }
}
