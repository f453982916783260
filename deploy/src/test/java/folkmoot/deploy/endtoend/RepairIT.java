package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Real nodes lose their disks under load, and no operator helps. No acknowledged write is lost, and
 * no call of the Java client fails. The second test continues the first.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RepairIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(5, "-Dfolkmoot.repair.replace-after=30s");

  private final List<KeyWriter> writers = new ArrayList<>();
  private List<InProcessNode> founders;
  private List<Integer> ports;
  private FolkmootClient client;
  private long count;

  @BeforeAll
  void start() {
    founders = ground.startInThisJvm(3);
    ports = founders.stream().map(InProcessNode::port).toList();
    String[] urls = ports.stream().map(GrowingData::url).toArray(String[]::new);
    client = FolkmootClient.builder(urls).timeout(Duration.ofMinutes(1)).build();
    List.of("raft", "quorum", "crdt").forEach(this::createAndWrite);
  }

  @AfterAll
  void stop() {
    writers.forEach(KeyWriter::close);
    client.close();
  }

  @Test
  @Order(1)
  void threeNodesLoseTheirDisksInTurn() {
    for (InProcessNode node : founders) {
      loseDisk(node);
      countUntil(node + " is ready", node::isReady);
      assertThat(Http.get(node.port(), "/v1/cluster/nodes?timeout=30000").json().get("moves"))
          .isEmpty();
    }
    writers.forEach(writer -> writer.assertNothingLost(ports));
  }

  @Test
  @Order(2)
  void onlyASpareTakesThePlaceOfAPbftMember() {
    List<InProcessNode> five = ground.inThisJvm(5);
    String join = "127.0.0.1:" + ports.get(1);
    InProcessNode fourth = five.get(3).start(Map.of("PEERS", "", "JOIN", join));
    fourth.awaitStart();
    moot("node", "add", fourth.id());
    createAndWrite("pbft");

    InProcessNode lost = founders.get(0);
    loseDisk(lost);
    countUntil(
        "the alert",
        () ->
            Http.get(ports.get(1), "/metrics")
                .text()
                .contains("folkmoot_alert{name=\"repair_blocked\"} 1"));
    Poll.untilAsserted(() ->
        assertThat(moot("status"))
            .contains(
                "The repair of node-1 with its new disk waits, because these PBFT keyspaces need a spare: pbft."));

    // The fifth node is in another region at first, so it stays a spare.
    InProcessNode spare =
        five.get(4).start(Map.of("PEERS", "", "JOIN", join, "SPARE_AFTER", "30s")).awaitReady();
    assertThat(Http.put(spare.port(), "/key/forwarded?timeout=30000", "1").status()).isEqualTo(200);
    Poll.untilAsserted(() -> assertThat(moot("node", "list")).containsPattern("node-5 +spare"));
    spare.stop();
    spare.start(Map.of("PEERS", "", "JOIN", join, "SPARE_AFTER", "30s", "REGION", "us-east-1"));
    countUntil(
        "the lost node is removed",
        () ->
            nodes()
                .path("nodes")
                .findValuesAsText("id")
                .equals(List.of("node-2", "node-3", "node-4", "node-5")));
    spare.awaitReady();

    lost.stop();
    Poll.until(
        "the metrics of the closed link are gone",
        () -> !Http.get(fourth.port(), "/metrics").text().contains('"' + lost.address() + '"'));
    writers.forEach(KeyWriter::awaitMoreWrites);
    writers.forEach(writer -> writer.assertNothingLost(List.of(spare.port(), fourth.port())));
  }

  private void createAndWrite(String strategy) {
    client.ensureKeyspace(strategy, Map.of("strategy", strategy)).join();
    KeyWriter writer = KeyWriter.unhurried(strategy, strategy, ports);
    writers.add(writer);
    writer.awaitMoreWrites();
  }

  private JsonNode nodes() {
    return Http.get(ports.get(1), "/v1/cluster/nodes?timeout=30000").json();
  }

  private static void loseDisk(InProcessNode node) {
    node.crash();
    node.wipe();
    node.start().awaitStart();
  }

  private void countUntil(String what, BooleanSupplier condition) {
    Poll.until(
        what,
        () -> {
          assertThat(client.keyspace("raft").increment("count", 1))
              .succeedsWithin(Poll.PATIENCE)
              .isEqualTo(++count);
          // A repair waits for half a minute, so two calls a second are enough.
          for (int pause = 0; pause < 4; pause++) Poll.pause();
          return condition.getAsBoolean();
        });
  }

  private String moot(String... words) {
    Stream<String> url = Stream.of("--url", GrowingData.url(ports.get(1)));
    LocalClusterExtension.Said said =
        ground.moot(Stream.concat(Stream.of(words), url).toArray(String[]::new));
    assertThat(said.code()).as(said.toString()).isZero();
    return said.out();
  }
}
