package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeKey;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Moves the groups of a catalog towards their places, a few at a time. Moves that replace a lost
 * disk have slots of their own, with the same limits, so that they wait for no other move.
 *
 * @param moves how many groups move at a time
 * @param movesPerNode in how many of these moves one node takes part
 */
public record PlacementRule(EngineTypes types, CatalogRule rule, int moves, int movesPerNode) {

  /** Returns all moves that are under way or still to be made. It places each keyspace anew. */
  public static List<PlannedMove> pending(Catalog catalog, EngineTypes types) {
    if (catalog.topology().isEmpty()) return List.of();
    SortedSet<Voter> existing =
        catalog.topology().get().disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
    List<PlannedMove> pending = new ArrayList<>();
    for (Target target : Target.all(catalog, types)) {
      if (target.isReached()) continue;
      Keyspace.Group group = target.group();
      pending.add(
          new PlannedMove(
              group.id(),
              Target.nodeIds(target.toAdd()),
              Target.nodeIds(target.minus(group.copies(), target.disks())),
              group.move().isPresent(),
              !canEnd(target, existing)));
    }
    return pending;
  }

  /** Returns the disks on which each partition of a keyspace belongs with these settings. */
  public static List<SortedSet<Voter>> place(
      Keyspace keyspace,
      EngineType type,
      KeyspaceSettings settings,
      SortedSet<NodeLocation> sites) {
    if (keyspace.isEven()) return EvenPlacement.of(keyspace, settings, sites);
    // Keyspaces that earlier releases have placed must not move.
    return new Ancestry(keyspace).wasSplit()
        ? KeyspaceRule.placeEvenly(keyspace.name(), settings, sites)
        : type.place(keyspace.name(), settings, sites);
  }

  /** Returns the groups that have lost too many copies to move. */
  public static List<Keyspace.Group> lost(Catalog catalog, EngineTypes types) {
    SortedSet<Voter> existing =
        catalog.topology().orElseThrow().disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
    return Target.all(catalog, types).stream()
        .filter(target -> isLost(target, existing))
        .map(Target::group)
        .toList();
  }

  /**
   * Returns the groups of a keyspace that must move, and lack a live majority before or afterwards.
   *
   * @param heard the disks that answer
   */
  public SortedSet<String> withoutMajority(
      Catalog catalog, String keyspace, SortedSet<Voter> heard) {
    SortedSet<String> groups = new TreeSet<>();
    for (Target target : Target.all(catalog, types))
      if (Keyspace.nameOf(target.group().id()).equals(keyspace)
          && !target.isReached()
          && !(target.canMove(target.group().settled(), heard)
              && target.canMove(target.disks(), heard))) groups.add(target.group().id());
    return groups;
  }

  static boolean canEnd(Target target, SortedSet<Voter> existing) {
    return target.hasEnoughDisks() && !isLost(target, existing);
  }

  /** A group with a leader needs a quorum of its copies to move. Others move with what is left. */
  private static boolean isLost(Target target, SortedSet<Voter> existing) {
    SortedSet<Voter> settled = target.group().settled();
    return target.type().hasLeaders()
        ? !target.canMove(settled, existing)
        : target.countOn(settled, existing) == 0;
  }

  /**
   * Returns the catalog with all moves that can begin now, and without the leaving nodes that keep
   * nothing any more. No move goes to a node that could not serve the copy.
   *
   * @param heard the disks that answer. They decide when a group moves, but never where to.
   * @param lacks tells whether a node, by its id, lacks the engine of a strategy
   * @param lacksRoom tells whether a node, by its id, has no room for the copy of a group
   */
  public Catalog next(
      Catalog catalog,
      SortedSet<Voter> heard,
      BiPredicate<String, String> lacks,
      BiPredicate<String, String> lacksRoom) {
    return next(catalog, heard, lacks, lacksRoom, Set.of());
  }

