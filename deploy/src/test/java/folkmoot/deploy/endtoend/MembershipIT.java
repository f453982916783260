package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Changes the nodes of a cluster while clients use a keyspace of each engine, and nodes are killed.
 */
@Tag("long")
class MembershipIT {
  private static final int PORTS = 6;
  private static final String VISITS = KeyPath.ofKeyspace("crdt", "visits");

  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.unhurried(PORTS);

  private final List<Integer> ports =
      IntStream.rangeClosed(1, PORTS).mapToObj(ground::port).toList();
  private final SortedMap<String, KeyWriter> writers = new TreeMap<>();
  private final WriteLedger ledger = new WriteLedger();

  @Test
  void noChangeOfTheNodesLosesAnAcknowledgedWrite() throws IOException {
    moot("up -n 4 --timeout 120");
    moot("keyspace create raft --partitions 4 --replicas 3");
    for (String strategy : List.of("crdt", "quorum", "pbft"))
      moot("keyspace create " + strategy + " --strategy " + strategy);
    for (String strategy : List.of("raft", "crdt", "quorum", "pbft"))
      writers.put(strategy, KeyWriter.unhurried(strategy, strategy, ports));
    Clients clients =
        Clients.start(ledger, List.of("a", "b", "c"), List.of(ground.port(1), ground.port(5)));
    try (clients) {
      assertMembers(1, 2, 3, 4);
      addWhileTheCommandAndTheNewNodeAreKilled();
      assertMembers(1, 2, 3, 4, 5);
      replaceADisk();
      assertMembers(1, 2, 3, 4, 5);
      removeALiveNodeWhileAnotherIsKilled();
      assertMembers(2, 3, 4, 5);
      addWhileAllNodesRestart();
      assertMembers(2, 3, 4, 5, 6);
      moot("kill n4");
      assertThat(moot("node remove n4").out()).contains("node-4 does not answer");
      assertMembers(2, 3, 5, 6);
    } finally {
      writers.values().forEach(KeyWriter::close);
    }
    assertThat(ledger.violations()).isEmpty();
    assertThat(ledger.readCount()).isPositive();
    assertNothingLost();
    assertThat(ground.moot("node", "remove", "n6").code()).as("PBFT needs four nodes").isEqualTo(4);
    assertThat(ground.moot("up", "-n", "5").err()).contains("moot node add");
    recoverFromTheLossOfTwoNodes();
  }

  private void addWhileTheCommandAndTheNewNodeAreKilled() {
    Process command = ground.start(Map.of(), "node", "add").process();
    Poll.until("node-5 is a member", () -> list(1).path("nodes").size() == 5);
    command.destroyForcibly().onExit().join();
    kill("n5");
    assertThat(moot("status").out()).contains("node-5 is being added");
    assertThat(moot("node add --json").json().path("nodeId").asText()).isEqualTo("node-5");
  }

  private void replaceADisk() throws IOException {
    String lost = list(1).at("/nodes/1/disk").asText();
    kill("n2");
    Folders.remove(ground.cluster().node("n2").data());
    moot("restart n2");
    Poll.untilAsserted(() ->
        assertThat(moot("node replace n2 --json").json().path("diskId").asText())
            .isNotEqualTo(lost));
    Poll.until(
        "node-2 votes",
        () ->
            Http.get(ground.port(2), "/status")
                .json()
                .path("role")
                .asText()
                .matches("leader|follower"));
  }

  private void removeALiveNodeWhileAnotherIsKilled() {
    String increment = "{\"type\":\"g_counter\",\"op\":\"increment\"}";
    assertThat(Http.send(ground.port(1), "POST", VISITS + "/ops", increment).status())
        .isEqualTo(200);
    NodeProcess leaving = new NodeProcess(ground.cluster().node("n1"));
    moot("node remove n1 --no-wait");
    kill("n3");
    moot("restart n3");
    Poll.until(() -> "node-1 ends by itself: " + list(2), () -> !leaving.state().lives());
    moot("node remove n1");
    Poll.untilAsserted(
        () -> assertThat(Http.get(ground.port(2), VISITS).json().path("value").asInt()).isOne());
  }

  private void addWhileAllNodesRestart() {
    moot("node add --no-wait");
    ground.cluster().nodes().forEach(node -> kill(node.id()));
    moot("up --timeout 120");
    moot("node add n6");
  }

  /** The clients have stopped, so the survivors have every write. */
  private void recoverFromTheLossOfTwoNodes() {
    moot("keyspace drop pbft");
    writers.remove("pbft");
    moot("kill n2 n3");
    Poll.untilAsserted(
        () -> assertThat(moot("recover --lost n2,n3 --preview").out()).contains("default"));
    moot("recover --lost n2,n3");
    assertThat(ground.cluster().nodes())
        .extracting(ClusterNode::id)
        .containsExactly("node-5", "node-6");
    moot("down");
    moot("up");
    assertNothingLost();
    moot("put after 1");
  }

  private void assertMembers(int... numbers) {
    List<String> ids = IntStream.of(numbers).mapToObj(number -> "node-" + number).toList();
    Poll.untilAsserted(
        () -> assertThat(list(numbers[0]).path("nodes").findValuesAsText("id")).isEqualTo(ids));
    assertThat(list(numbers[0]).path("moves")).isEmpty();
    assertThat(ground.cluster().nodes()).extracting(ClusterNode::id).isEqualTo(ids);
    writers.values().forEach(KeyWriter::awaitMoreWrites);
  }

  private void assertNothingLost() {
    List<Integer> members = ground.cluster().nodes().stream().map(ClusterNode::port).toList();
    writers.values().forEach(writer -> writer.assertNothingLost(members));
  }

  private static JsonNode list(int at) {
    return Http.get(ground.port(at), "/v1/cluster/nodes").json();
  }

  /** This is quicker than the command, so the moves are still under way. */
  private static void kill(String name) {
    Shutdown.now(List.of(new NodeProcess(ground.cluster().node(name))));
  }

  private static Said moot(String line) {
    boolean waits = line.matches("(node|recover) .*") && !line.matches(".* --(no-wait|preview)");
    Said said = ground.moot((waits ? line + " --timeout 100" : line).split(" "));
    assertThat(said.code()).as(said.toString()).isZero();
    return said;
  }
}
