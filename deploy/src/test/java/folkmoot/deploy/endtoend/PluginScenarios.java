package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ThreeNodesIT.ground;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs the proof-of-work jar on real JVMs, one of which loses it for a while. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PluginScenarios {
  private static final String JAR = "folkmoot-proof-of-work.jar";
  private static final String CHAIN = "/v1/keyspaces/chain";

  /** Must be called before the nodes start. They mine only while they have a chain. */
  static void prepareNodes() throws IOException {
    Files.createDirectories(ground.file("plugins"));
    install();
    ground.export("PLUGINS_DIR", jar().getParent().toString());
    ground.export("POW_CPU_SHARE", "0.05");
  }

  @BeforeAll
  static void start() {
    moot(
        "keyspace create chain --strategy proof_of_work --set blockMillis=50 --set confirmations=2");
  }

  @AfterAll
  static void drop() {
    ground.dropKeyspaces();
  }

  private static Path jar() {
    return ground.file("plugins").resolve(JAR);
  }

  private static void install() throws IOException {
    Files.deleteIfExists(jar());
    Files.copy(ground.installation().folder().resolve("share/plugins").resolve(JAR), jar());
  }

  private static Said moot(String line) {
    Said said = ground.moot(line.split(" "));
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }

  private static String send(int node, String method, String path, String body) {
    HttpAnswer answer = Http.send(ground.port(node), method, path, body.replace('\'', '"'));
    return answer.status() + " " + answer.text().replace('"', '\'');
  }

  private static void await(int node, String method, String path, String body, String... parts) {
    Poll.untilAsserted(
        () -> assertThat(send(node, method, path, body)).startsWith("200 ").contains(parts));
  }

  @Test
  @Order(1)
  void aWriteHasTheParametersAndFieldsOfThePlugin() {
    await(1, "PUT", CHAIN + "/keys/a?confirmations=3", "7", "'undoChance'");
    await(3, "GET", CHAIN + "/keys/a", "", "'value':7");
    await(2, "GET", "/v1/cluster", "", "'strategy':'proof_of_work'", "'group':'chain.");
    assertThat(send(1, "PUT", CHAIN + "/keys/a?confirmations=many", "8")).startsWith("400 ");
  }

  @Test
  @Order(2)
  void theCheckAndTheSimulationJudgeIt() {
    JsonNode check =
        moot("check --keyspace chain --seconds 4 --nemesis partition --fault-duration 1000 --timeout 3000 --json")
            .json();
    assertThat(check.get("verdicts").findValuesAsText("promise"))
        .containsExactly("written", "convergence");
    assertThat(check.at("/levels/eventual/answered").asInt()).isPositive();
    assertThat(
            moot("simulate --strategy proof_of_work --seeds 1 --json")
                .json()
                .get("acknowledged")
                .asInt())
        .isPositive();
  }

  @Test
  @Order(3)
  void aNodeWithoutThePluginSaysSoAndServesTheRest() throws IOException {
    Files.delete(jar());
    Files.writeString(jar(), "half a download");
    moot("kill node-1");
    moot("restart node-1");

    await(1, "PUT", "/key/plain", "1", "'success':true");
    await(1, "GET", "/v1/cluster", "", "no_engine");
    Poll.untilAsserted(() -> assertThat(Http.ready(ground.port(1))).isTrue());
    assertThat(send(1, "PUT", CHAIN + "/keys/a", "8"))
        .startsWith("503 ")
        .contains("proof_of_work", "plug-in", "not_applied");
    assertThat(Files.readString(ground.cluster().node("node-1").log()))
        .contains(JAR + " is not used", "does not serve the keyspace chain");
    await(2, "PUT", CHAIN + "/keys/b", "9", "'undoChance'");
    await(2, "GET", "/v1/cluster", "", "'role':'recovering'");
  }

  @Test
  @Order(4)
  void thatNodeGetsNoCopyAndKeepsTheCatalogIntact() {
    String other = "{'name':'other','confirmations':1,'strategy':'proof_of_work'";
    assertThat(send(1, "POST", "/v1/keyspaces", other + "}"))
        .startsWith("400 ")
        .contains("unknown_strategy");
    assertThat(send(2, "POST", "/v1/keyspaces?timeout=30000", other + "}"))
        .startsWith("409 ")
        .contains("plugin_missing", "node-1");
    assertThat(send(2, "POST", "/v1/keyspaces", other + ",'members':['node-2']}"))
        .startsWith("201 ");
    await(3, "PUT", "/v1/keyspaces/other/keys/a", "1", "'undoChance'");
    String before = send(2, "GET", CHAIN, "");

    assertThat(send(1, "DELETE", "/v1/keyspaces/other", "")).startsWith("200 ");
    assertThat(send(2, "GET", CHAIN, "")).isEqualTo(before).contains("'blockMillis':'50'");
  }

  @Test
  @Order(5)
  void itCatchesUpWhenItHasTheJarAgain() throws IOException {
    install();
    moot("kill node-1");
    moot("restart node-1");

    await(1, "GET", CHAIN + "/keys/a", "", "'value':7");
    await(1, "GET", CHAIN + "/keys/b", "", "'value':9");
  }
}
