package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A preloaded library makes the disk of the first node ill. The node says so, and the others serve.
 */
@Tag("long")
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SickDiskIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(3, "-Dfolkmoot.journal.reserve-bytes=8MiB");

  private static SickDisk disk;
  private static List<RawNode> nodes;
  private static RawNode sick;
  private static RawNode witness;
  private static int acknowledged;

  @BeforeAll
  static void startNodes() throws IOException, InterruptedException {
    disk = new SickDisk(ground.home());
    nodes = RawNode.three(ground);
    sick = nodes.get(0).start(disk.environment());
    witness = nodes.get(1).start();
    nodes.get(2).start();
    for (RawNode node : nodes) Poll.until(node::toString, node::isReady);
  }

  @AfterEach
  void afterTheCureTheNodeIsReadyAndHasAllWrites() throws IOException {
    disk.cure();
    writeUntil(
        () -> sick.isReady() && alert("disk_hangs").isEmpty() && alert("disk_low").isEmpty());
    Poll.until(
        sick::toString,
        () ->
            Http.get(sick.port(), "/key/count?consistency=eventual").json().path("value").asInt()
                >= acknowledged);
  }

  @Test
  @Order(1)
  void aNodeWithSlowSyncsIsNamed() throws IOException {
    disk.infect("slow-syncs node-1 1000");
    writeUntil(() -> alert("slow_node").contains("node-1"));
    Poll.until(
        sick::toString,
        () ->
            Http.status(witness.port())
                .orElseThrow()
                .path("leaderId")
                .asText()
                .matches("node-[23]"));
    assertThat(Http.get(sick.port(), "/metrics").text()).contains("folkmoot_raft_slow_node 1");
  }

  @Test
  @Order(2)
  void aNodeWhoseSyncsHangIsLiveButNotReady() throws IOException {
    disk.infect("hung-syncs node-1");
    writeUntil(() -> alert("disk_hangs").contains("node-1 (a "));
    assertThat(Http.get(sick.port(), "/health/ready").text())
        .contains("The disk of this node hangs");
    assertThat(Http.get(sick.port(), "/health/live").status()).isEqualTo(200);

    Poll.untilAsserted(() ->
        assertThat(moot("status").out()).containsPattern("node-1.*The disk of this node hangs"));
    assertThat(Http.get(sick.port(), "/v1/keyspaces").text()).contains("node hangs");
    moot("keyspace", "create", "elsewhere");
    moot("put", "other", "17");
    assertThat(moot("get", "other").out()).contains("17");
  }

  /** The first quorum keyspace creates a database, which takes syncs. */
  @Test
  @Order(3)
  void aNodeStaysLiveWhileTheOpeningOfADatabaseHangs() throws IOException {
    long hits = disk.hits();
    disk.infect("hung-syncs node-1/quorum");
    Http.send(witness.port(), "POST", "/v1/keyspaces", "{\"name\":\"q\",\"strategy\":\"quorum\"}");
    Poll.until("a sync hangs", () -> disk.hits() > hits);
    assertThat(Http.get(sick.port(), "/health/live").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @Order(4)
  @ValueSource(strings = {"no-space", "no-quota"})
  void aQuotaCountsAsAFullDisk(String illness) throws IOException {
    disk.infect(illness + " node-1");
    writeUntil(() -> alert("disk_low").contains("node-1") && !sick.isReady());
    moot("put", "other", "18");
  }

  /** The sick node has the first URL. */
  private static Said moot(String... words) {
    String urls =
        nodes.stream()
            .map(node -> "http://127.0.0.1:" + node.port())
            .collect(Collectors.joining(","));
    Said said = ground.moot(Map.of("MOOT_URL", urls), words);
    assertThat(said.code()).as(said.toString()).isZero();
    return said;
  }

  /** Only a disk that is used can show an illness. */
  private static void writeUntil(BooleanSupplier holds) {
    Poll.until(
        () -> Http.get(witness.port(), "/v1/alerts").text() + sick,
        () -> {
          if (Http.put(witness.port(), "/key/count", String.valueOf(acknowledged + 1)).ok())
            acknowledged++;
          return holds.getAsBoolean();
        });
  }

  /** Returns the text of an alert that fires, or else empty text. */
  private static String alert(String name) {
    for (JsonNode alert : Http.get(witness.port(), "/v1/alerts").json().path("alerts"))
      if (alert.path("name").asText().equals(name) && alert.path("state").asText().equals("firing"))
        return alert.path("text").asText();
    return "";
  }
}
