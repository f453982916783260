package folkmoot.gateway.server;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.io.TcpSO;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;

/**
 * Accepts connections, up to a number at a time, and serves HTTP on each. Further connections wait
 * in the backlog of the operating system, where they take no file descriptor of this process.
 */
final class HttpListener {
  /** Time to send the last response of a connection. */
  private static final Duration LAST = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final HttpConnection.Limits limits;
  private final int maxConnections;
  private final ServerSettings settings;
  private final Optional<Supplier<SSLEngine>> tls;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> routes;
  private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http;
  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile Tcp.ServerBinding binding;
  private volatile CompletionStage<Done> ended;
  private volatile boolean isFinishing;

  HttpListener(
      ActorSystem<?> system,
      HttpConnection.Limits limits,
      int maxConnections,
      ServerSettings settings,
      Optional<Supplier<SSLEngine>> tls,
      Function<HttpRequest, CompletionStage<HttpResponse>> routes) {
    this.system = system;
    this.limits = limits;
    this.maxConnections = maxConnections;
    this.settings = settings;
    this.tls = tls;
    this.routes = routes;
    // One layer serves all connections, as in Pekko HTTP's own Http.bindAndHandle: making one
    // takes a millisecond.
    this.http = Http.get(system).serverLayer(settings);
  }

  /** Opens the port; fails if that is not possible. */
  CompletionStage<InetSocketAddress> bind(String host, int port, int backlog) {
    Pair<CompletionStage<Tcp.ServerBinding>, CompletionStage<Done>> running =
        Tcp.get(system)
            .bind(host, port, backlog, List.of(TcpSO.tcpNoDelay(true)), false, Optional.empty())
            .mapAsyncUnordered(maxConnections, this::serve)
            .toMat(Sink.ignore(), Keep.both())
            .run(system);
    ended = running.second();
    return running
        .first()
        .thenApply(
            bound -> {
              binding = bound;
              return bound.localAddress();
            });
  }

  private CompletionStage<Done> serve(Tcp.IncomingConnection incoming) {
    HttpConnection connection =
        new HttpConnection(limits, () -> connections.size() >= maxConnections);
    connections.add(connection);
    Flow<ByteString, ByteString, NotUsed> flow =
        connection.flow(http, from(incoming.remoteAddress()));
    if (tls.isPresent()) flow = flow.join(BidiFlow.fromGraph(new TlsStage(tls.get())));
    incoming.handleWith(flow, system);
    if (isFinishing) connection.finish();
    return connection.closed().whenComplete((done, never) -> connections.remove(connection));
  }

  /** The routes, which see the address of the client if the settings say so. */
  private Function<HttpRequest, CompletionStage<HttpResponse>> from(InetSocketAddress client) {
    if (!settings.getRemoteAddressAttribute()) return routes;
    RemoteAddress address = RemoteAddress.create(client);
    return request -> routes.apply(request.addAttribute(AttributeKeys.remoteAddress, address));
  }

  /**
   * Closes the port, and each connection as soon as no request is under way on it.
   *
   * @param patience after which requests that are still under way are answered with {@code last}
   * @return completes when all are closed
   */
  CompletionStage<Done> finish(Duration patience, HttpResponse last) {
    isFinishing = true;
    binding.unbind();
    connections.forEach(HttpConnection::finish);
    after(patience, () -> connections.forEach(connection -> connection.answer(last)));
    after(patience.plus(LAST), () -> connections.forEach(HttpConnection::reset));
    return ended;
  }

  private void after(Duration delay, Runnable task) {
    system.scheduler().scheduleOnce(delay, task, system.executionContext());
  }
}
