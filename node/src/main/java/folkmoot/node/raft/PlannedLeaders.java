package folkmoot.node.raft;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.placement.LeaderPlan;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Computes the {@link LeaderPlan} of all Raft groups, once for each version of the catalog. */
final class PlannedLeaders {

  private final KeyspaceCache directory;
  private final Supplier<SortedSet<String>> avoiding;
  private Catalog planned = Catalog.EMPTY;
  private LeaderPlan plan = LeaderPlan.of(List.of(), new TreeSet<>());

  PlannedLeaders(KeyspaceCache directory, Supplier<SortedSet<String>> avoiding) {
    this.avoiding = avoiding;
    this.directory = directory;
  }

  LeaderPlan plan() {
    Catalog catalog = directory.catalog().orElse(Catalog.EMPTY);
    SortedSet<String> avoided = avoiding.get();
    if (!catalog.equals(planned) || !avoided.equals(plan.avoided()))
      plan =
          LeaderPlan.of(
              catalog.keyspaces().values().stream().filter(this::isRaft).toList(), avoided);
    planned = catalog;
    return plan;
  }

  private boolean isRaft(Keyspace keyspace) {
    return directory.types().of(keyspace).filter(RaftStrategy.class::isInstance).isPresent();
  }
}
