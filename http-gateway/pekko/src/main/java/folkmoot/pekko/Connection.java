package folkmoot.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/** Gives the plug-ins one keyspace of streams, and creates it if it is missing. */
final class Connection {
  /** Holds a keyspace that exists. A split may have given it more partitions since. */
  record Opened(KeyspaceClient client, int partitions) {}

  private final FolkmootClient client;
  private final String name;
  private final LoggingAdapter log;
  private final LiveStreams live;
  private Config newKeyspace = ConfigFactory.empty();
  private boolean hasCreated;
  private CompletableFuture<Opened> opened;

  Connection(ActorSystem system, FolkmootClient client, String name) {
    this.client = client;
    this.name = name;
    this.log = system.log();
    this.live = new LiveStreams(system);
  }

  /** Each plug-in that shares the keyspace may have settings for its creation. */
  synchronized void addToNewKeyspace(Config more) {
    if (!hasCreated) newKeyspace = newKeyspace.withFallback(more);
    if (!more.withFallback(newKeyspace).equals(newKeyspace))
      log.warning(
          "Another plug-in creates the keyspace {} with {}, so new-keyspace = {} is not used."
              + " Set it in the block that they share",
          name,
          newKeyspace.root().unwrapped(),
          more.root().unwrapped());
  }

  LiveStreams live() {
    return live;
  }

  /** Returns the keyspace once it exists. After a failure, the next call tries again. */
  synchronized CompletableFuture<Opened> open() {
    if (opened == null || opened.isCompletedExceptionally())
      opened =
          describe()
              .exceptionallyCompose(failure ->
                  hasCode(failure, "keyspace_not_found")
                      ? create().thenCompose(created -> describe())
                      : CompletableFuture.failedFuture(failure))
              .thenApply(this::opened);
    return opened;
  }

  /** Its reads pass over deleted events, since Pekko deletes them on purpose. */
  CompletableFuture<EventStream> stream(String persistenceId) {
    return open().thenApply(keyspace -> keyspace.client().stream(persistenceId).withGaps());
  }

  /** Emits the names that the keyspace publishes. */
  Source<String, NotUsed> names(Function<KeyspaceClient, Flow.Publisher<String>> list) {
    return Stages.later(() ->
        open()
            .thenApply(
                keyspace -> JavaFlowSupport.Source.fromPublisher(list.apply(keyspace.client()))));
  }

  /** Fails if the keyspace is missing. */
  CompletableFuture<JsonNode> describe() {
    return client.call(
        "GET", "/v1/keyspaces/" + URLEncoder.encode(name, StandardCharsets.UTF_8), "");
  }

  private Opened opened(JsonNode found) {
    if (!found.path("content").asText().equals("streams"))
      throw new IllegalStateException(
          "The keyspace "
              + name
              + " holds keys: set folkmoot.pekko.keyspace to a new name, or to one with content=streams");
    return new Opened(client.keyspace(name), found.path("groups").size());
  }

  private synchronized CompletableFuture<Void> create() {
    hasCreated = true;
    Map<String, Object> settings = new HashMap<>(newKeyspace.root().unwrapped());
    settings.put("content", "streams");
    return client
        .createKeyspace(name, settings)
        .exceptionallyCompose(failure ->
            hasCode(failure, "keyspace_exists")
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
  }

  static boolean hasCode(Throwable failure, String code) {
    return Stages.cause(failure) instanceof FolkmootException refusal
        && refusal.code().equals(code);
  }
}
