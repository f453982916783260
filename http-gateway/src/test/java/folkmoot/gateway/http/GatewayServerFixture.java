package folkmoot.gateway.http;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.AttemptAges;
import folkmoot.gateway.CountedHeap;
import folkmoot.gateway.FakeCatalog;
import folkmoot.gateway.FakeEngine;
import folkmoot.gateway.FakeFaultInjector;
import folkmoot.gateway.FakeWatches;
import folkmoot.gateway.Gateway;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.PeerLocations;
import folkmoot.gateway.RoundTrips;
import folkmoot.gateway.TestSettings;
import folkmoot.gateway.client.FanOutBudget;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.hold.Coordinator;
import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.server.GatewayServer;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.split.SplitRules;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A running gateway of node-1, the leader, with a fake engine behind it and one of node-2; one that
 * is not ready has no fault lab.
 */
final class GatewayServerFixture implements AutoCloseable {
  /** The clocks of the cluster are just stepping ahead by so much. */
  static final long DOUBT_MILLIS = 70_000;

  private static final ArchiveStatus ARCHIVE =
      new ArchiveStatus(
          Optional.of("node-2"),
          Optional.of(Instant.EPOCH),
          Optional.of("it is full"),
          List.of("carts"),
          Duration.ZERO,
          false);

  private static final ObjectMapper JSON = new ObjectMapper();

  /** One of node-3 is known, which is silent now. */
  private final PeerLocations peers =
      new PeerLocations() {
        @Override
        public DiskUse diskOf(String nodeId) {
          return disks.getOrDefault(nodeId, DiskUse.UNKNOWN);
        }

        @Override
        public SortedSet<String> in(String region) {
          SortedSet<String> there = new TreeSet<>(List.of("node-1", "node-2"));
          there.removeIf(node -> regionOf(node).filter(region::equals).isEmpty());
          return there;
        }

        @Override
        public Optional<String> regionOf(String nodeId) {
          return switch (nodeId) {
            case "node-1" -> Optional.of("eu-west-1");
            case "node-2" -> Optional.of("us-east-1");
            case "node-3" -> Optional.of("ap-south-1");
            default -> Optional.empty();
          };
        }
      };

  final Map<String, DiskUse> disks = new ConcurrentHashMap<>();
  final Heap heap = CountedHeap.smallest();
  final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  final PrometheusMeters meters = new PrometheusMeters();
  final FakeWatches watches = new FakeWatches();
  final GatewayServer server;
  final FakeMonitor monitor;
  final ServiceClient services;

  /** The actors that the routes ask directly. */
  final List<ActorRef<?>> askedParts = new ArrayList<>();

  /** Each operation uses up so much of the time of its request, although it is answered at once. */
  volatile Duration stepTime = Duration.ZERO;

  private final AtomicLong spentNanos = new AtomicLong();
  private final ActorRef<Gateway.Command> gateway;
  private volatile LongSupplier clock = System::nanoTime;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  GatewayServerFixture(String... lines) {
    this(true, lines);
  }

