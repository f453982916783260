package folkmoot.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Requests that wait and subscriptions are bounded, leave nothing behind, and end with their node.
 */
@Tag("slow")
@Tag("long")
@Timeout(600)
class ServiceLimitsTest {
  /**
   * It ends before the longest wait for a lock, so a waiter is not answered by its own deadline.
   */
  private static final Duration DRAIN = Duration.ofSeconds(20);

  private static final String SUBSCRIBE = "/v1/streams/s/subscribe";
  private static final String LOCK = "/v1/locks/a";
  private static final String WAITER = "{\"owner\":\"a\",\"ttlMs\":9,\"waitMs\":30000}";

  @Test
  void aWaiterLeavesRoomForTheReleaseAndIsAnsweredWhenTheNodeStops() {
    try (GatewayServerFixture node = new GatewayServerFixture("max-in-flight = 4")) {
      JsonNode token = GatewayServerFixture.json(node.put(LOCK, WAITER)).get("fencingToken");
      CompletableFuture<List<Integer>> statuses = twoWaiters(node);
      assertThat(node.send("DELETE", LOCK + "?fencingToken=" + token, "").statusCode())
          .isEqualTo(200);
      assertThat(statuses.join()).containsExactlyInAnyOrder(200, 429);
      statuses = twoWaiters(node);
      node.server.drain(DRAIN);
      assertThat(statuses.join()).containsExactlyInAnyOrder(409, 429);
    }
  }

  /** Returns when one of them is refused, so the other has the only place. */
  private static CompletableFuture<List<Integer>> twoWaiters(GatewayServerFixture node) {
    List<CompletableFuture<HttpResponse<String>>> both =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(
                    () -> node.put(LOCK, WAITER), task -> new Thread(task).start()))
            .limit(2)
            .toList();
    assertThat(both.get(0).applyToEither(both.get(1), HttpResponse::body).join())
        .contains("waiting_requests");
    return both.get(0)
        .thenCombine(both.get(1), (one, other) -> List.of(one.statusCode(), other.statusCode()));
  }

  @Test
  void aSubscriptionHasItsPlaceAndItsActorOnlyWhileItsClientIsThere() throws IOException {
    try (GatewayServerFixture node = new GatewayServerFixture("server.max-connections = 15")) {
      append(node);
      for (int i = 0; i < 20; i++)
        assertThat(node.send("HEAD", SUBSCRIBE, "").statusCode()).isEqualTo(200);
      try (Socket first = node.open()) {
        subscribe(first);
        assertThat(node.kit.system().printTree()).containsOnlyOnce("subscription-");
        assertThat(node.get(SUBSCRIBE).statusCode()).isEqualTo(429);
        assertThat(node.get(SUBSCRIBE, "Accept", "text/event-stream").body())
            .contains("event: refused", "subscriptions");
      }
      // The server notices that a client has gone when it writes to it.
      node.kit
          .createTestProbe()
          .awaitAssert(() -> {
            append(node);
            return assertThat(node.kit.system().printTree()).doesNotContain("subscription-");
          });
      try (Socket second = node.open()) {
        BufferedReader lines = subscribe(second);
        node.server.drain(DRAIN);
        assertThat(lines.lines().filter(line -> line.contains("reason")).findFirst())
            .contains("data: {\"reason\":\"stopping\"}");
      }
    }
  }

  private static void append(GatewayServerFixture node) {
    node.send("POST", "/v1/streams/s/events", "{\"events\":[{\"type\":\"a\"}]}");
  }

  /** Returns after the first event. */
  private static BufferedReader subscribe(Socket socket) throws IOException {
    socket
        .getOutputStream()
        .write(("GET " + SUBSCRIBE + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    assertThat(lines.lines().anyMatch("event: event"::equals)).isTrue();
    return lines;
  }
}
