package folkmoot.node.catalog;

import folkmoot.node.catalog.CatalogPlanner.Plan;
import folkmoot.node.catalog.CatalogPlanner.Refuse;
import folkmoot.node.catalog.CatalogPlanner.Unchanged;
import folkmoot.node.catalog.CatalogPlanner.Write;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.split.SplitFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Decides whether a split begins or is cancelled. The {@link Splitter} does all that follows. */
record SplitPlanner(CatalogPlanner planner, Catalog catalog) {

  Plan plan(String name, int partitions) {
    Keyspace keyspace = catalog.find(name).orElse(null);
    if (keyspace == null) return new Refuse(new CatalogReply.NoKeyspace(name));
    Optional<String> invalid = check(keyspace, partitions);
    if (invalid.isPresent()) return refuse(invalid.get());
    if (partitions == keyspace.plannedPartitions()) return new Unchanged();
    if (partitions == keyspace.groups().size())
      return advance(name, same -> same.with(same.splits().cancelled(SplitFailure.CANCELLED)));
    return keyspace.splits().running().isPresent()
        ? refuseDuringSplit(keyspace)
        : begin(keyspace, partitions);
  }

  Plan advance(String name, UnaryOperator<Keyspace> step) {
    Catalog next = catalog.find(name).map(step).map(catalog::with).orElse(catalog);
    return next.equals(catalog) ? new Unchanged() : new Write(next);
  }

  private Optional<String> check(Keyspace keyspace, int partitions) {
    if (List.of(Keyspace.DEFAULT, Keyspace.SERVICES).contains(keyspace.name()))
      return Optional.of(
          "cannot change in \"" + keyspace.name() + "\", which always has one partition");
    if (planner.types().of(keyspace).filter(RaftStrategy.class::isInstance).isEmpty())
      return Optional.of(
          "cannot change with the strategy "
              + keyspace.settings().strategy()
              + ": only keyspaces of Raft groups can be split");
    int present = keyspace.groups().size();
    if (partitions < present
        || partitions % present != 0
        || partitions > KeyspaceRule.MAX_PARTITIONS)
      return Optional.of(
          "is a multiple of the present " + present + ", up to " + KeyspaceRule.MAX_PARTITIONS);
    if (KeyspaceContent.of(keyspace.settings()) == KeyspaceContent.STREAMS
        && Integer.bitCount(partitions) != 1) return Optional.of("is a power of two for streams");
    int most = catalog.freeGroups() + keyspace.plannedPartitions();
    return partitions <= most
        ? Optional.empty()
        : Optional.of(
            "is at most " + most + ": a cluster has at most " + Catalog.MAX_GROUPS + " groups");
  }

  private Plan begin(Keyspace keyspace, int partitions) {
    // The moves that spread the children need the nodes in the catalog.
    Catalog withNodes = catalog.with(planner.membership().nodes().topology(catalog));
    Catalog next = withNodes.splitting(keyspace, partitions);
    boolean moves =
        PlacementRule.pending(next, planner.types()).stream()
            .anyMatch(move -> keyspace.group(move.group()).isPresent());
    // The keyspace was placed by other locations of the nodes. Its moves begin with this write.
    if (moves && catalog.topology().isEmpty()) return new CatalogPlanner.Prepare(withNodes);
    if (moves || keyspace.next().isPresent())
      return conflict(
          "Copies of "
              + keyspace.name()
              + " are moving: split it when `moot node list` shows none of its moves");
    CopyLimit limit = planner.copies();
    Optional<InvalidSetting> tooMany = limit.check(next, keyspace.name());
    if (tooMany.isPresent()) return refuse(tooMany.get().reason());
    // Nobody needs to be asked if even full tables of idempotency keys would fit.
    return limit.checkSplit(next, keyspace.name(), group -> limit.idempotencyKeys()).isEmpty()
        ? new Write(next)
        : new CatalogPlanner.CountKeys(next, keyspace);
  }

  static Plan refuseDuringSplit(Keyspace keyspace) {
    return conflict(
        "The keyspace "
            + keyspace.name()
            + " is being split into "
            + keyspace.plannedPartitions()
            + " partitions: wait for the end, or cancel the split by setting partitions to "
            + keyspace.groups().size());
  }

  private static Plan conflict(String message) {
    return new Refuse(
        new CatalogReply.NodeRefused(CatalogReply.NodeRefused.Cause.SPLITTING, message));
  }

  private static Plan refuse(String reason) {
    return new Refuse(new CatalogReply.Refused("partitions", reason));
  }
}
