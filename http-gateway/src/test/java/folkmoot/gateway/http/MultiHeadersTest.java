package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The headers of a multi request count for its lines, or are refused. */
@Tag("slow")
@Tag("long")
class MultiHeadersTest {
  private static final String TOKEN = "X-Session-Token";
  private static final String OTHER = "/v1/keyspaces/other/keys/a";
  private static GatewayServerFixture door;

  @BeforeAll
  static void start() {
    door = new GatewayServerFixture();
  }

  @AfterAll
  static void stop() {
    door.close();
  }

  private static JsonNode read(String lineHeaders, String... outerHeaders) {
    String line = "{'id':1,'method':'GET','path':'/key/a','headers':{" + lineHeaders + "}}";
    return GatewayServerFixture.json(
        door.send("POST", "/v1/multi", line.replace('\'', '"'), outerHeaders));
  }

  private static String token(HttpResponse<String> response) {
    return response.headers().firstValue(TOKEN).orElseThrow();
  }

  @Test
  void aLineHasSeenWhatItsOwnTokenAndTheOuterOneSay() {
    door.send("POST", "/v1/keyspaces", "{\"name\":\"other\"}");
    String here = token(door.put("/key/a", "1"));
    String there = token(door.put(OTHER, "1"));
    String both = token(door.get("/key/a", TOKEN, there));
    assertThat(both).isNotEqualTo(token(door.get("/key/a")));
    String own = "'X-Session-Token':'%s'";
    assertThat(
            List.of(
                read("", TOKEN, there),
                read(own.formatted(here), TOKEN, there),
                read(own.formatted(there), TOKEN, here)))
        .extracting(line -> line.path("headers").path(TOKEN).asText())
        .containsOnly(both);
    assertThat(
            List.of(
                read("", TOKEN, "bad"),
                read(own.formatted(here), TOKEN, "bad"),
                read(own.formatted("bad"), TOKEN, here)))
        .allMatch(line -> line.path("body").asText().contains("invalid_session_token"));
  }

  @Test
  void anOuterForwardCountsUnlessTheLineHasOne() {
    assertThat(read("", "X-Forward", "bad").path("body").asText()).contains("invalid_header");
    assertThat(read("'X-Forward':'never'", "X-Forward", "bad").path("status").asInt())
        .isIn(200, 404);
  }

  @Test
  void anOuterContextIsRefused() {
    assertThat(read("", "X-Causal-Context", "abc").path("code").asText())
        .isEqualTo("invalid_header");
  }
}
