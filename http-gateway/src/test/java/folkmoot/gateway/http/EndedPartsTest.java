package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.client.WatchRequest;
import java.net.http.HttpResponse;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part of the node that has ended or is late is no bug: the client is told the outcome. */
class EndedPartsTest {

  private static GatewayServerFixture node;

  @BeforeAll
  static void endParts() {
    node = new GatewayServerFixture();
    node.askedParts.forEach(part -> node.kit.stop(part));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | /v1/keyspaces                 |                     | 503 |
          GET    | /v1/keyspaces/a               |                     | 503 |
          POST   | /v1/keyspaces                 | {"name":"a"}        | 504 | unknown
          DELETE | /v1/keyspaces/a               |                     | 504 | unknown
          PUT    | /v1/keyspaces/unheard/keys/k  | 1                   | 503 | not_applied
          GET    | /v1/keyspaces/default/watch   |                     | 503 |
          GET    | /v1/keyspaces/merging/watch   |                     | 503 |
          GET    | /v1/cluster/nodes             |                     | 503 |
          POST   | /v1/cluster/nodes             | {"nodeId":"node-4"} | 504 | unknown
          DELETE | /v1/cluster/nodes/node-2      |                     | 504 | unknown
          PUT    | /v1/cluster/nodes/node-2/disk |                     | 504 | unknown
          POST   | /v1/cluster/recovery          | {"lost":["node-2"]} | 504 | unknown
          GET    | /v1/locks/a                   |                     | 503 |
          PUT    | /v1/locks/a                   | {"owner":"o","ttlMs":1000} | 503 | not_applied
          GET    | /v1/faults                    |                     | 503 | not_applied
          GET    | /v1/faults/a                  |                     | 503 | not_applied
          POST   | /v1/faults                    | {"kind":"delay","delayMs":5} | 504 | unknown
          DELETE | /v1/faults                    |                     | 504 | unknown
          DELETE | /v1/faults/a                  |                     | 504 | unknown
          """)
  void anEndedPartGivesTheOutcome(
      String method, String path, String body, int status, String outcome) {
    HttpResponse<String> response = node.send(method, path, body == null ? "" : body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    JsonNode error = GatewayServerFixture.json(response);
    assertThat(error.path("code").asText()).isEqualTo(status == 503 ? "unavailable" : "unknown");
    assertThat(error.path("outcome").textValue()).isEqualTo(outcome);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aWatchThatOpensTooLateIsRefusedAndClosed() {
    try (GatewayServerFixture slow = new GatewayServerFixture()) {
      HttpResponse<String> response =
          slow.get("/v1/keyspaces/default/watch?prefix=!late&timeout=1");
      assertThat(response.statusCode()).isEqualTo(503);
      TestProbe<WatchRequest.OfOne> watch = slow.kit.createTestProbe();
      WatchRequest.Open open = slow.watches.unanswered.join();
      open.replyTo().tell(new WatchReply.Opened(watch.ref(), null));
      watch.expectMessageClass(WatchRequest.Close.class);
    }
  }
}
