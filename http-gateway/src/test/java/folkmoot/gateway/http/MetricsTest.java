package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code GET /metrics} tells of the gateway itself. */
@Tag("slow")
@Tag("long")
class MetricsTest {

  @Test
  void theAnswerIsPrometheusTextAndTheRouteIsLikeOthers() {
    try (GatewayServerFixture door = new GatewayServerFixture()) {
      HttpResponse<String> got = door.get("/metrics");
      assertThat(got.statusCode()).isEqualTo(200);
      assertThat(got.headers().firstValue("Content-Type").orElse("").replace(" ", ""))
          .isEqualToIgnoringCase("text/plain;version=0.0.4;charset=utf-8");
      assertThat(got.headers().firstValue("X-Served-By")).contains("node-1");
      assertThat(got.body()).contains("\n# TYPE jvm_memory_used_bytes gauge\n");
      HttpResponse<String> head = door.send("HEAD", "/metrics", "");
      assertThat(head.statusCode()).isEqualTo(200);
      assertThat(head.body()).isEmpty();
      HttpResponse<String> post = door.send("POST", "/metrics", "");
      assertThat(post.statusCode()).isEqualTo(405);
      assertThat(post.headers().firstValue("Allow")).contains("GET, HEAD, OPTIONS");
    }
  }

  @Test
  void requestsAreCountedByRouteMethodAndStatus() {
    try (GatewayServerFixture door = new GatewayServerFixture("leader-wait = 50 ms")) {
      long begun = System.nanoTime();
      for (int i = 0; i < 3; i++) door.put("/key/a" + i, "1");
      door.get("/key/nowhere");
      door.send("HEAD", "/key/a1", "");
      door.put("/key/!unavailable", "1");
      door.put("/v1/keyspaces/default/keys/batch", "1");
      door.send("POST", "/v1/keyspaces/default/batch", "{\"updates\":{\"a\":1}}");
      door.get("/v1/faults/none");
      door.get("/v1/nothing");
      assertThat(requests(door, "/key/{key}", "PUT", 200)).contains(3.0);
      assertThat(requests(door, "/key/{key}", "GET", 404)).contains(1.0);
      assertThat(requests(door, "/key/{key}", "GET", 200)).contains(1.0);
      assertThat(requests(door, "/key/{key}", "PUT", 503)).contains(1.0);
      assertThat(requests(door, "/v1/keyspaces/{keyspace}/keys/{key}", "PUT", 200)).contains(1.0);
      assertThat(requests(door, "/v1/keyspaces/{keyspace}/batch", "POST", 200)).contains(1.0);
      assertThat(requests(door, "/v1/faults/{id}", "GET", 404)).contains(1.0);
      assertThat(requests(door, "other", "GET", 404)).contains(1.0);
      String puts = "{method=\"PUT\",route=\"/key/{key}\"}";
      assertThat(sample(door, "folkmoot_http_request_latency_seconds_count" + puts)).contains(4.0);
      assertThat(sample(door, "folkmoot_http_request_latency_seconds_sum" + puts).orElseThrow())
          .isBetween(0.02, (System.nanoTime() - begun) / 1e9);
    }
  }

  @Test
  void nothingThatUsersChooseBecomesALabel() {
    try (GatewayServerFixture door = new GatewayServerFixture()) {
      door.put("/key/chosen-by-a-user", "1");
      door.get("/chosen-by-a-user");
      door.get("/v1/keyspaces/chosen-by-a-user/keys/chosen-by-a-user");
      door.get("/v1/faults/chosen-by-a-user");
      door.raw("PROPFIND /key/a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
      assertThat(door.get("/metrics").body()).doesNotContain("chosen").doesNotContain("PROPFIND");
    }
  }

  @Test
  void whatEndsWithoutSuccessIsCountedByReason() {
    try (GatewayServerFixture door = new GatewayServerFixture("leader-wait = 50 ms")) {
      door.put("/key/!unavailable", "1");
      door.put("/key/!no-leader", "1");
      door.put("/key/!overloaded", "1");
      door.put("/key/!refused", "1");
      door.put("/key/!unknown?timeout=50", "1");
      door.put("/key/!silence?timeout=50", "1");
      for (String reason : new String[] {"unavailable", "no_leader", "overloaded", "invalid"})
        assertThat(refusals(door, reason)).as(reason).contains(1.0);
      // A write whose fate is not known is tried again until its time is over.
      assertThat(refusals(door, "timeout")).contains(2.0);
      assertThat(refusals(door, "stopped")).contains(0.0);
      assertThat(sample(door, "folkmoot_gateway_pauses_total").orElseThrow()).isPositive();
    }
  }

  @Test
  void whatIsUnderWayShowsAndGoesAway() {
    try (GatewayServerFixture door = new GatewayServerFixture("max-in-flight = 1")) {
      door.stopTheClock();
      CompletableFuture<Integer> waiting = door.putUnanswered("1");
      door.awaitInFlight(1);
      assertThat(door.put("/key/a", "1").statusCode()).isEqualTo(429);
      assertThat(sample(door, "folkmoot_gateway_door_refusals_total{limit=\"requests_in_flight\"}"))
          .contains(1.0);
      door.passAllDeadlines();
      assertThat(waiting.join()).isEqualTo(504);
      door.awaitInFlight(0);
    }
  }

  private static Optional<Double> requests(
      GatewayServerFixture server, String route, String method, int status) {
    return sample(
        server,
        "folkmoot_http_requests_total{method=\"%s\",route=\"%s\",status=\"%d\"}"
            .formatted(method, route, status));
  }

  private static Optional<Double> refusals(GatewayServerFixture server, String reason) {
    return sample(server, "folkmoot_gateway_refusals_total{reason=\"%s\"}".formatted(reason));
  }

  private static Optional<Double> sample(GatewayServerFixture server, String series) {
    return server
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .map(line -> Double.valueOf(line.substring(series.length() + 1)))
        .findFirst();
  }
}
