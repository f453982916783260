package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/** Holds the client that the plug-ins of one actor system share, and creates their keyspaces. */
final class Connection implements Extension {
  private static final AbstractExtensionId<Connection> ID =
      new AbstractExtensionId<>() {
        @Override
        public Connection createExtension(ExtendedActorSystem system) {
          return new Connection(system);
        }
      };

  private final Config config;
  private final FolkmootClient client;
  private final Map<String, CompletableFuture<KeyspaceClient>> keyspaces =
      new ConcurrentHashMap<>();

  private Connection(ActorSystem system) {
    config = system.settings().config().getConfig("folkmoot.pekko");
    client =
        system
            .settings()
            .setup()
            .get(FolkmootSetup.class)
            .map(FolkmootSetup::client)
            .orElseGet(() -> connect(config, system));
  }

  static Connection of(ActorSystem system) {
    return ID.get(system);
  }

  private static FolkmootClient connect(Config config, ActorSystem system) {
    FolkmootClient.Builder builder =
        FolkmootClient.builder(config.getStringList("urls").toArray(String[]::new))
            .timeout(config.getDuration("timeout"));
    if (!config.getString("ca-file").isEmpty()) builder.ca(Path.of(config.getString("ca-file")));
    String tokenFile = config.getString("token-file");
    try {
      // Some editors begin a file with a byte order mark.
      if (!tokenFile.isEmpty())
        builder.token(Files.readString(Path.of(tokenFile)).replace("\uFEFF", ""));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "folkmoot.pekko.token-file cannot be read: " + unreadable, unreadable);
    }
    FolkmootClient own = builder.build();
    system.registerOnTermination(own::close);
    return own;
  }

  FolkmootClient client() {
    return client;
  }

  /**
   * Returns the keyspace of a plug-in once it exists. After a failure, the next call tries again.
   */
  CompletableFuture<KeyspaceClient> keyspace(Config plugin) {
    String own = plugin.getString("keyspace");
    String name = own.isEmpty() ? config.getString("keyspace") : own;
    return keyspaces.compute(
        name,
        (same, known) -> known == null || known.isCompletedExceptionally() ? open(name) : known);
  }

  CompletableFuture<EventStream> stream(Config plugin, String persistenceId) {
    return keyspace(plugin).thenApply(keyspace -> keyspace.stream(persistenceId));
  }

  private CompletableFuture<KeyspaceClient> open(String name) {
    return describe(name)
        .exceptionallyCompose(
            failure ->
                hasCode(failure, "keyspace_not_found")
                    ? create(name).thenCompose(created -> describe(name))
                    : CompletableFuture.failedFuture(failure))
        .thenApply(
            found -> {
              if (!found.path("content").asText().equals("streams"))
                throw new IllegalStateException(
                    "The keyspace "
                        + name
                        + " holds keys: set folkmoot.pekko.keyspace to a new name, or to one with content=streams");
              return client.keyspace(name);
            });
  }

  private CompletableFuture<JsonNode> describe(String name) {
    return client.call(
        "GET", "/v1/keyspaces/" + URLEncoder.encode(name, StandardCharsets.UTF_8), "");
  }

  private CompletableFuture<Void> create(String name) {
    Map<String, Object> settings = new HashMap<>(config.getObject("new-keyspace").unwrapped());
    settings.put("content", "streams");
    return client
        .createKeyspace(name, settings)
        .exceptionallyCompose(
            failure ->
                hasCode(failure, "keyspace_exists")
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(failure));
  }

  static boolean hasCode(Throwable failure, String code) {
    return Stages.cause(failure) instanceof FolkmootException refusal
        && refusal.code().equals(code);
  }
}
