package folkmoot.gateway.http;

import static folkmoot.gateway.http.GatewayServerFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The routes about entities check a request in a fixed order, and pass on why a partition fails.
 */
class EntityRequestsTest {
  private static final String CALL = "0-1-job-entity-" + "0".repeat(32);

  private static GatewayServerFixture door;

  @BeforeAll
  static void createKeyspace() {
    door = new GatewayServerFixture();
    String keyspace = "{\"name\":\"refusing\",\"content\":\"entities\"}";
    assertThat(door.send("POST", "/v1/keyspaces", keyspace).statusCode()).isEqualTo(201);
  }

  @AfterAll
  static void close() {
    door.close();
  }

  private static HttpResponse<String> send(String request, String... headers) {
    String[] parts = request.replace("CALL", CALL).split(" ", 2);
    return door.send(parts[0], "/v1/keyspaces/refusing/" + parts[1], "", headers);
  }

  @ParameterizedTest
  @CsvSource({
    "GET parked",
    "DELETE parked/0-1",
    "POST parked/0-1/retry",
    "GET messages/job/a/0123456789abcdef",
    "GET calls",
    "DELETE calls/CALL",
    "POST calls/CALL/retry",
    "GET entities/job/a?details=true",
    "GET entities/job/a/events",
    "GET entity-pause",
    "DELETE feeds/job/reader"
  })
  void aPartitionThatDoesNotServeGivesItsReason(String request) {
    HttpResponse<String> response = send(request);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(json(response).path("error").asText()).isEqualTo("This partition serves nothing");
  }

  @ParameterizedTest
  @CsvSource({
    "GET parked?x=1&cursor=x&timeout=0, , unknown_parameter",
    "GET parked?cursor=x&timeout=0, , invalid_cursor",
    "GET parked?limit=0&timeout=0, , invalid_limit",
    "GET parked?timeout=0, X-Forward, invalid_timeout",
    "DELETE parked/x?timeout=0, Idempotency-Key, not_offered",
    "DELETE parked/x, X-Forward, invalid_header",
    "GET messages/job/a/x?timeout=0, , invalid_id",
    "GET calls?entity=%01&timeout=0, , invalid_id",
    "GET calls?limit=0&timeout=0, , invalid_timeout",
    "DELETE calls/x?x=1, Idempotency-Key, unknown_parameter",
    "DELETE calls/x?timeout=0, Idempotency-Key, not_offered",
    "GET entity-pause?x=1&timeout=0, , invalid_timeout",
    "GET entity-pause?x=1, X-Forward, invalid_header"
  })
  void ofTwoFaultsTheSameOneIsAlwaysNamed(String request, String wrongHeader, String code) {
    HttpResponse<String> response =
        wrongHeader == null ? send(request) : send(request, wrongHeader, "x");
    assertThat(json(response).path("code").asText()).as(response.body()).isEqualTo(code);
  }
}