  /**
   * Does the same beside moves that take no slot.
   *
   * @param silentGroups have no leader, although enough of their disks answer
   */
  public Catalog next(
      Catalog catalog,
      SortedSet<Voter> heard,
      BiPredicate<String, String> lacks,
      BiPredicate<String, String> lacksRoom,
      Set<String> silentGroups) {
    if (catalog.topology().isEmpty()) return catalog;
    Topology topology = catalog.topology().get();
    SortedSet<Voter> staying = topology.disksIn(NodeEntry.State.MEMBER);
    SortedSet<String> lost = Target.nodeIds(topology.disksIn(NodeEntry.State.LOST));
    List<Target> targets = new ArrayList<>(Target.all(catalog, types));
    targets.removeIf(Target::isReached);
    targets.sort(Comparator.comparingInt(target -> rank(target, staying)));
    Function<Target, MoveSlots> slotsOf = freeSlots(topology);
    for (Target target : targets)
      if (isWorking(target, withLost(target.group(), lost), heard)
          && !awaitsRoom(target, target.group(), lacksRoom)
          && !silentGroups.contains(target.group().id()))
        slotsOf.apply(target).take(busyNodes(target, target.group(), heard));
    Catalog next = catalog;
    for (Target target : targets) {
      Keyspace.Group group = target.group();
      boolean isEverywhere = target.type().mobility() == Mobility.EVERY_DISK;
      boolean isMoving = group.move().isPresent();
      if (isEverywhere || !isMoving || needsRedirect(target, staying, lacksRoom)) {
        Keyspace.Group moving = group.movingTo(wanted(target, staying));
        MoveSlots slots = slotsOf.apply(target);
        SortedSet<String> busy = busyNodes(target, moving, heard);
        boolean begins =
            target.hasEnoughDisks()
                && !moving.members().equals(group.members())
                && hasKeys(target, moving, catalog)
                && target.minus(moving.members(), group.copies()).stream()
                    .noneMatch(copy -> lacks.test(copy.nodeId(), target.type().strategy()))
                && (isEverywhere
                    || isMoving
                    || (areNewCopiesHeard(target, moving, heard)
                        && !awaitsRoom(target, moving, lacksRoom)
                        && slots.admit(busy, rank(target, staying))));
        if (begins) group = moving;
        if (begins && !isMoving && isWorking(target, withLost(group, lost), heard))
          slots.take(busy);
      }
      group = withLost(group, lost);
      if (!group.equals(target.group())) next = next.with(group);
    }
    SortedSet<String> moving = new TreeSet<>();
    targets.forEach(target -> moving.add(Keyspace.nameOf(target.group().id())));
    return withoutEmptyNodes(withSettings(next, moving));
  }

  /** Returns the slots in which the move of each group counts. */
  private Function<Target, MoveSlots> freeSlots(Topology topology) {
    SortedSet<Voter> existing = topology.disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
    MoveSlots ordinary = new MoveSlots(moves, movesPerNode);
    MoveSlots ofRepairs =
        rule.repairsHaveOwnSlots() ? new MoveSlots(moves, movesPerNode) : ordinary;
    return target -> target.hasLostCopy(existing) ? ofRepairs : ordinary;
  }

  /** {@code system} is first. Groups that lose a copy follow, those with the fewest left first. */
  private static int rank(Target target, SortedSet<Voter> staying) {
    if (target.isSystem()) return -1;
    int left = target.countOn(target.group().settled(), staying);
    return left < target.group().settled().size() ? left : Integer.MAX_VALUE;
  }

  /** Any copy that answers may send the data. A lost node does nothing, and so limits nothing. */
  private static SortedSet<String> busyNodes(
      Target target, Keyspace.Group group, SortedSet<Voter> heard) {
    return Target.nodeIds(
        group.copies().stream().filter(copy -> target.find(copy, heard).isPresent()).toList());
  }

  /** A move that waits for a node causes no work, and must not hold up the others. */
  private static boolean isWorking(Target target, Keyspace.Group group, SortedSet<Voter> heard) {
    if (group.move().isEmpty() || target.type().mobility() == Mobility.EVERY_DISK) return false;
    // Without a leader, a leaving copy may have writes that no other has.
    boolean awaitsLeaving =
        !target.type().hasLeaders()
            && !group
                .move()
                .get()
                .lost()
                .containsAll(Target.nodeIds(target.minus(group.move().get().leaving(), heard)));
    return !awaitsLeaving
        && areNewCopiesHeard(target, group, heard)
        && target.canMove(group.settled(), heard)
        && target.canMove(group.members(), heard);
  }

  /** The catalog is small, and a node keeps a copy of it in any case. */
  private static boolean awaitsRoom(
      Target target, Keyspace.Group group, BiPredicate<String, String> lacksRoom) {
    return !target.isSystem()
        && target.minus(group.members(), group.settled()).stream()
            .anyMatch(copy -> lacksRoom.test(copy.nodeId(), group.id()));
  }

