package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.Weighings.OF_JAVA_17;
import static folkmoot.deploy.endtoend.Weighings.OF_THIS_JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Goes forward and back between this version and the previous release, which runs on {@link
 * Java17}: first from format 1, and then at the format of that release. Clients write meanwhile,
 * and entities on Raft and on PBFT get commands and repetitions of some.
 */
@Tag("long")
class RollbackIT extends RollingBack {
  /** The second one is of PBFT, where the node that is asked runs the command. */
  private static final List<String> ENTITIES = List.of("bank", "signed");

  @RegisterExtension static final LocalClusterExtension ground = newGround();

  private final Weighings weighings = new Weighings(this, ENTITIES);
  private Path java17;
  private TallyWriter commands;
  private String keyOnJava17;

  RollbackIT() {
    super(ground);
  }

  /** Plain writes do not raise the format of the release. */
  @BeforeAll
  void startThePreviousReleaseAtFormat1()
      throws IOException, InterruptedException, ReflectiveOperationException {
    java17 = Java17.home().toRealPath();
    buildTheRelease();
    Map<String, String> pinOfTheLast = Map.of("MOOT_NODE_4_OPTS", "-Dfolkmoot.max-format=1");
    moot(previous, pinOfTheLast, "up", "-n", "" + NODES, "--timeout", TIMEOUT);
    startWriters("raft", "crdt");
    growAll();
  }

  @AfterAll
  void stopCommands() {
    if (commands != null) commands.close();
  }

  @Test
  @Order(1)
  void aMemberWithALowerPinEndsTheUpgradeWithOneLine() {
    requireSuccess(ground.moot("kill", "n1"));
    RawNode upgraded = new RawNode(ground, 1, ground.cluster());
    int logged = upgraded.log().length();
    assertThat(upgraded.start().exitCode()).as(upgraded::log).isEqualTo(2);
    String log = upgraded.log().substring(logged);
    assertThat(log).doesNotContain("\tat ");
    assertThat(log.lines().toList().getLast())
        .contains("node-4 has a MAX_FORMAT below 20", "restart all members with MAX_FORMAT=20");

    restartPlainly(previous, 1, Map.of());
    growAll();
    writers.forEach(writer -> writer.assertNothingLost(ports));
    assertThat(ports).map(RollbackIT::formatAt).containsOnly(1);
  }

  @Test
  @Order(2)
  void oneNodeRaisesFormat1AndWritesToPbftWhileTheReleaseLeadsTheCatalog() throws IOException {
    restartPlainly(previous, NODES, Map.of());
    growAll();
    assertThat(ports).map(RollbackIT::formatAt).containsOnly(1);

    int number = leadsTheCatalog(ground.port(1)) ? 2 : 1;
    int port = ground.port(number);
    Map<String, String> follower = Map.of("MAX_FORMAT", "20", "AVOID_LEADING", "true");
    restartPlainly(PRESENT, number, follower);
    assertThat(nodesOf(PRESENT)).isOne();
    assertThat(formatAt(port)).isEqualTo(20);

    startWriters("quorum", "pbft");
    // The key and the stamp of this client are in a request of PBFT that format 1 does not know.
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(port)).timeout(Poll.PATIENCE).build()) {
      for (long count = 1; count <= 3; count++)
        assertThat(client.keyspace("pbft").increment("count", 1).join()).isEqualTo(count);
    }
    assertThat(leadsTheCatalog(port)).isFalse();
    growAll();
    writers.forEach(writer -> writer.assertNothingLost(ports));
  }

  @Test
  @Order(3)
  void theReleaseGoesOnAtTheRaisedFormat() throws IOException {
    restartWithAllData();
    awaitAnswer("GET", "/v1/keyspaces/pbft/keys/count", "", "\"value\":3,");
    String signed = "{\"name\":\"signed\",\"strategy\":\"pbft\",\"content\":\"entities\"}";
    awaitAnswer("POST", "/v1/keyspaces", signed, "keyspace_exists");
    weighings.weigh(ground.port(1), "before", OF_JAVA_17);
    keyOnJava17 = weighings.keyOfReplay(ground.port(1), OF_JAVA_17);
    commands = new TallyWriter(GrowingData.urls(ground, NODES), ENTITIES);
    commands.awaitMoreCommands();
    awaitTheFormatOfTheRelease();
    assertNodesOn(java17);
  }

  @Test
  @Order(4)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    upgradeWithAPin(() -> weighAndRepeat("upgrade", ground.port(NODES), ground.port(1)));
    assertNodesOn(Path.of(System.getProperty("java.home")).toRealPath());
    assertNoCommandIsLostOrRepeated();
    weighings.assertOtherDigitsDoNotCountAt(ground.port(NODES));
    assertThat(weighings.keyOfReplay(ground.port(1), OF_THIS_JAVA)).isEqualTo(keyOnJava17);
  }

  @Test
  @Order(5)
  void thePreviousReleaseReadsAllThatThisOneHasWritten() throws IOException {
    weighings.weigh(ground.port(1), "between", OF_THIS_JAVA);
    rollBack(() -> weighAndRepeat("rollback", ground.port(1), ground.port(NODES)));
    assertNodesOn(java17);
    assertNoCommandIsLostOrRepeated();
  }

  @Test
  @Order(6)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    stopCommands();
    upgradeForGood();
    weighings.assertOtherDigitsDoNotCountAt(ground.port(1));
    weighings.assertSortedIndexHasAllAt(ground.port(1));
  }

  private void weighAndRepeat(String id, int portOfRelease, int portOfThisVersion) {
    weighings.weigh(portOfRelease, id + "-old", OF_JAVA_17);
    weighings.weigh(portOfThisVersion, id + "-new", OF_THIS_JAVA);
    weighings.assertRetriesDoNotCountAt(portOfRelease);
    weighings.assertRetriesDoNotCountAt(portOfThisVersion);
    commands.awaitMoreCommands();
  }

  private void assertNoCommandIsLostOrRepeated() {
    commands.awaitMoreCommands();
    weighings.assertRetriesDoNotCountAt(ground.port(2));
    weighings.assertSortedIndexHasAllAt(ground.port(2));
  }

  /** Only the plain writers go on meanwhile, since the retries of a client raise the format. */
  private void restartPlainly(Path version, int node, Map<String, String> settings) {
    moot(version, settings, "restart", "n" + node, "--timeout", TIMEOUT);
    Poll.until("all nodes are ready", this::areAllReady);
  }

  private static int formatAt(int port) {
    return Http.get(port, "/status").json().at("/format/inUse").asInt();
  }

  private static boolean leadsTheCatalog(int port) {
    String gauge = "folkmoot_raft_role{group=\"system\",role=\"leader\"} ";
    return Http.get(port, "/metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith(gauge))
        .findFirst()
        .orElseThrow()
        .startsWith(gauge + "1");
  }

  private static void assertNodesOn(Path java) {
    assertThat(ground.living())
        .map(ProcessHandle::info)
        .filteredOn(info -> info.commandLine().orElse("").contains("-Dmoot.ground="))
        .map(info -> Path.of(info.command().orElseThrow()))
        .hasSize(NODES)
        .containsOnly(java.resolve("bin/java"));
  }
}
