package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds nodes that lack the plug-in of a keyspace, by what the nodes have said of themselves. */
record PluginCoverage(KnownNodes nodes, EngineTypes types) {
  /** Tells whether a node answers and lacks the plug-in of a strategy. */
  boolean lacks(String nodeId, String strategy) {
    Keyspaces.Heard heard = nodes.heard().get(nodeId);
    return heard != null && isOfPlugin(strategy) && !heard.plugins().contains(strategy);
  }

  boolean isOfPlugin(String strategy) {
    return nodes.heard().values().stream().anyMatch(node -> node.plugins().contains(strategy));
  }

  /** Tells whether this node can plan for a keyspace for which the leader perhaps cannot. */
  boolean knowsMoreThanOthers(Catalog catalog) {
    return nodes.heard().values().stream()
        .flatMap(node -> node.plugins().stream())
        .distinct()
        .filter(strategy -> types.find(strategy).isPresent())
        .filter(
            strategy -> nodes.heard().keySet().stream().anyMatch(nodeId -> lacks(nodeId, strategy)))
        .anyMatch(strategy ->
            catalog.keyspaces().values().stream()
                .anyMatch(keyspace -> keyspace.settings().strategy().equals(strategy)));
  }

  /** Refuses a new keyspace unless all its nodes are known to have its plug-in. */
  Optional<CatalogReply> objectionToCreate(String strategy, List<SortedSet<Voter>> placement) {
    if (!isOfPlugin(strategy)) return Optional.empty();
    SortedSet<String> nodeIds = new TreeSet<>();
    placement.forEach(copies -> copies.forEach(copy -> nodeIds.add(copy.nodeId())));
    SortedSet<String> lacking = lacking(nodeIds, strategy);
    if (!lacking.isEmpty())
      return Optional.of(refusal(strategy, lacking, ", or name other nodes in \"members\""));
    nodeIds.removeAll(nodes.heard().keySet());
    return nodeIds.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CatalogReply.Unavailable(
                "The plug-ins of "
                    + NodePlanner.names(nodeIds)
                    + " are not known: try again when all nodes run"));
  }

  /** Refuses a change of the nodes that would move a copy to a node without its plug-in. */
  Optional<CatalogReply> objectionToMoves(Catalog next) {
    if (!knowsMoreThanOthers(next)) return Optional.empty();
    for (PlannedMove move : PlacementRule.pending(next, types)) {
      Optional<Keyspace> keyspace = next.find(Keyspace.nameOf(move.group()));
      if (keyspace.isEmpty()) continue;
      String strategy = keyspace.get().settings().strategy();
      SortedSet<String> lacking = lacking(move.add(), strategy);
      if (!lacking.isEmpty())
        return Optional.of(
            refusal(strategy, lacking, ", or drop the keyspace " + keyspace.get().name()));
    }
    return Optional.empty();
  }

  /** Refuses a removal if this node cannot tell what becomes of the copies of the leaving node. */
  Optional<CatalogReply> objectionToRemoval(String nodeId, Catalog next) {
    for (Keyspace keyspace : next.keyspaces().values())
      if (types.of(keyspace).isEmpty()
          && keyspace.groups().stream().anyMatch(group -> group.isAt(nodeId)))
        return Optional.of(
            refusal(
                keyspace.settings().strategy(),
                new TreeSet<>(List.of("this node")),
                ", ask another node, or drop the keyspace " + keyspace.name()));
    return objectionToMoves(next);
  }

  private SortedSet<String> lacking(SortedSet<String> nodeIds, String strategy) {
    return new TreeSet<>(nodeIds.stream().filter(nodeId -> lacks(nodeId, strategy)).toList());
  }

  private static CatalogReply refusal(
      String strategy, SortedSet<String> nodeIds, String alternatives) {
    return new CatalogReply.NodeRefused(
        CatalogReply.NodeRefused.Cause.PLUGIN_MISSING,
        "The plug-in of the strategy \""
            + strategy
            + "\" is missing on "
            + NodePlanner.names(nodeIds)
            + ": put its jar into lib/plugins and restart"
            + alternatives);
  }
}
