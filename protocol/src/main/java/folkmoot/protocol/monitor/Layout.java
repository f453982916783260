package folkmoot.protocol.monitor;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says which nodes are members and where the copies are, by the catalog of the observer.
 *
 * @param revision of the members; 0 until they first change
 * @param states of the members by node id; empty while the observer belongs to no cluster
 * @param groups by id, {@code system} included
 * @param copies the number of groups that each node keeps
 * @param moves all that are under way or still to be made
 */
public record Layout(
    long revision,
    SortedMap<String, NodeView.State> states,
    DiskAssignments disks,
    SortedMap<String, Keyspace.Group> groups,
    SortedMap<String, Integer> copies,
    List<PlannedMove> moves) {
  /** The layout at a node that belongs to no cluster. */
  public static final Layout NONE = of(new TreeSet<>(), Catalog.EMPTY, List.of());

  public Layout {
    states = Collections.unmodifiableSortedMap(new TreeMap<>(states));
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
    copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
    moves = List.copyOf(moves);
  }

  public static Layout of(SortedSet<Voter> founders, Catalog catalog, List<PlannedMove> moves) {
    SortedMap<String, NodeView.State> states = new TreeMap<>();
    catalog
        .topology()
        .ifPresentOrElse(
            topology -> topology.nodes().forEach((id, node) -> states.put(id, state(node))),
            () -> founders.forEach(founder -> states.put(founder.nodeId(), NodeView.State.MEMBER)));
    SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
    catalog.groups().forEach(group -> groups.put(group.id(), group));
    if (!founders.isEmpty())
      groups.putIfAbsent(Keyspace.SYSTEM, new Keyspace.Group(Keyspace.SYSTEM, founders));
    SortedMap<String, Integer> copies = new TreeMap<>();
    for (Keyspace.Group group : groups.values())
      group.nodes().forEach(node -> copies.merge(node, 1, Integer::sum));
    return new Layout(
        catalog.topology().map(Topology::revision).orElse(0L),
        states,
        catalog.disks(),
        groups,
        copies,
        moves);
  }

  private static NodeView.State state(NodeEntry node) {
    return switch (node.state()) {
      case MEMBER -> NodeView.State.MEMBER;
      case LEAVING -> NodeView.State.LEAVING;
      case LOST -> NodeView.State.LOST;
    };
  }

  /**
   * Returns the state of a node. One that was never heard may be a member whose id is not known.
   */
  public NodeView.State stateOf(String nodeId, boolean wasHeard) {
    return states.getOrDefault(
        nodeId, wasHeard && !states.isEmpty() ? NodeView.State.JOINING : NodeView.State.MEMBER);
  }

  /**
   * Tells whether the copy at a node should vote and be up to date. Of an unknown group, all
   * should.
   */
  boolean isSteady(String group, String nodeId) {
    return !groups.containsKey(group) || steadyNodes(groups.get(group)).contains(nodeId);
  }

  /** Returns the nodes whose copies of a group are neither being filled nor leaving. */
  public static SortedSet<String> steadyNodes(Keyspace.Group group) {
    SortedSet<String> nodes = new TreeSet<>();
    for (Voter copy : group.settled()) if (group.members().contains(copy)) nodes.add(copy.nodeId());
    return nodes;
  }

  /** Returns the groups whose moves cannot end. */
  List<String> lostGroups() {
    return moves.stream().filter(PlannedMove::isLost).map(PlannedMove::group).toList();
  }

  /** Tells whether a move that can end is under way. */
  public boolean isMoving() {
    return moves.stream().anyMatch(move -> move.isStarted() && !move.isLost());
  }
}
