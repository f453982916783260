package folkmoot.gateway.server;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.RunnableGraph;

/**
 * Starts the stream of each connection. That takes milliseconds until the code is compiled, so it
 * is a task of the dispatcher that runs the streams, and not of the thread that polls the sockets.
 */
final class ConnectionStreams {
  /** Runs the connections, if the configuration has it. */
  private static final String DISPATCHER = "folkmoot.http-dispatcher";

  private final RunnableGraph<NotUsed> graph;
  private final Materializer materializer;
  private final Attributes defaults;
  private final Executor dispatcher;

  ConnectionStreams(ActorSystem<?> system, ServerSettings settings) {
    String name =
        system.settings().config().hasPath(DISPATCHER)
            ? DISPATCHER
            : "pekko.actor.default-dispatcher";
    this.graph = HttpConnection.graph(Http.get(system).serverLayer(settings));
    this.materializer = Materializer.matFromSystem(system);
    this.defaults = defaultsOf(materializer).and(ActorAttributes.dispatcher(name));
    this.dispatcher = system.dispatchers().lookup(DispatcherSelector.fromConfig(name));
  }

  /** As an attribute of the graph, the dispatcher would cost a second actor per connection. */
  @SuppressWarnings("deprecation")
  private static Attributes defaultsOf(Materializer materializer) {
    return materializer.settings().toAttributes();
  }

  /** Completes when the stream runs, after the work that other connections have queued by now. */
  CompletionStage<Void> start(HttpConnection connection) {
    return CompletableFuture.runAsync(
        () -> materializer.materialize(graph, defaults.and(connection)), dispatcher);
  }
}
