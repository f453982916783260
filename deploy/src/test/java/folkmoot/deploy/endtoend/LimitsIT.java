package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.LargestRequests.CRDT;
import static folkmoot.deploy.endtoend.LargestRequests.ENTITIES;
import static folkmoot.deploy.endtoend.LargestRequests.PLAIN;
import static folkmoot.deploy.endtoend.LargestRequests.SIBLINGS;
import static folkmoot.deploy.endtoend.LargestRequests.STEPS;
import static folkmoot.deploy.endtoend.LargestRequests.WIDE;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.Endpoint;
import folkmoot.deploy.endtoend.LargestRequests.Burst;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A node with the least heap gets the largest requests of every kind, many at once. It serves or
 * refuses each, takes small puts meanwhile, and can apply its log again after a kill.
 */
@Tag("long")
class LimitsIT {
  private static final long SEED = Long.getLong("folkmoot.seed", 1);

  private static final int KINDS_AT_ONCE = Integer.getInteger("folkmoot.kinds", 6);

  private static final String SMALL_KEY = "/v1/keyspaces/small/keys/small";

  /** The first two come when a pause for garbage collection has ended a leadership. */
  private static final List<String> LATE =
      List.of(
          "no_leader",
          "unavailable",
          "timeout",
          "request_timeout",
          "write_quorum_not_reached",
          "read_quorum_not_reached");

  private static final List<String> REFUSED =
      List.of("too_large", "results_too_large", "not_an_integer", "crdt_full", "lock_held");

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(
          3,
          "-Xmx152m",
          LocalClusterExtension.PATIENT,
          "-Dfolkmoot.gateway.server.body-timeout=30s",
          // Else a node that collects garbage closes a pooled connection with an unread request.
          "-Dfolkmoot.gateway.server.idle-timeout=10m",
          "-Dfolkmoot.raft.slow-disk-timeout=10m");

  private final Random random = new Random(SEED);
  private final LargestRequests requests = new LargestRequests(random);
  private final RawNode node = new RawNode(ground, 1);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, String> wrongAnswers = new ConcurrentSkipListMap<>();

  @AfterEach
  void stop() {
    threads.shutdownNow();
    assertThat(wrongAnswers).as("seed %d", SEED).isEmpty();
  }

  @Test
  void theLargestRequestsEndNoNode() throws IOException {
    PluginJar.install(LargeEntities.class, ground.file("plugins"));
    start();
    prepare(requests.preparations());
    assertThat(served("POST", PLAIN + "/txn", requests.denseComparison()).text())
        .contains("\"succeeded\":true");
    JsonNode page = served("GET", PLAIN + "/keys?values=false&limit=1000", "").json();
    assertThat(page.path("items").size()).isBetween(1, 17);

    long beforeLast8 =
        served("GET", "/key/large-" + (STEPS - 9), "").json().path("version").asLong();
    // Refused and disconnected clients hold nothing, so more of them keep coming.
    askWithoutReading(100, 400, "/key/large-1", this::refusesLargeReads);
    askWithoutReading(200, 200, PLAIN + "/watch?from=" + beforeLast8, watchesStandStill());
    putUntil("a subscription is ended", this::endsOneOfManySubscriptions);
    sendInRounds(requests.bursts());
    sendAtOnce(requests.bundles());

    node.kill();
    start();
    for (int key = 0; key < STEPS; key += 9) {
      assertHasLargest("/key/large-" + key);
      assertHasLargest(WIDE + "/keys/large-" + key / 2);
    }
    assertThat(served("GET", SIBLINGS + "/keys/conflict", "").json().path("siblings")).hasSize(4);
    served("GET", CRDT + "/keys/text-0", "");
    String parked = served("GET", ENTITIES + "/parked", "").json().at("/parked/0/id").asText();
    served("POST", ENTITIES + "/parked/" + parked + "/retry", "");
    Poll.until(
        "the range is empty",
        () -> !served("DELETE", PLAIN + "/keys?prefix=large-", "").json().path("more").asBoolean());
    assertThat(served("GET", PLAIN + "/keys?prefix=large-", "").json().path("items")).isEmpty();
  }

  private void start() {
    node.start(Map.of("PEERS", "", "PLUGINS_DIR", ground.file("plugins").toString()));
    Poll.until(node::log, node::isReady);
  }

  private void prepare(List<Burst> writes) {
    for (Burst write : writes)
      for (int client = 0; client < write.clients(); client++)
        served(write.method(), write.target(client), write.body(client));
  }

  private void sendInRounds(List<Burst> bursts) {
    List<Burst> shuffled = new ArrayList<>(bursts);
    Collections.shuffle(shuffled, random);
    for (int first = 0; first < shuffled.size(); first += KINDS_AT_ONCE)
      sendAtOnce(shuffled.subList(first, Math.min(shuffled.size(), first + KINDS_AT_ONCE)));
  }

