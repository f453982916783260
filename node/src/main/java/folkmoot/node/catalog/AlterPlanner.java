package folkmoot.node.catalog;

import folkmoot.node.catalog.CatalogPlanner.AwaitNews;
import folkmoot.node.catalog.CatalogPlanner.Plan;
import folkmoot.node.catalog.CatalogPlanner.Refuse;
import folkmoot.node.catalog.CatalogPlanner.Unchanged;
import folkmoot.node.catalog.CatalogPlanner.Write;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.placement.PlacementRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Decides how a keyspace gets other settings. It changes only the settings; the {@link
 * PlacementRule} then moves the copies.
 */
record AlterPlanner(CatalogPlanner planner, Catalog catalog) {
  Plan plan(String name, KeyspaceChange change) {
    Optional<Keyspace> found = catalog.find(name);
    if (found.isEmpty()) return new Refuse(new CatalogReply.NoKeyspace(name));
    Keyspace keyspace = found.get();
    if (keyspace.splits().running().isPresent()) return SplitPlanner.refuseDuringSplit(keyspace);
    Optional<EngineType> type = planner.types().of(keyspace);
    List<String> alterable = new ArrayList<>(type.map(EngineType::alterable).orElse(List.of()));
    // The services always await a majority.
    if (name.equals(Keyspace.SERVICES)) alterable.remove("w");
    for (String field : change.fields())
      if (!alterable.contains(field))
        return refuse(
            new InvalidSetting(
                field,
                "cannot change in this keyspace; "
                    + (alterable.isEmpty()
                        ? "no setting can"
                        : "these can: " + String.join(", ", alterable))));
    Optional<String> concern;
    try {
      concern = change.concern().map(type.orElseThrow()::concern);
    } catch (IllegalArgumentException malformed) {
      return refuse(new InvalidSetting("w", malformed.getMessage()));
    }
    return plan(
        keyspace,
        type.orElseThrow(),
        new KeyspaceChange(change.replicas(), change.members(), concern, change.options()));
  }

  private Plan plan(Keyspace keyspace, EngineType type, KeyspaceChange change) {
    Topology topology = planner.membership().nodes().topology(catalog);
    Keyspace.Sizing sizing =
        change.replicas().isPresent() ? Keyspace.Sizing.FIXED : keyspace.sizing();
    KeyspaceSettings wanted = changed(keyspace.next().orElse(keyspace.settings()), change);
    int nodes = KeyspaceRule.eligible(wanted, topology.sites()).size();
    wanted = wanted.withReplicas(sizing.replicas(wanted.replicas(), nodes));
    Optional<InvalidSetting> invalid = type.check(wanted, topology.sites());
    if (invalid.isPresent()) return refuse(invalid.get());
    // A higher level would fail requests until the new copies are there.
    KeyspaceSettings meanwhile =
        new KeyspaceSettings(
            wanted.strategy(),
            wanted.replicas(),
            wanted.partitions(),
            wanted.members(),
            keyspace.settings().concern(),
            keyspace.settings().options());
    boolean waits = !meanwhile.equals(wanted) && type.check(meanwhile, topology.sites()).isEmpty();
    Keyspace altered =
        waits
            ? keyspace.with(meanwhile, sizing, Optional.of(wanted))
            : keyspace.with(wanted, sizing, Optional.empty());
    if (altered.equals(keyspace)) return new Unchanged();
    Catalog next = catalog.with(topology).with(altered);
    return objection(next, altered, type)
        .orElseGet(() -> new Write(planner.membership().schedule(next)));
  }

  private static KeyspaceSettings changed(KeyspaceSettings now, KeyspaceChange change) {
    SortedMap<String, String> options = new TreeMap<>(now.options());
    options.putAll(change.options());
    return new KeyspaceSettings(
        now.strategy(),
        change.replicas().orElse(now.replicas()),
        now.partitions(),
        change.members().orElse(now.members()),
        change.concern().or(now::concern),
        options);
  }

  private Optional<Plan> objection(Catalog next, Keyspace altered, EngineType type) {
    String name = altered.name();
    Keyspace placed =
        Keyspace.of(
            name,
            altered.number(),
            altered.settings(),
            PlacementRule.place(
                altered, type, altered.settings(), next.topology().orElseThrow().sites()));
    Optional<InvalidSetting> tooMany = planner.copies().check(next.with(placed), name);
    if (tooMany.isPresent())
      return Optional.of(refuse(new InvalidSetting("replicas", tooMany.get().reason())));
    NodePlanner membership = planner.membership();
    SortedSet<String> groups =
        membership.placement().withoutMajority(next, name, membership.nodes().live());
    if (groups.isEmpty())
      return membership
          .plugins()
          .objectionToMoves(next)
          .<Plan>map(Refuse::new)
          .or(() -> membership.room().objectionToMoves(catalog, next).map(AwaitNews::new));
    CatalogReply refused =
        new CatalogReply.NodeRefused(
            CatalogReply.NodeRefused.Cause.WOULD_LOSE_MAJORITY,
            "Too few copies of "
                + NodePlanner.names(groups)
                + " would answer: first start, replace or remove the nodes that are down");
    return Optional.of(planner.hasListened() ? new Refuse(refused) : new AwaitNews(refused));
  }

  private static Plan refuse(InvalidSetting invalid) {
    return new Refuse(new CatalogReply.Refused(invalid.field(), invalid.reason()));
  }
}
