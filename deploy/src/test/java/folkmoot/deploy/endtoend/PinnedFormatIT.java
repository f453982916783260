package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.deploy.cluster.Home;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The last of four nodes in this JVM pins ever higher formats, and so counts as a node of an older
 * release. Clients and commands must do without what the pinned format lacks.
 */
@Tag("long")
class PinnedFormatIT extends ClusterUnderLoad {
  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.unhurried(NODES + 1);

  private final Deque<EmbeddedNode> nodes = new ArrayDeque<>();

  PinnedFormatIT() {
    super(ground);
  }

  @BeforeAll
  void start() {
    // Only `moot node add` needs a local cluster. Other commands would look for its processes.
    new Home(ground.home()).keep(RawNode.plan(ground, NODES));
    ground.export("MOOT_URL", String.join(",", GrowingData.urls(ground, NODES)));
    for (int number = 1; number < NODES; number++) nodes.add(startNode(number, ""));
    nodes.add(startNode(NODES, "4"));
    Poll.until("all nodes are ready", () -> ports.stream().allMatch(Http::ready));
    startWriters();
  }

  @AfterAll
  void stop() {
    nodes.parallelStream().forEach(EmbeddedNode::close);
  }

  @Test
  @Order(1)
  void belowFormat5NoNodeIsAdded() {
    Said refused = ground.moot(Map.of("MOOT_URL", ""), "node", "add", "--node", "n1", "--json");
    assertThat(refused.json().path("code").asText()).as("%s", refused).isEqualTo("not_all_updated");
    assertThat(refused.json().path("status").asInt()).isEqualTo(409);
    assertThat(ground.cluster().nodes()).hasSize(NODES);
    Poll.untilAsserted(() -> assertThat(ground.living()).isEmpty());
    requireSuccess(ground.moot("node", "replace", "node-1"));
  }

  @Test
  @Order(2)
  void format6ServesJoinedCallsLargeValuesAndBackups() throws IOException {
    pinAt("6");
    addALockAndAStream();
    data.add(new GrowingData.LargeValues("raft"));
    growAll();
    JoinedCalls.assertEachCountsOnce(ports);
    loseAnAnswerOfTheTypedClient();
    awaitAnswer("GET", "/key/lost", "", "\"value\":2,");
    String backup = assertNothingCrossesPartitions("is held");
    requireSuccess(ground.moot("restore", backup, "--keyspace", "parts=again"));
    awaitAnswer("GET", "/v1/keyspaces/again/keys/a", "", "\"value\":1,");
    awaitAnswer("DELETE", "/v1/keyspaces/again", "", "keyspace_not_found");
    awaitFormat("{\"inUse\":6," + heldAt(6, "\"node-4\""));
  }

  @Test
  @Order(3)
  void format17ServesEntitiesTransactionsAndRestoresButNoSplit() {
    pinAt("17");
    addStreamsAndEntities("journal", "bank");
    data.addAll(
        List.of(new GrowingData.Asks(), new GrowingData.Bundles(), new Transfers(ground, "parts")));
    growAll();
    assertALargeRestoreReachesTheLastNode();
    assertNoSplitBegins();
    assertNoRestorePauses();
    assertNothingLost();
    assertCopiesEqual();
    awaitFormat("{\"inUse\":17," + heldAt(17, "\"node-4\""));
  }

  @Test
  @Order(4)
  void format18ServesTimersMessagesAndUsedNamesButNoControlsOfEntities() {
    pinAt("18");
    new TallyRounds(this).assertTimersAndMessagesCountOnce();
    assertControlsOfEntitiesAreRefused(1);
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "not_all_updated");
    addAKeyspaceUnderAUsedName();
    growAll();
    assertNothingLost();
    awaitFormat("{\"inUse\":18," + heldAt(18, "\"node-4\""));
  }

  private void assertNoRestorePauses() {
    String file = ground.file("bank.zip").toString();
    requireSuccess(ground.moot("backup", file, "--keyspace=bank"));
    Said refused = ground.moot("restore", file, "--keyspace=bank=copy", "--paused");
    assertThat(refused.code()).as("%s", refused).isEqualTo(4);
    assertThat(Http.get(ports.get(0), "/v1/keyspaces/copy").status()).isEqualTo(404);
    Said warned = ground.moot("restore", file, "--keyspace=bank=copy");
    requireSuccess(warned);
    assertThat(warned.err()).contains("copy is not paused");
    awaitAnswer("DELETE", "/v1/keyspaces/copy", "", "keyspace_not_found");
  }

  private void pinAt(String format) {
    nodes.removeLast().close();
    nodes.add(startNode(NODES, format));
    Poll.until("all nodes are ready", () -> ports.stream().allMatch(Http::ready));
    for (int port : ports)
      Poll.untilAsserted(() ->
          assertThat(Http.get(port, "/status").json().at("/format/heldAt")).hasToString(format));
  }

  /** It is an embedded node, because an {@code InProcessNode} runs no entities. */
  private EmbeddedNode startNode(int number, String maxFormat) {
    Map<String, String> settings = new TreeMap<>();
    for (String option : ground.nodeOptions())
      if (option.matches("-D(folkmoot|pekko)\\..*")) {
        String[] setting = option.substring(2).split("=", 2);
        settings.put(setting[0], setting[1]);
      }
    settings.put("folkmoot.max-format", maxFormat);
    return EmbeddedNode.builder(ground.file("node-" + number))
        .nodeId("node-" + number)
        .ports(ground.port(number), ground.remotePort(number))
        .peers(ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new))
        .settings(ConfigFactory.parseMap(settings))
        .entities(Tickets.TYPE, Tallies.TYPE, BankWithoutEvents.TYPE)
        .start();
  }
}
