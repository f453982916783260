package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What this node has heard of all nodes, itself included.
 *
 * @param founders the first voters of the group {@code system}
 * @param seen where each disk has said that it is
 * @param heard the nodes that answer now, by node id
 * @param silentGroups move, and have no leader because of a damaged copy
 */
record KnownNodes(
    SortedSet<Voter> founders,
    SortedMap<Voter, Keyspaces.Seen> seen,
    SortedMap<String, Keyspaces.Heard> heard,
    Set<String> silentGroups) {
  KnownNodes(
      SortedSet<Voter> founders,
      SortedMap<Voter, Keyspaces.Seen> seen,
      SortedMap<String, Keyspaces.Heard> heard) {
    this(founders, seen, heard, Set.of());
  }

  /** Returns the nodes of a catalog. Until their first change, they are the founders. */
  Topology topology(Catalog catalog) {
    if (catalog.topology().isPresent()) return catalog.topology().get();
    SortedMap<String, NodeEntry> nodes = new TreeMap<>();
    for (Voter founder : founders) {
      String nodeId = founder.nodeId();
      nodes.put(
          nodeId, entry(new Voter(nodeId, catalog.disks().of(nodeId).orElse(founder.diskId()))));
    }
    return new Topology(0, nodes, new Keyspace.Group(Keyspace.SYSTEM, founders));
  }

  /** Returns where a new keyspace can be placed. Earlier releases let only founders vote. */
  SortedSet<NodeLocation> sites(Catalog catalog) {
    return catalog.topology().orElseGet(() -> topology(Catalog.EMPTY)).sites();
  }

  /** Returns a disk as a member. */
  NodeEntry entry(Voter disk) {
    Keyspaces.Seen last =
        seen.getOrDefault(disk, new Keyspaces.Seen(new NodeLocation(disk, "", ""), ""));
    return new NodeEntry(last.site(), last.address(), NodeEntry.State.MEMBER);
  }

  /** Returns the disks that answer now. */
  SortedSet<Voter> live() {
    SortedSet<Voter> live = new TreeSet<>();
    heard.values().forEach(each -> live.add(each.node()));
    return live;
  }

  /** Returns the disks that answer now, and wait to take the place of any member. */
  List<Voter> spares(Catalog catalog) {
    Set<String> members = topology(catalog).nodes().keySet();
    return heard.values().stream()
        .filter(each -> each.offer().offersSpare() && !members.contains(each.node().nodeId()))
        .map(Keyspaces.Heard::node)
        .toList();
  }
}