  private static boolean areNewCopiesHeard(
      Target target, Keyspace.Group group, SortedSet<Voter> heard) {
    return target.minus(target.minus(group.members(), group.settled()), heard).isEmpty();
  }

  private static boolean hasKeys(Target target, Keyspace.Group group, Catalog catalog) {
    if (!target.type().needsKeys()) return true;
    for (Voter copy : target.minus(group.members(), target.group().copies())) {
      NodeKey key = catalog.keys().get(copy.nodeId());
      if (key == null || !key.diskId().equals(copy.disk().diskId())) return false;
    }
    return true;
  }

  /** A move may never end if it waits for a removed node, or for room for an unwanted copy. */
  private static boolean needsRedirect(
      Target target, SortedSet<Voter> staying, BiPredicate<String, String> lacksRoom) {
    Keyspace.Group group = target.group();
    Collection<Voter> awaited =
        target.type().mobility() == Mobility.BY_NODE
            ? target.minus(group.members(), group.settled())
            : group.members();
    SortedSet<String> wanted = Target.nodeIds(target.disks());
    boolean waitsInVain =
        !target.minus(awaited, staying).isEmpty()
            || awaitsRoom(target, group, lacksRoom.and((node, id) -> !wanted.contains(node)));
    return waitsInVain && target.type().canRedirect(group);
  }

  /** Returns the members after the next move. */
  private SortedSet<Voter> wanted(Target target, SortedSet<Voter> staying) {
    SortedSet<Voter> wanted = new TreeSet<>();
    if (target.type().mobility() != Mobility.BY_NODE) {
      target.disks().forEach(disk -> wanted.add(replicaOn(disk, target)));
      return wanted;
    }
    wanted.addAll(target.group().settled());
    target.toAdd().stream().findFirst().ifPresent(disk -> wanted.add(replicaOn(disk, target)));
    target.toRemove().stream()
        .min(Comparator.comparing(copy -> target.find(copy, staying).isPresent()))
        .ifPresent(wanted::remove);
    return wanted;
  }

  /** A copy that has not been deleted keeps its replica id. */
  private Voter replicaOn(Voter disk, Target target) {
    Keyspace.Group group = target.group();
    if (group.isAt(disk.nodeId()))
      return target.find(disk, group.copies()).orElse(group.replicaOn(disk));
    boolean isNeverDeleted = target.isSystem() || target.type().mobility() == Mobility.EVERY_DISK;
    return isNeverDeleted ? disk : rule.newReplica(disk, group.revision() + 1);
  }

  private static Keyspace.Group withLost(Keyspace.Group group, SortedSet<String> lost) {
    SortedSet<String> lostHere = group.nodes();
    lostHere.retainAll(lost);
    return group.move().filter(move -> !move.lost().containsAll(lostHere)).isPresent()
        ? group.withLost(lostHere)
        : group;
  }

  /** Records the replicas that follow the nodes, and the levels that have waited for the moves. */
  private Catalog withSettings(Catalog catalog, SortedSet<String> moving) {
    SortedSet<NodeLocation> sites = catalog.topology().orElseThrow().sites();
    Catalog next = catalog;
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      Optional<EngineType> type = types.of(keyspace);
      if (type.isEmpty()) continue;
      int replicas =
          Target.sizing(keyspace, type.get()) == Keyspace.Sizing.EVERY_NODE
              ? keyspace.groups().get(0).settled().size()
              : Target.replicas(keyspace, type.get(), sites);
      Optional<KeyspaceSettings> later =
          keyspace.next().filter(levels -> moving.contains(keyspace.name()));
      KeyspaceSettings now =
          later.isPresent() ? keyspace.settings() : keyspace.next().orElse(keyspace.settings());
      Keyspace changed =
          keyspace.with(
              now.withReplicas(replicas),
              keyspace.sizing(),
              later.map(levels -> levels.withReplicas(replicas)));
      if (!changed.equals(keyspace)) next = next.with(changed);
    }
    return next;
  }

  private static Catalog withoutEmptyNodes(Catalog catalog) {
    Catalog next = catalog;
    for (Voter node :
        catalog.topology().orElseThrow().disksIn(NodeEntry.State.LEAVING, NodeEntry.State.LOST)) {
      String nodeId = node.nodeId();
      if (catalog.groups().stream().anyMatch(group -> group.isAt(nodeId))) continue;
      next =
          next.with(next.topology().orElseThrow().without(nodeId))
              .onDisk(new Voter(nodeId, DiskAssignments.REMOVED));
    }
    return next;
  }
}