  GatewayServerFixture(boolean ready, String... lines) {
    GatewaySettings settings = TestSettings.with(lines);
    ActorRef<ClientRequest> engine = kit.spawn(FakeEngine.create(leader("node-1"), ready));
    ActorRef<ClientRequest> other = kit.spawn(FakeEngine.create(leader("node-2"), ready));
    ActorRef<Forward> forwarder =
        kit.spawn(
            Behaviors.receiveMessage(forward -> {
              other.tell(forward.request());
              return Behaviors.same();
            }));
    gateway =
        kit.spawn(
            Gateway.create(
                settings,
                new Gateway.Dependencies(
                    request -> {
                      spentNanos.addAndGet(stepTime.toNanos());
                      engine.tell(request);
                    },
                    forwarder,
                    new AttemptAges(IdempotencyRule.strict(), () -> 0),
                    RoundTrips.NONE,
                    HoldRules.STANDARD,
                    SplitRules.STANDARD,
                    heap),
                () -> clock.getAsLong(),
                new AtomicLong()::incrementAndGet,
                meters));
    Optional<ActorRef<FaultRequest>> faults =
        ready ? Optional.of(kit.spawn(FakeFaultInjector.create())) : Optional.empty();
    KeyspaceCache keyspaces = new KeyspaceCache(peers, FakeCatalog.TYPES);
    monitor = new FakeMonitor(keyspaces);
    StoreClient store =
        new StoreClient(
            settings.self().nodeId(),
            gateway,
            keyspaces,
            new FanOutBudget(settings.limits().maxInFlight() / 2, heap),
            new Coordinator(
                HoldRules.STANDARD,
                SplitRules.STANDARD,
                () -> System.nanoTime() + spentNanos.get(),
                RoundTrips.NONE,
                1));
    services = new ServiceClient(store, watch -> {});
    ActorRef<CatalogRequest> catalog = kit.spawn(FakeCatalog.create(keyspaces, ready));
    ActorRef<WatchRequest> watching = kit.spawn(watches.create());
    askedParts.addAll(List.of(catalog, watching));
    faults.ifPresent(askedParts::add);
    server =
        GatewayServer.bind(
                kit.system(),
                settings,
                new Backends(
                    store,
                    catalog,
                    watching,
                    faults,
                    ready ? Optional.of(monitor) : Optional.empty(),
                    () -> List.of("http://node-2:4000", "http://[::1]:4003"),
                    Optional::empty,
                    TreeMap::new,
                    () -> FormatHolds.NONE,
                    () -> Optional.of(ARCHIVE).filter(any -> ready),
                    System::currentTimeMillis,
                    () -> DOUBT_MILLIS,
                    heap,
                    meters,
                    Tracing.NONE),
                Optional.empty())
            .toCompletableFuture()
            .join();
  }

  /** No request times out until {@link #passAllDeadlines}. */
  void stopTheClock() {
    long now = clock.getAsLong();
    clock = () -> now;
  }

  void passAllDeadlines() {
    long later = clock.getAsLong() + Duration.ofMinutes(1).toNanos();
    clock = () -> later;
  }

  /** The gateway actor does nothing until the caller completes the result. */
  CompletableFuture<Void> pauseTheGateway() {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    gateway.tell(new Gateway.Run(resumed::join));
    return resumed;
  }

  /** Waits until so many operations wait for their answers. */
  void awaitInFlight(int count) {
    kit.createTestProbe()
        .awaitAssert(() ->
            assertThat(get("/metrics").body().lines())
                .contains("folkmoot_gateway_in_flight " + count + ".0"));
  }

  /** Sends a write that the engine never answers, and returns its status. */
  CompletableFuture<Integer> putUnanswered(String body) {
    return CompletableFuture.supplyAsync(
        () -> put("/key/!silence", body).statusCode(), task -> new Thread(task).start());
  }

  private static Served leader(String node) {
    return new Served(node, Role.LEADER, Optional.of(node));
  }

  /** {@code headers} are names and values in turn. */
  HttpResponse<String> send(String method, String path, String body, String... headers) {
    return send(method, path, body.getBytes(StandardCharsets.UTF_8), headers);
  }

  HttpResponse<String> send(String method, String path, byte[] body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
            .timeout(PATIENCE)
            .method(
                method,
                body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    for (int i = 0; i < headers.length; i += 2) request.header(headers[i], headers[i + 1]);
    try {
      return client.send(request.build(), BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(method + " " + path, failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  HttpResponse<String> get(String path, String... headers) {
    return send("GET", path, "", headers);
  }

  HttpResponse<String> put(String path, String body, String... headers) {
    return send("PUT", path, body, headers);
  }

  /** Sends {@code bytes} as they are and reads until the server closes. */
  String raw(String bytes) {
    try (Socket socket = open()) {
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
      return readAll(socket);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  Socket open() throws IOException {
    Socket socket = new Socket("127.0.0.1", port());
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }

  static String readAll(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  static JsonNode json(HttpResponse<String> response) {
    return json(response.body());
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException invalid) {
      throw new UncheckedIOException("no JSON: " + text, invalid);
    }
  }

  int port() {
    return server.address().getPort();
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
    meters.close();
  }
}
