package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.FolkmootClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * Holds what the plug-ins of one actor system share: a client for each cluster, and its keyspaces.
 */
final class Connections implements Extension {
  private static final AbstractExtensionId<Connections> ID =
      new AbstractExtensionId<>() {
        @Override
        public Connections createExtension(ExtendedActorSystem system) {
          return new Connections(system);
        }
      };

  private record Access(List<String> urls, String tokenFile, String caFile, Duration timeout) {}

  private record Place(FolkmootClient client, String keyspace) {}

  private final ActorSystem system;
  private final Map<Access, FolkmootClient> clients = new ConcurrentHashMap<>();
  private final Map<Place, Connection> keyspaces = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Config>> journals = new ConcurrentHashMap<>();

  private Connections(ActorSystem system) {
    this.system = system;
  }

  static Connections of(ActorSystem system) {
    return ID.get(system);
  }

  /** Returns the client for what {@link PluginSettings} has completed. */
  FolkmootClient client(Config settings) {
    Access access =
        new Access(
            settings.getStringList("urls"),
            settings.getString("token-file"),
            settings.getString("ca-file"),
            settings.getDuration("timeout"));
    return system
        .settings()
        .setup()
        .get(FolkmootSetup.class)
        .filter(setup -> PluginSettings.hasDefaultNodes(system, settings))
        .map(FolkmootSetup::client)
        .orElseGet(() -> clients.computeIfAbsent(access, this::connect));
  }

  private FolkmootClient connect(Access access) {
    FolkmootClient.Builder builder =
        FolkmootClient.builder(access.urls().toArray(String[]::new)).timeout(access.timeout());
    if (!access.caFile().isEmpty()) builder.ca(Path.of(access.caFile()));
    if (!access.tokenFile().isEmpty()) builder.tokenFile(Path.of(access.tokenFile()));
    FolkmootClient own = builder.build();
    system.registerOnTermination(own::close);
    return own;
  }

  Connection keyspace(Config settings) {
    Connection shared =
        keyspaces.computeIfAbsent(
            new Place(client(settings), settings.getString("keyspace")),
            place -> new Connection(system, place.client(), place.keyspace()));
    shared.addToNewKeyspace(settings.getConfig("new-keyspace"));
    return shared;
  }

  /**
   * Has the block of a journal once that runs. Nothing else shows one that is given at run time.
   */
  CompletableFuture<Config> journal(String id) {
    return journals.computeIfAbsent(id, first -> new CompletableFuture<>());
  }
}
