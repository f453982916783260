package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.hold.CutId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class CutRoutesTest {

  /** A backup begins again after a 410, whereas it repeats the request after a 503. */
  @Test
  void onlyCopiesThatAnswerCanHaveLostACut() {
    try (GatewayServerFixture node = new GatewayServerFixture("")) {
      assertThat(readAndRenew(node, "export-silence", 200)).containsExactly(503, 503);
      assertThat(readAndRenew(node, "export-lost", 30_000)).containsExactly(410, 410);
    }
  }

  private static List<Integer> readAndRenew(GatewayServerFixture node, String name, int millis) {
    String path = "/v1/keyspaces/" + name;
    node.send("POST", "/v1/keyspaces", "{\"name\":\"" + name + "\"}");
    String group = GatewayServerFixture.json(node.get(path)).at("/groups/0/id").asText();
    String cut = new CutId(group, 1, List.of(1L)).text();
    String timeout = "?timeout=" + millis;
    return List.of(
        node.get(path + "/export" + timeout + "&cut=" + cut).statusCode(),
        node.send("POST", path + "/cuts/renew" + timeout, "{\"cut\":\"" + cut + "\"}")
            .statusCode());
  }
}
