package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each column of the table in docs/kept-values.md, one event after the other. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IdentitiesIT {
  /** A leader that is cut off does not step down by itself, so it takes writes alone. */
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.withElectionTimeout(3, 2, "-Dfolkmoot.raft.check-quorum-window=10m");

  private static List<InProcessNode> nodes;
  private static InProcessNode founder;

  @BeforeAll
  static void aFounderAndTwoThatJoin() {
    nodes = ground.inThisJvm(3);
    founder = nodes.get(0);
    nodes.forEach(IdentitiesIT::start);
    founder.awaitReady();
    for (InProcessNode node : nodes.subList(1, 3))
      Poll.untilAsserted(
          () -> assertThat(moot(founder, "node add " + node.id())).contains("give it JOIN"));
    nodes.forEach(InProcessNode::awaitReady);
    createKeyspaces();
  }

  private static void start(InProcessNode node) {
    node.start(
        Map.of(
            "PEERS", "", "FAULTS_ENABLED", "true", "JOIN", node == founder ? "" : joinAddress()));
  }

  private static String joinAddress() {
    return "127.0.0.1:" + founder.port() + "/" + ground.remotePort(1);
  }

  private static void createKeyspaces() {
    for (String settings : List.of("\"r\"", "\"m\",\"strategy\":\"multi_master\"")) {
      HttpAnswer made =
          Http.send(founder.port(), "POST", "/v1/keyspaces", "{\"name\":" + settings + "}");
      assertThat(made.status()).as(made.text()).isEqualTo(201);
    }
  }

  @Test
  @Order(1)
  void aWipedFounderYields() throws Exception {
    KeptIdentities kept = new KeptIdentities(founder.port(), "wiped");
    founder.crash();
    founder.wipe();

    start(founder);

    Poll.until(founder::toString, () -> founder.role().equals("learner"));
    assertThat(founder.log()).contains("moot node replace node-1");
    assertThat(founder.data().resolve("damaged-1")).isDirectory();
    String lock = "{\"owner\":\"bob\",\"ttlMs\":1000}";
    assertThat(Http.put(founder.port(), "/v1/locks/wiped?timeout=30000", lock).status())
        .isIn(409, 503);
    Poll.untilAsserted(() -> moot(nodes.get(1), "node replace node-1"));
    founder.awaitReady();
    assertColumn("wiped node", kept.outcomes(founder.port()));
  }

  @Test
  @Order(2)
  void dropAndCreate() throws Exception {
    KeptIdentities kept = new KeptIdentities(founder.port(), "dropped");
    for (String name : List.of("r", "m"))
      assertThat(Http.send(founder.port(), "DELETE", "/v1/keyspaces/" + name, "").ok()).isTrue();
    createKeyspaces();

    assertColumn("drop and create", kept.outcomes(founder.port()));
    try (Watcher watcher = new Watcher(List.of(founder.port()), "r", "?from=0")) {
      Poll.until("a watch from 0 gets the first change", () -> !watcher.changes().isEmpty());
      assertThat(watcher.changes().get(0).version()).isGreaterThan(1L << 50);
    }
  }

  @Test
  @Order(3)
  void failoverBelowAMajority() throws Exception {
    KeptIdentities kept = new KeptIdentities(founder.port(), "failover");
    InProcessNode leader = leaderAskedAt(founder);
    String cut =
        "{\"kind\":\"partition\",\"groups\":[[\"" + leader.id() + "\"]],\"durationSeconds\":600}";
    HttpAnswer isCut = Http.send(leader.port(), "POST", "/v1/faults", cut);
    assertThat(isCut.ok()).as(isCut.text()).isTrue();
    kept.writeAlone(leader.port());
    InProcessNode other = nodes.get(leader == founder ? 1 : 0);
    awaitWrites(other);
    heal();
    nodes.forEach(IdentitiesIT::awaitWrites);

    assertColumn("failover below a majority", kept.outcomes(other.port()));
  }

  private static void heal() {
    nodes.forEach(node -> Http.send(node.port(), "DELETE", "/v1/faults", ""));
  }

  private static InProcessNode leaderAskedAt(InProcessNode node) {
    String id = Http.get(node.port(), KeptIdentities.RAFT + "/keys/k").headers().get("x-leader-id");
    return nodes.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
  }

  /** Reads wait for the leaders as writes do, and use no index. */
  private static void awaitWrites(InProcessNode node) {
    for (String target :
        List.of(KeptIdentities.RAFT + "/keys/k", "/v1/consumers/none", "/v1/keyspaces/m/keys/k"))
      Poll.until(target + " at " + node.id(), () -> Http.get(node.port(), target).status() < 500);
  }

  @Test
  @Order(4)
  void recovery() throws Exception {
    founder.crash();
    awaitWrites(nodes.get(1));
    KeptIdentities kept = new KeptIdentities(nodes.get(1).port(), "recovered");
    nodes.subList(1, 3).forEach(InProcessNode::crash);
    start(founder);

    long micros = System.currentTimeMillis() * 1000;
    Poll.untilAsserted(() -> moot(founder, "recover --lost node-2,node-3"));

    awaitWrites(founder);
    assertColumn("recovery", kept.outcomes(founder.port()));
    assertThat(BackupSample.lock(founder.port(), "by-the-clock"))
        .isBetween(micros - 60_000_000, 1L << 53);
  }

  @Test
  @Order(5)
  void restore() throws Exception {
    String backup = ground.file("backup.zip").toString();
    moot(founder, "backup " + backup);
    KeptIdentities kept = new KeptIdentities(founder.port(), "restored");
    founder.crash();
    founder.wipe();
    start(founder);
    founder.awaitReady();

    moot(founder, "restore " + backup);

    assertColumn("restore", kept.outcomes(founder.port()));
  }

  private static String moot(InProcessNode node, String line) {
    LocalClusterExtension.Said said =
        ground.moot((line + " --url http://127.0.0.1:" + node.port()).split(" "));
    assertThat(said.code()).as(said.toString()).isZero();
    return said.out();
  }

  private static void assertColumn(String event, List<String> outcomes) throws IOException {
    List<List<String>> table =
        Files.readAllLines(Path.of("../docs/kept-values.md")).stream()
            .dropWhile(line -> !line.startsWith("| kept |"))
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> List.of(line.replaceAll("[*`]", "").split(" *\\| *")))
            .toList();
    int column = table.get(0).indexOf(event);
    assertThat(outcomes).isEqualTo(table.stream().skip(2).map(row -> row.get(column)).toList());
  }
}
