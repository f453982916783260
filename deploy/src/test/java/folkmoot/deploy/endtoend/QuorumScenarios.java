package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ThreeNodesIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A quorum keyspace on real JVMs that are cut off, killed, and lose a disk. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class QuorumScenarios {
  private static final String KEYS = "/v1/keyspaces/stock/keys/";

  private static List<ClusterNode> nodes;

  @BeforeAll
  static void start() {
    moot("keyspace", "create", "stock", "--strategy", "multi_master");
    nodes = ground.cluster().nodes();
  }

  private static Said moot(String... words) {
    Said said = ground.moot(words);
    assertThat(said.code()).as(said.toString()).isZero();
    return said;
  }

  private static HttpAnswer put(int node, String key, String value) {
    return Http.put(nodes.get(node).port(), KEYS + key, value);
  }

  private static HttpAnswer get(int node, String key) {
    return Http.get(nodes.get(node).port(), KEYS + key);
  }

  private static void everyNodeShows(String key, String value) {
    for (ClusterNode node : nodes)
      Poll.untilAsserted(() -> {
        HttpAnswer read = Http.get(node.port(), KEYS + key + "?consistency=one");
        assertThat(read.rawField("value")).as(node + ": " + read.text()).contains(value);
      });
  }

  @AfterAll
  static void drop() {
    ground.dropKeyspaces();
  }

  @Test
  @Order(1)
  void nothingIsLostWhileNodesAreKilledAndCutOff() {
    JsonNode result =
        CheckRuns.passedWithMoreThan(
            300,
            4,
            seconds ->
                CheckRuns.check(
                    ground,
                    ground.file("check-" + seconds),
                    "--keyspace=stock",
                    "--seconds=" + seconds,
                    "--fault-duration=1000",
                    "--nemesis=kill,partition"));
    assertThat(result.get("verdicts").findValuesAsText("promise"))
        .containsExactly("majority_reads", "nothing_lost", "convergence");
  }

  /** Without a leader of anything. */
  @Test
  @Order(2)
  void aNodeThatStartsAloneServesWhatOneCopyMayDecide() {
    assertThat(put(1, "a?w=all", "1").status()).isEqualTo(200);
    moot("kill", "node-1", "node-2", "node-3");
    moot("restart", "node-1");
    Poll.untilAsserted(() -> assertThat(put(0, "a", "2").status()).isEqualTo(200));
    assertThat(get(0, "a").rawField("value")).contains("2");
    HttpAnswer refused = put(0, "a?w=quorum", "3");
    assertThat(refused.status()).as(refused.text()).isEqualTo(503);
    assertThat(refused.json().get("outcome").asText()).isEqualTo("not_applied");
  }

  @Test
  @Order(3)
  void aLostDiskIsFilledAgain() throws IOException {
    moot("restart", "node-2");
    Folders.remove(ground.home().resolve("node-3"));
    moot("restart", "node-3");
    Poll.untilAsserted(() -> assertThat(ground.moot("node", "replace", "node-3").code()).isZero());
    everyNodeShows("a", "2");
    assertThat(put(2, "a?w=all", "4").status()).isEqualTo(200);
    everyNodeShows("a", "4");
    Poll.untilAsserted(() -> {
      JsonNode copies =
          Http.get(nodes.get(2).port(), "/v1/keyspaces/stock").json().at("/groups/0/copies");
      assertThat(copies.get("isComplete").asBoolean()).as("%s", copies).isTrue();
      assertThat(copies.get("behind")).allMatch(behind -> behind.asLong(-1) == 0);
    });
  }

  @Test
  @Order(0)
  void repetitionsOfAWriteAreOneValue() throws IOException {
    moot("keyspace", "create", "carts", "--strategy", "multi_master");
    String path = "/v1/keyspaces/carts/keys/a";
    for (int attempt = 0; attempt < 20; attempt++) {
      try (HttpConnection connection =
          HttpConnection.open(nodes.get(attempt % 3).endpoint(), PATIENCE)) {
        HttpAnswer answer =
            connection.exchange(
                "PUT", path, "\"new\"".getBytes(UTF_8), PATIENCE, Map.of("X-Causal-Context", ""));
        assertThat(answer.json().path("conflict").asBoolean(true)).as(answer.text()).isFalse();
      }
    }
    assertThat(Http.get(nodes.get(0), path + "?r=all").json().path("value").asText())
        .isEqualTo("new");
    moot("keyspace", "drop", "carts");
  }
}
