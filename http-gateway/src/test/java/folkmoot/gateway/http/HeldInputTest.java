package folkmoot.gateway.http;

import static folkmoot.gateway.TestSettings.PATIENCE;
import static folkmoot.gateway.http.GatewayServerFixture.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input that stays in the heap counts in a share until it is gone. */
@Tag("slow")
@Tag("long")
class HeldInputTest {
  private static final int LIMIT = 60_000;
  private static final String LARGE_HEADERS = ("X-Large: " + "y".repeat(8000) + "\r\n").repeat(12);
  private static final String LARGE_HEAD =
      "GET /status HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + LARGE_HEADERS;
  private static final String LARGE_KEYSPACE = "{\"name\":\"default\"" + " ".repeat(60_000) + "}";
  private static final String SLOW_POST =
      "POST /v1/advise HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n{";
  private static GatewayServerFixture door;
  private static HeapAccount input;

  @BeforeAll
  static void start() {
    door = new GatewayServerFixture("server { body-timeout = 3 minutes, idle-timeout = 1 h }");
    input = door.heap.account(Share.HTTP_INPUT);
  }

  @AfterAll
  static void stop() {
    door.close();
  }

  private static void awaitUse(HeapAccount share, long least, long most) {
    door.kit
        .createTestProbe()
        .awaitAssert(PATIENCE, () -> assertThat(share.used()).isBetween(least, most));
  }

  private static Socket send(String text) throws IOException {
    Socket socket = door.open();
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private static void leave(Socket socket) throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }

  static Stream<String> unfinished() {
    String put = "PUT /key/a HTTP/1.1\r\nHost: localhost\r\n";
    return Stream.of(
        SLOW_POST,
        LARGE_HEAD,
        put + LARGE_HEADERS + "Content-Length: 2\r\n\r\n1",
        put + "Transfer-Encoding: chunked\r\n\r\nf0000\r\n" + "1".repeat(150_000));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("unfinished")
  void unfinishedInputCountsUntilItsConnectionCloses(String text) throws IOException {
    input.limitTo(1 << 20);
    Socket slow = send(text);
    try (slow) {
      awaitUse(input, LIMIT, 160_000);
    }
    awaitUse(input, 0, 0);
  }

  @Test
  void aFullShareKeepsOnlyLargeInputOut() throws IOException {
    input.limitTo(LIMIT);
    Socket slow = send(SLOW_POST);
    try (slow) {
      awaitUse(input, LIMIT, 160_000);

      HttpResponse<String> refused = door.send("POST", "/v1/keyspaces", LARGE_KEYSPACE);
      assertThat(refused.statusCode()).isEqualTo(429);
      assertThat(json(refused).path("share").asText()).isEqualTo("http_input");
      assertThatThrownBy(() -> door.raw(LARGE_HEAD + "\r\n"))
          .isInstanceOf(UncheckedIOException.class)
          .hasCauseInstanceOf(SocketException.class);
      assertThat(door.get("/health/live").statusCode()).isEqualTo(200);
      assertThat(door.send("POST", "/v1/advise", "{}").statusCode()).isNotEqualTo(429);
      assertThat(door.put("/key/b", '"' + "x".repeat(500_000) + '"').statusCode()).isEqualTo(200);
    }
    awaitUse(input, 0, 0);
  }

  @Test
  void largeInputOfOperatorsGetsThroughWhileOtherWorkFillsTheHeap() throws IOException {
    input.limitTo(1 << 20);
    HeapAccount others = door.heap.account(Share.LINKS);
    others.add(HeapShares.SMALLEST.heapBytes());
    Socket slow = send(LARGE_HEAD);
    try (slow) {
      awaitUse(input, LIMIT, 160_000);
      assertThat(door.raw(LARGE_HEAD + "\r\n")).startsWith("HTTP/1.1 200");
      assertThat(door.send("POST", "/v1/keyspaces", LARGE_KEYSPACE).statusCode()).isIn(200, 409);
    } finally {
      others.add(-HeapShares.SMALLEST.heapBytes());
    }
    awaitUse(input, 0, 0);
  }

  @ParameterizedTest(name = "the client leaves: {0}")
  @ValueSource(booleans = {true, false})
  void linesThatWaitCountAfterTheHeadOfTheAnswer(boolean leaves) throws IOException {
    String lines =
        IntStream.range(0, 256)
            .mapToObj(id ->
                "{\"id\":%d,\"method\":\"PUT\",\"path\":\"/key/!silence\",\"body\":\"\\\"%s\\\"\"}\n"
                    .formatted(id, "x".repeat(1000)))
            .collect(Collectors.joining());
    HeapAccount bodies = door.heap.account(Share.REQUEST_BODIES);
    door.stopTheClock();
    Socket client =
        send(
            "POST /v1/multi HTTP/1.1\r\nHost: localhost\r\nContent-Length: "
                + lines.length()
                + "\r\n\r\n"
                + lines);
    try (client) {
      assertThat(client.getInputStream().readNBytes(12))
          .asString(ISO_8859_1)
          .isEqualTo("HTTP/1.1 200");
      assertThat(bodies.used()).isGreaterThan(5 * 256 * 1000);
      if (leaves) {
        leave(client);
        // Only the 64 lines that run are left.
        awaitUse(bodies, 0, 5 * 65 * 1000);
      }
      door.kit
          .createTestProbe()
          .awaitAssert(
              PATIENCE,
              () -> {
                door.passAllDeadlines();
                return assertThat(bodies.used()).isZero();
              });
    }
  }
}
