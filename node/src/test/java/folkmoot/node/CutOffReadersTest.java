package folkmoot.node;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has lost its leader answers only the reads that name a weak level, and says so. */
@Tag("slow")
@Tag("long")
class CutOffReadersTest {
  private static final String KEYS = "/v1/keyspaces/default/keys";

  @Test
  void aWatchEndsAndOnlyAWeakReadIsAnswered(@TempDir Path folder) throws IOException {
    try (LocalNodes nodes =
        new LocalNodes(3, folder, Map.of("folkmoot.gateway.leader-wait", "5s"))) {
      JsonCalls calls = new JsonCalls(nodes, 2);
      Poll.untilAsserted(() -> calls.send(200, "PUT /key/price", "5"));
      Poll.untilAsserted(() -> assertThat(warningOf(calls, "/key/price")).isEmpty());
      String parts = calls.create("parts", "'partitions':2") + "/keys";
      calls.send(200, "PUT " + parts + "/a", "5");
      Poll.untilAsserted(
          () -> assertThat(warningOf(calls, parts + "?consistency=eventual")).isEmpty());
      try (Socket watch = calls.open("GET /v1/keyspaces/default/watch", "")) {
        Iterator<String> events = JsonCalls.events(watch);
        assertThat(events.next()).startsWith("progress");

        calls.send(
            201,
            "POST /v1/faults",
            "{'kind':'partition','groups':[['node-1','node-2'],['node-3']],'durationSeconds':600}");

        Stream<String> next = Stream.generate(events::next).limit(PATIENCE.toSeconds() / 10);
        assertThat(next.filter(event -> !event.startsWith("progress")).findFirst())
            .contains("end {'reason':'unavailable'}");
      }
      for (String read :
          List.of(
              "/key/price?consistency=eventual",
              KEYS + "?consistency=eventual",
              parts + "?consistency=eventual"))
        Poll.untilAsserted(
            () -> assertThat(warningOf(calls, read)).contains("no word of a leader"));
      Poll.untilAsserted(() -> assertThat(warningOf(calls.at(0), "/key/price")).isEmpty());
      assertThat(calls.refused(503, "unavailable", "GET /key/price?timeout=500", ""))
          .contains("consistency=eventual");
    }
  }

  @Test
  void aScanOfAQuorumKeyspaceReadsAtTheLevelOfTheKeyspace(@TempDir Path folder) {
    try (LocalNodes nodes = new LocalNodes(3, folder, Map.of())) {
      JsonCalls calls = new JsonCalls(nodes, 2);
      String keys = calls.create("users", "'strategy':'quorum','partitions':2") + "/keys";
      for (String key : List.of("a", "b", "c"))
        Poll.untilAsserted(() -> calls.send(200, "PUT " + keys + "/" + key + "?w=all", "5"));
      calls.send(
          201,
          "POST /v1/faults",
          "{'kind':'partition','groups':[['node-1','node-2'],['node-3']],'durationSeconds':600}");
      Poll.untilAsserted(() -> calls.send(503, "GET " + keys + "/a?timeout=500", ""));
      calls.at(0).send(200, "PUT " + keys + "/a", "6");
      calls.at(0).send(200, "DELETE " + keys + "/b", "");

      assertThat(calls.refused(503, "unavailable", "GET " + keys + "?timeout=500", ""))
          .contains("consistency=eventual");
      assertThat(calls.get(keys + "?consistency=eventual").findValuesAsText("value"))
          .containsExactly("5", "5", "5");
      JsonNode page = calls.at(0).get(keys);
      assertThat(page.findValuesAsText("value")).containsExactly("6", "5");
      assertThat(page.get("consistency").asText()).isEqualTo("quorum");
    }
  }

  private static String warningOf(JsonCalls calls, String path) {
    HttpResponse<String> answer = calls.exchange("GET " + path, "");
    assertThat(answer.body()).contains("\"value\":5");
    return answer.headers().firstValue("Warning").orElse("");
  }
}
