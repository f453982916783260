package folkmoot.protocol.catalog;

import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes of a cluster whose membership has changed at least once. Until then its nodes are its
 * founders.
 *
 * @param revision rises with each change of the nodes
 * @param nodes by node id
 * @param system the voters of the group {@code system}. Every node keeps a copy of that group for
 *     as long as its disk lives, so these replica ids have no revision.
 */
public record Topology(long revision, SortedMap<String, NodeEntry> nodes, Keyspace.Group system) {

  public Topology {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /** Returns the nodes that stay: they get new copies. */
  public SortedSet<NodeLocation> sites() {
    SortedSet<NodeLocation> sites = new TreeSet<>();
    for (NodeEntry node : nodes.values())
      if (node.state() == NodeEntry.State.MEMBER) sites.add(node.location());
    return sites;
  }

  /** Adds a node, or replaces its entry. */
  public Topology with(NodeEntry node) {
    SortedMap<String, NodeEntry> next = new TreeMap<>(nodes);
    return node.equals(next.put(node.disk().nodeId(), node))
        ? this
        : new Topology(revision + 1, next, system);
  }

  public Topology without(String nodeId) {
    SortedMap<String, NodeEntry> next = new TreeMap<>(nodes);
    next.remove(nodeId);
    return new Topology(revision + 1, next, system);
  }

  /** Returns the disks of the nodes that are in one of these states. */
  public SortedSet<Voter> disksIn(NodeEntry.State... states) {
    SortedSet<Voter> disks = new TreeSet<>();
    for (NodeEntry node : nodes.values())
      if (List.of(states).contains(node.state())) disks.add(node.disk());
    return disks;
  }
}
