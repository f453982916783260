package folkmoot.node.simulation;

import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/** Creates, alters and drops keyspaces at any nodes, while others use them. */
final class CatalogClient extends ClientLoop {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final GroupsWorld world;
  private final boolean alters;

  CatalogClient(SimulatedCluster cluster, GroupsWorld world, boolean alters) {
    super(cluster, "catalog-client", 650);
    this.world = world;
    this.alters = alters;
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
                  .filter(
                      told ->
                          told instanceof CatalogReply.Created
                              || told instanceof CatalogReply.Exists)
                  .isPresent());
        });
  }

  private CatalogRequest draw(ActorRef<CatalogReply> replyTo) {
    if (alters && !isFinishing && random.nextInt(3) > 0) {
      KeyspaceChange change =
          new KeyspaceChange(
              Optional.of(1 + random.nextInt(5)),
              Optional.empty(),
              Optional.empty(),
              new TreeMap<>());
      return new CatalogRequest.Alter(
          KeyspaceClient.NAMES.get(random.nextInt(KeyspaceClient.NAMES.size())),
          change,
          TIMEOUT,
          replyTo);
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
