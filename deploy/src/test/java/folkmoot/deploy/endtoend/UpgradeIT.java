package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three nodes of the first released version are restarted with this version, one by one, while
 * clients write and read at all of them. The leader is always the next. Nodes can go back to the
 * released version until the format rises. Only when all have this version can nodes be added and
 * removed. That raises the format, so it comes last.
 */
@Tag("older-releases")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeIT {
  private static final int NODES = 3;
  private static final int ORDERS = 50;

  /** Writes that are acknowledged after each restart, before the next one. */
  private static final int WORK = 25;

  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.unhurried(NODES + 2);

  private final WriteLedger writeLedger = new WriteLedger();
  private final List<String> keys = IntStream.range(0, 20).mapToObj(k -> "key-" + k).toList();
  private Path released;
  private InheritedReplicaIds inherited;
  private List<Integer> ports;
  private int visits;

  @BeforeAll
  void startTheReleasedVersion() throws IOException, InterruptedException {
    released = Release.launcher(Release.OF_FORMAT_1);
    ports = IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();
    requireSuccess(ground.mootOfVersion(released, "up", "-n", "" + NODES));
    requireSuccess(ground.mootOfVersion(released, "ks", "create", "orders", "--partitions", "4"));
    requireSuccess(ground.mootOfVersion(released, "ks", "create", "stock", "--strategy", "crdt"));
    for (int order = 0; order < ORDERS; order++) {
      HttpAnswer put = Http.put(ports.get(0), order(order), "{\"number\":" + order + "}");
      assertThat(put.status()).as(put.text()).isEqualTo(200);
    }
    inherited = new InheritedReplicaIds(ground, released);
    inherited.addAtEachNode();
  }

  @Test
  @Order(1)
  void nodesThatAreUpgradedOneByOneUnderLoadKeepAllData() {
    try (Clients clients = Clients.start(writeLedger, keys, ports)) {
      assertThat(clients).isNotNull();
      work();
      SortedSet<String> old = new TreeSet<>(List.of("node-1", "node-2", "node-3"));
      while (!old.isEmpty()) {
        String leader = leader();
        String next = old.contains(leader) ? leader : old.first();
        requireSuccess(ground.moot("restart", next));
        old.remove(next);
        work();
        if (old.size() == NODES - 1) membershipCannotChangeYet(next);
      }
      requireSuccess(ground.mootOfVersion(released, "restart", "node-1"));
      work();
    }
    assertAllDataAreKept();
  }

  @Test
  @Order(2)
  void noDotIsUsedAgainByANodeThatInheritedReplicaIds() throws IOException {
    inherited.assertNoDotIsUsedAgain();
  }

  @Test
  @Order(3)
  void anUpgradedClusterAddsAndRemovesNodesUnderLoad() {
    // Below format 5, the new disk has got no vote.
    inherited.replaceDisk(3);
    try (Clients clients = Clients.start(writeLedger, keys, ports)) {
      assertThat(clients).isNotNull();
      work();
      requireSuccess(ground.moot("node", "add"));
      work();
      requireSuccess(ground.moot("node", "remove", "n1"));
      ports = ground.cluster().nodes().stream().map(ClusterNode::port).toList();
      work();
    }
    assertAllDataAreKept();
  }

  private void assertAllDataAreKept() {
    assertThat(writeLedger.violations()).isEmpty();
    for (int port : ports) {
      for (int order = 0; order < ORDERS; order++) {
        HttpAnswer found = Http.get(port, order(order) + "?consistency=strong");
        assertThat(found.json().at("/value/number").asInt(-1)).as(found.text()).isEqualTo(order);
      }
      for (String key : keys) {
        long floor = writeLedger.floor(key);
        HttpAnswer answer = Http.get(port, "/key/" + key + "?consistency=strong");
        JsonNode found = answer.json();
        if (answer.status() == 404) writeLedger.absent(key, floor);
        else
          writeLedger.read(
              key, found.path("value").asText(), found.path("version").asLong(), floor);
      }
    }
    assertThat(writeLedger.violations()).isEmpty();
  }

  private static void membershipCannotChangeYet(String upgraded) {
    Said refused = ground.moot("node", "add", "--node", upgraded, "--json");
    assertThat(refused.json().path("code").asText())
        .as(refused.toString())
        .isEqualTo("not_all_updated");
    assertThat(refused.json().path("status").asInt()).isEqualTo(409);
    assertThat(ground.cluster().nodes()).hasSize(NODES);
    requireSuccess(ground.moot("node", "replace", upgraded, "--node", upgraded));
  }

  private static String order(int number) {
    return KeyPath.ofKeyspace("orders", "order-" + number);
  }

  private static void requireSuccess(Said said) {
    assertThat(said.code()).as(said.toString()).isZero();
  }

  /** All nodes are ready, the clients get more acknowledged, and all nodes count the same. */
  private void work() {
    Poll.until(
        () -> "all are ready: " + ports.stream().map(Http::status).toList(),
        () -> ports.stream().allMatch(Http::ready));
    long before = writeLedger.acknowledgedCount();
    Poll.until("more writes", () -> writeLedger.acknowledgedCount() >= before + WORK);
    for (int port : ports) visit(port);
    for (int port : ports) {
      Poll.untilAsserted(() -> {
        HttpAnswer found = Http.get(port, KeyPath.ofKeyspace("stock", "visits"));
        assertThat(found.json().path("value").asInt()).as(found.text()).isEqualTo(visits);
      });
    }
  }

  private void visit(int port) {
    String path = KeyPath.ofKeyspace("stock", "visits") + "/ops";
    HttpAnswer done =
        Http.send(port, "POST", path, "{\"type\":\"g_counter\",\"op\":\"increment\"}");
    assertThat(done.status()).as(done.text()).isEqualTo(200);
    visits++;
  }

  private String leader() {
    String[] found = new String[1];
    Poll.until(
        "a leader",
        () -> {
          for (int port : ports) {
            Http.status(port)
                .filter(status -> status.path("role").asText().equals("leader"))
                .ifPresent(status -> found[0] = status.path("nodeId").asText());
          }
          return found[0] != null;
        });
    return found[0];
  }
}
