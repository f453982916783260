package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides when the cluster may exchange a silent disk for a volunteer, and when a new disk is
 * ready. A repair is permanent, so in doubt it waits. All catalogs must have a topology.
 *
 * <p>The rules guard against these dangers:
 *
 * <ul>
 *   <li><b>A minority acts, or a leader that was paused:</b> The leader must hear a majority of the
 *       members. It counts silence in its own ticks, since it began to lead. It writes only while
 *       the nodes and the groups of that disk are as it has checked them.
 *   <li><b>The new disk hides the silence of the old one:</b> Silence is counted by disk. The
 *       volunteer must have answered for 30 s.
 *   <li><b>A needed disk is given up:</b> The leader must hear a majority of each group of that
 *       disk. The group must also answer a majority read, since the catalog counts copies that are
 *       still empty. No group may lose a copy.
 *   <li><b>Repairs overlap, or two dead nodes block each other:</b> A repair waits for the moves of
 *       an earlier one, for a limited time, and for no other moves.
 *   <li><b>A PBFT member forgets its votes:</b> Only a spare replaces it, which begins a new epoch.
 *   <li><b>A rolling update stops the next node too early:</b> A new disk is ready only when it
 *       counts in all its groups.
 * </ul>
 */
public interface DiskRepairRule {
  DiskRepairRule STRICT = new DiskRepairRule() {};

  /** Returns the silence that counts. Before a node led, it may have been cut off itself. */
  default Duration silence(Duration sinceHeard, Duration sinceLeading) {
    return Collections.min(List.of(sinceHeard, sinceLeading));
  }

  /** Tells whether a Hello ends the silence of a disk. That of its node's next disk does not. */
  default boolean endsSilence(Voter speaker, Voter disk) {
    return speaker.equals(disk);
  }

  /** Returns for how long a volunteer must have answered without a gap. */
  default Duration probation(Duration wait) {
    return Collections.min(List.of(wait, RepairOffer.SHORTEST_WAIT));
  }

  /** The catalog has at most five voters, so its majority may be a minority of the members. */
  default boolean hearsMajority(SortedSet<Voter> members, Set<Voter> heard) {
    return Configuration.of(members).isQuorum(heard::contains);
  }

  /**
   * Returns the groups whose moves a repair waits for: those that replace an earlier lost disk,
   * whether they have begun or not. Groups that are lost for good are not among them.
   */
  default SortedSet<String> awaitedMoves(Catalog catalog, EngineTypes types) {
    SortedSet<Voter> existing =
        catalog.topology().orElseThrow().disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
    return groups(
        catalog,
        types,
        target -> target.hasLostCopy(existing) && PlacementRule.canEnd(target, existing));
  }

  /**
   * Tells whether a repair that is due still waits for the {@link #awaitedMoves}. One of them may
   * need the silent disk, and only the log of its group knows that. The wait merely spaces out
   * permanent steps, so it ends when the repair has waited for its own time once more.
   */
  default boolean waitsForMoves(Duration overdue, Duration waitingTime) {
    return overdue.compareTo(waitingTime) < 0;
  }

  /**
   * Returns the groups of a node of which too few other copies answer the leader. They may still
   * serve with the help of that node, if only the leader does not hear it.
   */
  default SortedSet<String> withoutMajority(
      Catalog catalog, String nodeId, EngineTypes types, SortedSet<Voter> heard) {
    return groups(
        catalog,
        types,
        target -> target.group().isAt(nodeId) && !target.canMove(target.group().settled(), heard));
  }

  /**
   * Tells whether a group must answer a majority read before one of its disks is given up. The
   * catalog also counts copies that are damaged or still empty.
   */
  default boolean mustAnswer(Keyspace.Group group, String nodeId) {
    return group.isAt(nodeId);
  }

  /** Returns the groups for which a repair would leave fewer disks. */
  default SortedSet<String> losingCopies(Catalog before, Catalog after, EngineTypes types) {
    SortedMap<String, Integer> copies = new TreeMap<>();
    for (Target target : Target.all(before, types))
      copies.put(target.group().id(), target.disks().size());
    return groups(after, types, target -> target.disks().size() < copies.get(target.group().id()));
  }

  /**
   * Tells whether only another node can take over a copy. A PBFT member on a new disk has forgotten
   * its votes, whereas another member begins a new epoch.
   */
  default boolean needsSpare(EngineType type, KeyspaceSettings settings) {
    return type.maxFaultyNodes(settings) > 0;
  }

  /**
   * Tells whether the majority reads of a repair still hold for the catalog that is about to be
   * replaced. Other groups may have changed, since their moves could else starve the repair. These
   * catalogs need no topology.
   */
  default boolean isStillValid(Catalog checked, Catalog present, String nodeId) {
    return checked.topology().map(Topology::nodes).equals(present.topology().map(Topology::nodes))
        && checked.disks().equals(present.disks())
        && groupsAt(checked, nodeId).equals(groupsAt(present, nodeId));
  }

  private static List<Keyspace.Group> groupsAt(Catalog catalog, String nodeId) {
    return catalog.groups().stream().filter(group -> group.isAt(nodeId)).toList();
  }

  /**
   * Tells whether a move keeps a disk that has not founded the cluster from being ready. After a
   * restart only its own part of a repair does: otherwise a restart during any change of the nodes
   * would take a disk out of service that has long had its data.
   *
   * @param isNew is true if the disk has become a member since its node started
   * @param hasFormerDisk is true if the group still counts a lost disk of this node. That copy may
   *     move to another node
   * @param lostNodes those whose place it may have taken as a spare
   */
  default boolean delaysReadiness(
      PlannedMove move,
      String nodeId,
      boolean isNew,
      boolean hasFormerDisk,
      Set<String> lostNodes) {
    if (move.isLost()) return false;
    if (hasFormerDisk) return true;
    boolean replacesLostNode = !Collections.disjoint(move.remove(), lostNodes);
    return move.add().contains(nodeId) ? isNew || replacesLostNode : isNew && replacesLostNode;
  }

  private static SortedSet<String> groups(
      Catalog catalog, EngineTypes types, Predicate<Target> wanted) {
    SortedSet<String> groups = new TreeSet<>();
    for (Target target : Target.all(catalog, types))
      if (wanted.test(target)) groups.add(target.group().id());
    return groups;
  }
}