  private void sendAtOnce(List<Burst> bursts) {
    System.out.println("seed " + SEED + ": " + bursts);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (Burst burst : bursts)
      IntStream.range(0, burst.clients())
          .forEach(
              client -> calls.add(CompletableFuture.runAsync(() -> send(burst, client), threads)));
    putUntil("all requests are answered", () -> calls.stream().allMatch(CompletableFuture::isDone));
    calls.forEach(CompletableFuture::join);
  }

  private void send(Burst burst, int client) {
    HttpAnswer answer = exchange(burst.method(), burst.target(client), burst.body(client));
    if (answer.ok() || answer.status() == 429) return;
    // The client of the tests takes only JSON for a success.
    if (burst.target().contains("/bundles/") && answer.text().contains("with the status 200"))
      return;
    if (!LATE.contains(code(answer)) && !REFUSED.contains(code(answer)))
      wrongAnswers.putIfAbsent(burst + ", " + code(answer), answer.text());
  }

  /** A small put may be late on a slow machine, but the large requests must leave it room. */
  private void putUntil(String what, Callable<Boolean> condition) {
    Poll.until(
        what,
        () -> {
          HttpAnswer answer = Http.put(node.port(), SMALL_KEY, "1");
          if (!answer.ok() && !LATE.contains(code(answer)))
            wrongAnswers.putIfAbsent("a small put, " + code(answer), answer.text());
          return answer.ok() && condition.call();
        });
  }

  /** Each connection asks for more than the operating system takes, so the node holds the rest. */
  private void askWithoutReading(
      int clients, int mostClients, String target, Callable<Boolean> isStuck) throws IOException {
    String pipelined = ("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n").repeat(5);
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int client = 0; client < clients; client++) sockets.add(sent(pipelined));
      putUntil(
          "the clients of " + target + " are stuck",
          () -> {
            if (sockets.size() < mostClients) sockets.add(sent(pipelined));
            return isStuck.call();
          });
    } finally {
      for (Socket socket : sockets) socket.close();
    }
    assertHasLargest("/key/large-2");
  }

  /** Each stream is longer than a socket takes, so the node must hold or end those that wait. */
  private boolean endsOneOfManySubscriptions() throws IOException {
    String request =
        "GET "
            + LargestRequests.JOURNAL
            + "/streams/large/subscribe?follow=false HTTP/1.1\r\n"
            + "Host: localhost\r\n"
            + "Connection: close\r\n\r\n";
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int client = 0; client < 60; client++) sockets.add(sent(request));
      boolean isOneEnded = false;
      for (Socket socket : sockets) isOneEnded |= endsAsBusy(socket);
      return isOneEnded;
    } finally {
      for (Socket socket : sockets) socket.close();
    }
  }

  /** The node disconnects a client that has read nothing for 3 s while others need the memory. */
  private static boolean endsAsBusy(Socket socket) throws IOException {
    try {
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .contains("{\"reason\":\"busy\"}");
    } catch (SocketException reset) {
      return false;
    }
  }

  private Socket sent(String request) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(64 << 10);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()));
    socket.getOutputStream().write(request.getBytes(UTF_8));
    return socket;
  }

  private boolean refusesLargeReads() {
    return Http.get(node.port(), "/key/large-2").status() == 429;
  }

  /** Returns a condition that holds when watches have got events, and have stopped getting any. */
  private Callable<Boolean> watchesStandStill() {
    String atFirst = eventsOfWatches();
    AtomicReference<String> last = new AtomicReference<>();
    return () -> {
      String now = eventsOfWatches();
      return now.equals(last.getAndSet(now)) && !now.equals(atFirst);
    };
  }

  private String eventsOfWatches() {
    return served("GET", "/metrics", "")
        .text()
        .lines()
        .filter(line -> line.startsWith("folkmoot_watch_events_total"))
        .findFirst()
        .orElseThrow();
  }

  private void assertHasLargest(String key) {
    assertThat(served("GET", key, "").text().contains(requests.largest)).as(key).isTrue();
  }

  /** Repeats a request while the node is busy. */
  private HttpAnswer served(String method, String target, String body) {
    AtomicReference<HttpAnswer> last = new AtomicReference<>();
    Poll.until(
        target,
        () -> {
          last.set(exchange(method, target, body));
          return !List.of(429, 503, 504).contains(last.get().status());
        });
    assertThat(last.get().ok()).as(() -> target + ": " + last.get().text()).isTrue();
    return last.get();
  }

  private HttpAnswer exchange(String method, String target, String body) {
    if (!target.contains("/subscribe")) return Http.send(node.port(), method, target, body);
    List<String> lines = new ArrayList<>();
    try (HttpConnection connection = HttpConnection.open(Endpoint.local(node.port()), PATIENCE)) {
      return connection
          .follow(target, PATIENCE, PATIENCE, lines::add)
          .orElseGet(
              () -> new HttpAnswer(200, new TreeMap<>(), String.join("\n", lines).getBytes(UTF_8)));
    } catch (IOException failed) {
      throw new UncheckedIOException(target, failed);
    }
  }

  private static String code(HttpAnswer answer) {
    return answer.json().path("code").asText();
  }
}
