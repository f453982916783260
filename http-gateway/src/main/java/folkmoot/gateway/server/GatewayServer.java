package folkmoot.gateway.server;

import folkmoot.client.transport.Bundle;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.RequestPipeline;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.RequestIds;
import folkmoot.protocol.client.WatchRequest;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server of one node, bound to its port. */
public final class GatewayServer {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

  private final ActorSystem<?> system;
  private final GatewaySettings settings;
  private final HttpListener listener;
  private final RequestPipeline requests;
  private final HttpResponse drained;
  private final InetSocketAddress address;
  private final AtomicReference<Optional<String>> leaving;
  private final ActorRef<WatchRequest> watches;

  private GatewayServer(
      ActorSystem<?> system,
      GatewaySettings settings,
      HttpListener listener,
      RequestPipeline requests,
      HttpResponse drained,
      InetSocketAddress address,
      AtomicReference<Optional<String>> leaving,
      ActorRef<WatchRequest> watches) {
    this.system = system;
    this.settings = settings;
    this.listener = listener;
    this.requests = requests;
    this.drained = drained;
    this.address = address;
    this.leaving = leaving;
    this.watches = watches;
  }

  /**
   * Binds the port of {@code settings} and serves.
   *
   * @param tls makes an engine in server mode for each connection. If it is given, the server
   *     speaks HTTPS.
   * @return fails with an {@link UncheckedIOException} that names host and port if it cannot bind
   */
  public static CompletionStage<GatewayServer> bind(
      ActorSystem<?> system,
      GatewaySettings settings,
      Backends backends,
      Optional<Supplier<SSLEngine>> tls) {
    AtomicReference<Optional<String>> leaving = new AtomicReference<>(Optional.empty());
    RequestIds ids = new RequestIds(settings.self().nodeId(), system.startTime());
    RequestPipeline requests =
        new RequestPipeline(
            system, settings, backends, ids, leaving::get, tls.isPresent() ? "https" : "http");
    ServerSettings tuned = ServerTuning.settings(system.settings().config(), settings);
    GatewaySettings.Server server = settings.server();
    HttpListener listener =
        new HttpListener(
            system,
            new HttpConnection.Limits(server.idleTimeout(), server.bodyTimeout()),
            new ConnectionPlaces(
                connections(server.maxConnections()),
                ConnectionLimit.spare(ConnectionLimit.descriptors()),
                backends.meters()),
            tuned,
            tls,
            new HttpListener.Routes(
                requests::answer, requests::answerExcess, requests.unsent(), requests.input()));
    GatewaySettings.Address address = settings.address();
    return listener
        .bind(address.host(), address.port(), server.backlog())
        .handle((bound, failure) -> {
          if (failure != null) throw notBound(address, failure);
          HttpResponse drained = tuned.getTerminationDeadlineExceededResponse();
          return new GatewayServer(
              system, settings, listener, requests, drained, bound, leaving, backends.watches());
        });
  }

  private static int connections(int configured) {
    int most = ConnectionLimit.of(configured);
    if (most < configured) {
      LOG.warn(
          "HTTP takes at most {} connections instead of {} (max-connections), because this process"
              + " may open only {} files: raise the limit of open files (ulimit -n)",
          most,
          configured,
          ConnectionLimit.descriptors());
    }
    return most;
  }

  /** Answers a request that comes from no socket. Any thread may call it. */
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    return requests.answer(request);
  }

  /** Answers a bundle of the embedded client. Any thread may call it. */
  public CompletionStage<HttpResponse> answer(
      Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    return requests.answer(attempt, onResults);
  }

  /** Where it listens; tells the port that was taken for port 0. */
  public InetSocketAddress address() {
    return address;
  }

  /**
   * Leaves in good order: not ready at once; after {@code drain-notice} no new connections and no
   * new requests; what is under way is answered, for at most {@code hardDeadline} in all. Watches
   * end at once, and say so.
   *
   * @return done when the port is free and every connection closed
   */
  public CompletionStage<Done> drain(Duration hardDeadline) {
    leaving.set(Optional.of("this node is shutting down"));
    watches.tell(new WatchRequest.EndAll());
    Duration notice = settings.server().drainNotice();
    Duration first = notice.compareTo(hardDeadline) < 0 ? notice : hardDeadline;
    CompletableFuture<Done> noticed = new CompletableFuture<>();
    system
        .scheduler()
        .scheduleOnce(first, () -> noticed.complete(Done.getInstance()), system.executionContext());
    return noticed.thenCompose(done -> listener.finish(hardDeadline.minus(first), drained));
  }

  private static UncheckedIOException notBound(GatewaySettings.Address address, Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || !(cause instanceof BindException))
        && cause.getCause() != null) cause = cause.getCause();
    // Pekko's reason for a name that does not resolve is an exception without a message.
    String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    String message =
        String.format(
            Locale.ROOT, "cannot listen on %s:%d: %s", address.host(), address.port(), reason);
    BindException because = new BindException(message);
    because.initCause(failure);
    return new UncheckedIOException(message, because);
  }
}
