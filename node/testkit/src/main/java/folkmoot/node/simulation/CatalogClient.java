package folkmoot.node.simulation;

import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/** Creates, alters and drops keyspaces at any nodes, while others use them. */
final class CatalogClient extends ClientLoop {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final GroupsWorld world;
  private final GroupsSimulation.Plan plan;

  CatalogClient(SimulatedCluster cluster, GroupsWorld world, GroupsSimulation.Plan plan) {
    super(cluster, "catalog-client", 650);
    this.world = world;
    this.plan = plan;
  }

  @Override
  void act() {
    cluster.askCatalog(
        cluster.members().get(anyNode()),
        this::draw,
        TIMEOUT.plusMillis(500),
        reply -> {
          if (reply.orElse(null) instanceof CatalogReply.Created)
            cluster.machines().count("keyspace_created");
          if (reply.orElse(null) instanceof CatalogReply.Altered)
            cluster.machines().count("keyspace_altered");
          if (reply.orElse(null) instanceof CatalogReply.Dropped)
            cluster.machines().count("keyspace_dropped");
          end(
              reply
                  .filter(told ->
                      told instanceof CatalogReply.Created || told instanceof CatalogReply.Exists)
                  .isPresent());
        });
  }

  private CatalogRequest draw(ActorRef<CatalogReply> replyTo) {
    if (plan.has(WorkloadKind.ALTER) && !cluster.machines().isCalm && random.nextInt(3) > 0) {
      int fewest = plan.harmsDisks() ? 3 : 1;
      List<String> names = new ArrayList<>(KeyspaceClient.NAMES);
      for (String other : cluster.latestCatalog().keyspaces().keySet())
        if (!names.contains(other)) names.add(other);
      KeyspaceChange change =
          new KeyspaceChange(
              Optional.of(fewest + random.nextInt(6 - fewest)),
              Optional.empty(),
              Optional.empty(),
              new TreeMap<>());
      return new CatalogRequest.Alter(
          names.get(random.nextInt(names.size())), change, TIMEOUT, replyTo);
    }
    String keyspace = KeyspaceClient.NAMES.get(1 + random.nextInt(KeyspaceClient.NAMES.size() - 1));
    if (!isFinishing && random.nextInt(world.changesNodes() ? 30 : 5) < 2)
      return new CatalogRequest.Drop(keyspace, TIMEOUT, replyTo);
    KeyspaceSettings settings =
        new KeyspaceSettings(
            RaftStrategy.RAFT.strategy(),
            world.hasSmallGroups() ? random.nextInt(3) : KeyspaceSettings.USUAL,
            1 + random.nextInt(2),
            new TreeSet<>());
    return new CatalogRequest.Create(keyspace, settings, TIMEOUT, replyTo);
  }
}
