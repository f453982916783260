package folkmoot.protocol.catalog;

import folkmoot.protocol.GroupIds;
import folkmoot.protocol.Internal;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitFailure;
import folkmoot.protocol.split.Splits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A keyspace that was created, as every node has it.
 *
 * @param number that of no other keyspace, before or after
 * @param groups one a partition
 * @param sizing how its number of replicas follows the nodes
 * @param next its settings once the present moves have ended; they differ only in their levels
 * @param pins by the types of entities
 * @param isEven false if its copies lie on the hash ring, or where a plug-in puts them
 */
public record Keyspace(
    String name,
    long number,
    KeyspaceSettings settings,
    List<Group> groups,
    Sizing sizing,
    Optional<KeyspaceSettings> next,
    @Internal Splits splits,
    @Internal SortedMap<String, VersionPin> pins,
    @Internal boolean isEven) {
  /** Says how the number of replicas follows the nodes that may keep the keyspace. */
  public enum Sizing {
    FIXED,
    /** It rises when nodes are added, up to three. */
    GROWING,
    EVERY_NODE;

    public static final int GROWN = 3;

    /** Returns that of a keyspace whose catalog entry names none. */
    public static Sizing usualOf(String name) {
      return name.equals(DEFAULT) || name.equals(SERVICES) ? EVERY_NODE : FIXED;
    }

    public int replicas(int present, int nodes) {
      return switch (this) {
        case FIXED -> present;
        case GROWING -> Math.max(present, Math.min(GROWN, nodes));
        case EVERY_NODE -> nodes;
      };
    }
  }

  /** The Raft group in whose data the catalog is. */
  public static final String SYSTEM = "system";

  /** The keyspace of the store's original contract. */
  public static final String DEFAULT = "default";

  /** The keyspace of locks, streams and sagas. Users can neither create nor drop it. */
  public static final String SERVICES = "_services";

  @Internal
  public Keyspace {
    groups = List.copyOf(groups);
    pins = Collections.unmodifiableSortedMap(new TreeMap<>(pins));
    Invariants.check(
        groups.size() == settings.partitions(),
        "%s has %s partitions, and %s groups",
        name,
        settings.partitions(),
        groups.size());
  }

  /** Creates one that was never split. */
  public Keyspace(
      String name,
      long number,
      KeyspaceSettings settings,
      List<Group> groups,
      Sizing sizing,
      Optional<KeyspaceSettings> next) {
    this(name, number, settings, groups, sizing, next, Splits.NONE, new TreeMap<>(), false);
  }

  /** Creates one that was never altered. */
  public Keyspace(String name, long number, KeyspaceSettings settings, List<Group> groups) {
    this(name, number, settings, groups, Sizing.usualOf(name), Optional.empty());
  }

  public Keyspace with(KeyspaceSettings now, Sizing other, Optional<KeyspaceSettings> later) {
    return new Keyspace(name, number, now, groups, other, later, splits, pins, isEven);
  }

  @Internal
  public Keyspace with(Splits changed) {
    return new Keyspace(name, number, settings, groups, sizing, next, changed, pins, isEven);
  }

  @Internal
  public Keyspace withPins(SortedMap<String, VersionPin> changed) {
    return new Keyspace(name, number, settings, groups, sizing, next, splits, changed, isEven);
  }

  @Internal
  public Keyspace withEven(boolean even) {
    return new Keyspace(name, number, settings, groups, sizing, next, splits, pins, even);
  }

  /** Returns how many partitions it has, or will have after its running split. */
  @Internal
  public int plannedPartitions() {
    return splits.running().map(Splits.Running::partitions).orElse(groups.size());
  }

  /**
   * A group keeps one partition. Its copies are named by their {@linkplain Voter#since replica
   * ids}.
   *
   * <p>The catalog says only where the copies should be. The engine moves them, and reports when it
   * is done.
   *
   * @param id never that of another group, before or after
   * @param founders the copies at its creation; in a Raft group the voters of its empty log
   * @param revision 0 at its creation; rises with each change of this record
   * @param members the copies that it should have
   * @param move the change to these members, until the engine has finished it
   * @param versionBase the base of its versions at its creation; its log may raise it
   * @param parentSeal its log begins after this entry, if a split has created it
   */
  public record Group(
      String id,
      SortedSet<Voter> founders,
      long revision,
      SortedSet<Voter> members,
      Optional<Move> move,
      long versionBase,
      @Internal Seal parentSeal) {

    @Internal
    public Group {
      founders = Collections.unmodifiableSortedSet(new TreeSet<>(founders));
      members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    }

    /** Creates a group without a parent. */
    public Group(
        String id,
        SortedSet<Voter> founders,
        long revision,
        SortedSet<Voter> members,
        Optional<Move> move,
        long versionBase) {
      this(id, founders, revision, members, move, versionBase, Seal.NONE);
    }

    /** Creates a group whose versions are its indices. */
    public Group(
        String id,
        SortedSet<Voter> founders,
        long revision,
        SortedSet<Voter> members,
        Optional<Move> move) {
      this(id, founders, revision, members, move, 0);
    }

    /** Creates a group that has never changed. */
    public Group(String id, SortedSet<Voter> founders) {
      this(id, founders, 0, founders, Optional.empty());
    }

    Group after(Seal seal) {
      return new Group(id, founders, revision, members, move, versionBase, seal);
    }

    /** Returns the members as of the last finished move. */
    public SortedSet<Voter> settled() {
      return move.map(Move::from).orElse(members);
    }

    /** Returns the nodes of the {@link #settled} members. */
    public List<String> settledNodes() {
      return settled().stream().map(Voter::nodeId).toList();
    }

    /** Returns the nodes of the members. */
    @Internal
    public List<String> memberNodes() {
      return members.stream().map(Voter::nodeId).toList();
    }

    /** Returns all copies that must run: the members, and those that are leaving. */
    public SortedSet<Voter> copies() {
      if (move.isEmpty()) return members;
      SortedSet<Voter> all = new TreeSet<>(members);
      all.addAll(move.get().leaving());
      return all;
    }

    /** Returns the nodes of all {@link #copies}. */
    public SortedSet<String> nodes() {
      SortedSet<String> nodes = new TreeSet<>();
      copies().forEach(copy -> nodes.add(copy.nodeId()));
      return nodes;
    }

    /** True if this node keeps a copy, or has kept one on a disk that is gone. */
    public boolean isAt(String nodeId) {
      return copies().stream().anyMatch(voter -> voter.nodeId().equals(nodeId));
    }

    /**
     * Returns the replica id of the copy on this disk. A new disk inherits the revision of the lost
     * one, so it keeps what it has fetched before it was made a member.
     */
    public Voter replicaOn(Voter disk) {
      for (Voter copy : copies())
        if (copy.nodeId().equals(disk.nodeId())) return disk.since(copy.addedIn());
      return disk;
    }

    /** Returns the name under which this disk stores its copy: {@code id} or {@code id@7}. */
    public String storageOn(Voter disk) {
      return storageOf(id, replicaOn(disk));
    }

    /** Tells whether the copy of this storage name was added in this revision or before. */
    public boolean knows(String storage) {
      return storage.equals(id) || Long.parseLong(storage.substring(id.length() + 1)) <= revision;
    }

    /** Begins a move to these members, or redirects the present one. */
    public Group movingTo(SortedSet<Voter> wanted) {
      SortedSet<Voter> leaving = new TreeSet<>(copies());
      leaving.removeAll(wanted);
      Move next = new Move(settled(), leaving, move.map(Move::lost).orElseGet(TreeSet::new), 0);
      return new Group(
          id, founders, revision + 1, wanted, Optional.of(next), versionBase, parentSeal);
    }

    /** Declares that the present move must not wait for these nodes. */
    public Group withLost(SortedSet<String> nodeIds) {
      return new Group(
          id,
          founders,
          revision + 1,
          members,
          move.map(now -> new Move(now.from(), now.leaving(), nodeIds, now.step())),
          versionBase,
          parentSeal);
    }

    /** Begins the next step of the present move. */
    public Group nextStep() {
      return new Group(
          id,
          founders,
          revision + 1,
          members,
          move.map(now -> new Move(now.from(), now.leaving(), now.lost(), now.step() + 1)),
          versionBase,
          parentSeal);
    }

    /** Ends the present move. The copies that were leaving are closed and deleted. */
    public Group moved() {
      return new Group(
          id, founders, revision + 1, members, Optional.empty(), versionBase, parentSeal);
    }
  }

  /** Returns this new keyspace with a base of versions. */
  public Keyspace startingAt(long versionBase) {
    return new Keyspace(
        name,
        number,
        settings,
        groups.stream()
            .map(group ->
                new Group(
                    group.id(),
                    group.founders(),
                    0,
                    group.founders(),
                    Optional.empty(),
                    versionBase))
            .toList(),
        sizing,
        next);
  }

  /** Returns this keyspace with another revision of one of its groups. That cancels a split. */
  public Keyspace with(Group changed) {
    return new Keyspace(
        name,
        number,
        settings,
        groups.stream().map(group -> group.id().equals(changed.id()) ? changed : group).toList(),
        sizing,
        next,
        splits.cancelled(SplitFailure.MEMBERS),
        pins,
        isEven);
  }

  /**
   * One whose partitions are kept so.
   *
   * @param placement for each partition the disks that keep it
   */
  public static Keyspace of(
      String name, long number, KeyspaceSettings settings, List<SortedSet<Voter>> placement) {
    List<Group> groups = new ArrayList<>();
    for (SortedSet<Voter> members : placement) {
      groups.add(new Group(name + "." + number + "." + groups.size(), members));
    }
    return new Keyspace(name, number, settings, groups);
  }

  /** Returns the name of the keyspace of a group. */
  public static String nameOf(String group) {
    int dot = group.indexOf('.');
    return dot < 0 ? group : group.substring(0, dot);
  }

  /** Returns the keyspace number in the id of a group, or 0 if it has none. */
  @Internal
  public static long numberOf(String group) {
    return GroupIds.numberOf(group);
  }

  /** Returns the name under which a copy of a group is stored. */
  public static String storageOf(String group, Voter replica) {
    return replica.addedIn() == 0 ? group : group + "@" + replica.addedIn();
  }

  /** Returns the id of the group whose copy has this {@linkplain Group#storageOn storage name}. */
  public static String groupOfStorage(String storage) {
    int suffix = storage.indexOf('@');
    return suffix < 0 ? storage : storage.substring(0, suffix);
  }

  /** Returns the name of the latest copy of a group among some storage names. */
  @Internal
  public static Optional<String> latestStorage(String group, Stream<String> storages) {
    return storages
        .filter(storage -> groupOfStorage(storage).equals(group))
        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
  }

  /** The group that keeps this key. */
  public Group groupOf(String key) {
    return groups.get(partitionOf(key));
  }

  /** Returns the number of the partition that keeps a key. */
  @Internal
  public int partitionOf(String key) {
    return groups.size() == 1 ? 0 : Partitioning.of(settings).partitionOf(key, groups.size());
  }

  /** Returns this keyspace as if it had only one of its partitions, so that all keys go there. */
  public Keyspace only(int partition) {
    if (groups.size() == 1) return this;
    KeyspaceSettings one =
        new KeyspaceSettings(
            settings.strategy(),
            settings.replicas(),
            1,
            settings.members(),
            settings.concern(),
            settings.options());
    return new Keyspace(name, number, one, List.of(groups.get(partition)), sizing, next);
  }

  /** Returns the groups that may keep keys with this prefix. */
  public List<Group> groupsWith(String prefix) {
    return Partitioning.of(settings).tagOf(prefix).isPresent() ? List.of(groupOf(prefix)) : groups;
  }

  /** The group of this id, if it is one of this keyspace. */
  public Optional<Group> group(String id) {
    // The id ends with its partition, except in the view of only one.
    int partition = GroupIds.partitionOf(id);
    if (partition < groups.size() && groups.get(partition).id().equals(id))
      return Optional.of(groups.get(partition));
    for (Group group : groups) if (group.id().equals(id)) return Optional.of(group);
    return Optional.empty();
  }
}
