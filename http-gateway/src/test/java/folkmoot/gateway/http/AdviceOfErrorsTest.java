package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** An error shows what was sent, and gives advice that works. */
class AdviceOfErrorsTest {
  private static final GatewayServerFixture NODE = new GatewayServerFixture();
  private static final String KEYSPACE = "/v1/keyspaces/default";

  @AfterAll
  static void stop() {
    NODE.close();
  }

  private static String error(HttpResponse<String> response) {
    return GatewayServerFixture.json(response).get("error").asText();
  }

  @Test
  void anUnknownOpIsShownAsItWasWritten() {
    String body = "{\"compare\":[{\"key\":\"a\",\"op\":\"ABSENT\"}]}";
    assertThat(error(NODE.send("POST", KEYSPACE + "/txn", body))).contains("Unknown op \"ABSENT\"");
  }

  @Test
  void aStoredErrorAsksForANewKeyIfTheCallerHasChosenOne() {
    NODE.put(KEYSPACE + "/keys/text", "\"a\"");
    String path = KEYSPACE + "/keys/text/increment";
    String plain = "The value is not a whole number";
    assertThat(error(NODE.send("POST", path, "{\"by\":1}", "Idempotency-Key", "mine")))
        .isEqualTo(plain + ". Once the cause is gone, send the call with a new Idempotency-Key");
    assertThat(error(NODE.send("POST", path, "{\"by\":1}", "Idempotency-Key", "moot~1")))
        .isEqualTo(plain);
    assertThat(error(NODE.send("POST", path, "{\"by\":1}"))).isEqualTo(plain);
  }

  @Test
  void aRangeThatWasNarrowedToNothingIsNoError() {
    NODE.send("POST", "/v1/keyspaces", "{\"name\":\"shows\",\"content\":\"entities\"}");
    assertThat(NODE.get(KEYSPACE + "/keys?from=b&to=a").body()).contains("\"items\":[]");
    // The range passes, and the list then finds that no node has this type.
    assertThat(NODE.get("/v1/keyspaces/shows/entities/show?from=b&to=a").body())
        .contains("entity_type_not_found");
    assertThat(NODE.send("DELETE", KEYSPACE + "/keys?from=b&to=a", "").body())
        .contains("\"deleted\":0");
  }
}
