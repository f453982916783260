package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Past a limit the door says so at once, names it, and lets in again as soon as there is room. */
@Tag("slow")
@Tag("long")
class OverloadTest {
  private static void refused(HttpResponse<String> response, String limit) {
    assertThat(response.statusCode()).isEqualTo(429);
    assertThat(json(response).get("code").asText()).isEqualTo(limit);
    assertThat(json(response).get("outcome").asText()).isEqualTo("not_applied");
    assertThat(Long.parseLong(response.headers().firstValue("Retry-After").orElse("0")))
        .isPositive();
  }

  @Test
  void aClientThatUpdatesOneKeyAllTheTimeDoesNotStarveAThousandOthers() {
    try (GatewayServerFixture door =
        new GatewayServerFixture("client-rate = 5", "client-burst = 10")) {
      long begun = System.nanoTime();
      int hotServed = 0;
      int othersServed = 0;
      for (int other = 0; other < 1000; other++) {
        if (other % 10 == 0) {
          HttpResponse<String> hot = door.put("/key/hot", "1", "X-Client-Id", "greedy");
          if (hot.statusCode() == 200) hotServed++;
          else refused(hot, "client_rate");
        }
        HttpResponse<String> put =
            door.put("/key/other-" + other, "1", "X-Client-Id", "client-" + other);
        if (put.statusCode() == 200) othersServed++;
      }
      assertThat(othersServed).isEqualTo(1000);
      for (int i = 0; i < 100; i++) {
        if (door.put("/key/hot", "1", "X-Client-Id", "greedy").statusCode() == 200) hotServed++;
      }
      assertThat(hotServed).isBetween(10, 10 + (int) (5 * secondsSince(begun)));
      assertThat(door.get("/status").statusCode()).as("operators are not counted").isEqualTo(200);
    }
  }

  @Test
  void withoutANameAClientIsItsAddress() {
    try (GatewayServerFixture door =
        new GatewayServerFixture("client-rate = 1", "client-burst = 1")) {
      // This loads the classes, which may take the second in which a client is refused.
      door.put("/key/a", "1", "X-Client-Id", "first");
      long begun = System.nanoTime();
      assertThat(door.put("/key/a", "1").statusCode()).isEqualTo(200);
      refusedAtFirst(door.put("/key/a", "1"), begun);
      refusedAtFirst(door.put("/key/a", "1", "X-Client-Id", ""), begun);
      refusedAtFirst(door.put("/key/a", "1", "Remote-Address", "192.0.2.1"), begun);
      assertThat(door.put("/key/a", "1", "X-Client-Id", "me").statusCode()).isEqualTo(200);
      String name = "x".repeat(128);
      begun = System.nanoTime();
      assertThat(door.put("/key/a", "1", "X-Client-Id", name + "a").statusCode()).isEqualTo(200);
      refusedAtFirst(door.put("/key/a", "1", "X-Client-Id", name + "b"), begun);
    }
  }

  /** Eight are held by an engine that is silent; then there is room again. */
  @Test
  void asManyRequestsAsMayWaitAreHeldAndNoMore() {
    try (GatewayServerFixture door = new GatewayServerFixture("max-in-flight = 8")) {
      // The first write opens a session, which takes one of the places meanwhile.
      assertThat(door.put("/key/a", "1").statusCode()).isEqualTo(200);
      door.stopTheClock();
      List<CompletableFuture<Integer>> held =
          Stream.generate(() -> door.putUnanswered("1")).limit(8).toList();
      door.awaitInFlight(8);
      refused(door.put("/key/a", "1"), "requests_in_flight");
      door.passAllDeadlines();
      assertThat(held.stream().map(CompletableFuture::join)).containsOnly(504);
      assertThat(door.put("/key/a", "1").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void bodiesAreHeldUpToALimit() {
    String large = "\"" + "x".repeat(700_000) + "\"";
    try (GatewayServerFixture door = new GatewayServerFixture("max-held-bytes = 1 MiB")) {
      door.stopTheClock();
      CompletableFuture<Integer> held = door.putUnanswered(large);
      door.awaitInFlight(1);
      refused(door.put("/key/a", large), "held_bytes");
      assertThat(door.put("/key/a", "1").statusCode()).as("small ones fit").isEqualTo(200);
      door.passAllDeadlines();
      assertThat(held.join()).isEqualTo(504);
      assertThat(door.put("/key/a", large).statusCode()).isEqualTo(200);
    }
  }

  /** The client has had its only token since {@code begun}, and gets the next after a second. */
  private static void refusedAtFirst(HttpResponse<String> response, long begun) {
    if (response.statusCode() == 200) assertThat(secondsSince(begun)).isGreaterThanOrEqualTo(1);
    else refused(response, "client_rate");
  }

  private static double secondsSince(long begun) {
    return (System.nanoTime() - begun) / 1e9;
  }
}
