package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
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
  private static final int VALUE_BYTES = 1 << 20;
  private static final int STEPS = 128;
  private static final String KEYSPACE = "/v1/keyspaces/default";
  private static final String ONE_STEP = "\"then\":[{\"delete\":{\"key\":\"none\"}}]";
  private static final String TIMEOUT = "-Dfolkmoot.gateway.server.body-timeout=30s";
  private static final Map<String, String> ALONE =
      Map.of("PEERS", "", "WRITE_QUORUM", "", "READ_QUORUM", "");

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(3, "-Xmx152m", LocalClusterExtension.PATIENT, TIMEOUT);

  private record Burst(int clients, String method, String target, String body) {}

  private final Random random = new Random(SEED);
  private final String largest = text(VALUE_BYTES);
  private final RawNode node = new RawNode(ground, 1);
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  @Test
  void theLargestRequestsEndNoNode() throws IOException {
    start();
    for (int key = 0; key < STEPS; key++) served("PUT", "/key/large-" + key, largest);
    served("PUT", "/key/quarter", text(VALUE_BYTES / 4));
    served("POST", "/v1/streams/large/events", events(1, VALUE_BYTES - 1000));
    served("POST", KEYSPACE + "/txn", extendAll());
    String dense = "[" + "1,".repeat(VALUE_BYTES / 2 - 100) + "1]";
    served("PUT", "/key/dense", dense);
    String isEqual =
        "{\"compare\":[{\"key\":\"dense\",\"op\":\"eq\",\"value\":"
            + dense
            + "}],"
            + ONE_STEP
            + "}";
    assertThat(served("POST", KEYSPACE + "/txn", isEqual).text()).contains("\"succeeded\":true");

    JsonNode page = served("GET", KEYSPACE + "/keys?values=false&limit=1000", "").json();
    assertThat(page.path("items").size()).isBetween(1, 17);

    List<Burst> bursts = bursts();
    Collections.shuffle(bursts, random);
    for (int first = 0; first < bursts.size(); first += 3)
      sendAtOnce(bursts.subList(first, Math.min(bursts.size(), first + 3)));
    String shortUpdates = "{\"updates\":{" + list(10_000, "\"many-#\":1", ",") + "}}";
    sendAtOnce(List.of(new Burst(100, "POST", KEYSPACE + "/batch", shortUpdates)));
    askWithoutReading();

    node.kill();
    start();
    for (int key = 0; key < STEPS; key += 9)
      assertThat(served("GET", "/key/large-" + key, "").text().contains(largest)).isTrue();
    Poll.until(
        "the range is empty",
        () ->
            !served("DELETE", KEYSPACE + "/keys?prefix=large-", "")
                .json()
                .path("more")
                .asBoolean());
    assertThat(served("GET", KEYSPACE + "/keys?prefix=large-", "").json().path("items")).isEmpty();
  }

  private List<Burst> bursts() {
    String compareAll = list(STEPS, "{\"key\":\"large-#\",\"op\":\"eq\",\"value\":1}", ",");
    String getAll = list(STEPS, "{\"get\":{\"key\":\"large-#\"}}", ",");
    String incrementAll = list(STEPS, "{\"increment\":{\"key\":\"large-#\",\"by\":1}}", ",");
    String updates = list(10_000, "\"many-#\":" + text(85), ",");
    String lines = list(7, "{\"id\":#,\"method\":\"GET\",\"path\":\"/key/large-#\"}", "\n");
    return new ArrayList<>(
        List.of(
            new Burst(250, "GET", "/key/large-1", ""),
            new Burst(60, "PUT", "/key/replaced?ttl=600000", largest),
            new Burst(100, "GET", KEYSPACE + "/keys?limit=1000", ""),
            new Burst(8, "GET", KEYSPACE + "/keys?values=false&limit=1000", ""),
            new Burst(8, "GET", KEYSPACE + "/keys?prefix=large&values=false&reverse=true", ""),
            new Burst(8, "GET", KEYSPACE + "/export?partition=0", ""),
            new Burst(8, "GET", "/status", ""),
            new Burst(3, "POST", KEYSPACE + "/txn", extendAll()),
            new Burst(
                2,
                "POST",
                KEYSPACE + "/txn",
                "{\"compare\":[" + compareAll + "]," + ONE_STEP + "}"),
            new Burst(8, "POST", KEYSPACE + "/txn", "{\"then\":[" + getAll + "]}"),
            new Burst(8, "POST", KEYSPACE + "/txn", "{\"then\":[" + incrementAll + "]}"),
            new Burst(
                300, "POST", KEYSPACE + "/txn", "{\"then\":[{\"get\":{\"key\":\"quarter\"}}]}"),
            new Burst(30, "POST", KEYSPACE + "/batch", "{\"updates\":{" + updates + "}}"),
            new Burst(8, "DELETE", KEYSPACE + "/keys?prefix=many-", ""),
            new Burst(30, "POST", "/v1/streams/many/events", events(100, 10_000)),
            new Burst(100, "GET", "/v1/streams/large/events", ""),
            new Burst(30, "POST", "/v1/multi", lines)));
  }

  private void sendAtOnce(List<Burst> bursts) {
    bursts.forEach(burst -> System.out.println(burst.clients() + " clients: " + burst.target()));
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (Burst burst : bursts)
      for (int client = 0; client < burst.clients(); client++)
        calls.add(CompletableFuture.runAsync(() -> send(burst), threads));
    Poll.until(
        "all requests are answered",
        () -> {
          served("PUT", "/key/small", "1");
          return calls.stream().allMatch(CompletableFuture::isDone);
        });
    calls.forEach(CompletableFuture::join);
  }

  private void send(Burst burst) {
    HttpAnswer answer = Http.send(node.port(), burst.method(), burst.target(), burst.body());
    if (!answer.ok())
      assertThat(answer.status())
          .as("seed %d, %s: %s", SEED, burst.target(), answer.text())
          .isIn(408, 409, 413, 429, 503, 504);
  }

  /** Each connection asks for more than the operating system takes, so the node holds an answer. */
  private void askWithoutReading() throws IOException {
    byte[] requests =
        "GET /key/large-1 HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(5).getBytes(UTF_8);
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int client = 0; client < 100; client++) {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
        sockets.add(socket);
        socket.getOutputStream().write(requests);
      }
      Poll.until(
          "a large read is refused", () -> Http.get(node.port(), "/key/large-2").status() == 429);
      served("GET", "/key/small", "");
    } finally {
      for (Socket socket : sockets) socket.close();
    }
    served("GET", "/key/large-2", "");
  }

  /** Repeats a request while the node is busy. */
  private HttpAnswer served(String method, String target, String body) {
    AtomicReference<HttpAnswer> last = new AtomicReference<>();
    Poll.until(
        target,
        () -> {
          last.set(Http.send(node.port(), method, target, body));
          return !List.of(429, 503, 504).contains(last.get().status());
        });
    assertThat(last.get().ok()).as(() -> target + ": " + last.get().text()).isTrue();
    return last.get();
  }

  private void start() {
    node.start(ALONE);
    Poll.until(node::log, node::isReady);
  }

  private static String extendAll() {
    return "{\"then\":["
        + list(STEPS, "{\"extend\":{\"key\":\"large-#\",\"ttl\":3600000}}", ",")
        + "]}";
  }

  private String events(int count, int bytes) {
    return "{\"events\":["
        + list(count, "{\"type\":\"t\",\"data\":" + text(bytes) + "}", ",")
        + "]}";
  }

  private static String list(int count, String template, String separator) {
    return IntStream.range(0, count)
        .mapToObj(number -> template.replace("#", Integer.toString(number)))
        .collect(Collectors.joining(separator));
  }

  /** Returns a JSON string of this size that cannot be compressed much. */
  private String text(int bytes) {
    byte[] noise = new byte[bytes];
    random.nextBytes(noise);
    return '"' + Base64.getEncoder().encodeToString(noise).substring(0, bytes - 2) + '"';
  }
}
