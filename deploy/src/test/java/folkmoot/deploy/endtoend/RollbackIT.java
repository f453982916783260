package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster of the previous release is upgraded with its format pinned, is rolled back, and is
 * upgraded for good. Each release must go on from what the other has stored: open transactions and
 * activities, stamps, and split keyspaces.
 */
@Tag("long")
class RollbackIT extends ChangingReleases {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(NODES, StampedWrites.FEW_KEYS, StampedWrites.LASTING_KEYS);

  /** Its keys are in both partitions of {@code parts}. */
  private static final String SAGA_ACROSS_PARTITIONS =
      """
      {"name":"across","steps":[{"name":"put","action":{"txn":{"keyspace":"parts","then":[
        {"put":{"key":"a","value":7}},{"put":{"key":"b","value":7}},{"put":{"key":"c","value":7}},
        {"put":{"key":"d","value":7}},{"put":{"key":"e","value":7}},{"put":{"key":"f","value":7}}]}}}]}
      """;

  private static final String TALLIES = "/v1/keyspaces/tallies";

  private final List<OpenActivities> activities = new ArrayList<>();
  private Path previous;
  private int previousFormat;
  private Transfers transfers;
  private StampedWrites stamped;
  private int rounds;

  RollbackIT() {
    super(ground);
  }

  @BeforeAll
  void startThePreviousRelease()
      throws IOException, InterruptedException, ReflectiveOperationException {
    previous = Release.previous();
    previousFormat = Release.format(previous);
    PluginJar.install(Tickets.class, ground.file("plugins"));
    PluginJar.install(Errands.class, ground.file("plugins"));
    PluginJar.install(Tallies.class, ground.file("plugins"));
    ground.export("PLUGINS_DIR", ground.file("plugins").toString());
    start(previous);
    addStreamsAndEntities("journal", "bank");
    create("parts", "strategy", "raft");
    String tallies = "{\"name\":\"tallies\",\"content\":\"entities\",\"partitions\":2}";
    awaitAnswer("POST", "/v1/keyspaces", tallies, "keyspace_exists");
    transfers = transfersBetweenTwoNodes();
    data.addAll(
        List.of(
            new GrowingData.LargeValues("raft"),
            new GrowingData.Asks(),
            new GrowingData.Bundles(),
            new Transfers(ground, "parts"),
            transfers));
    assertAllRun(previous);
    // If this fails after a release, the data above lack what its format has added.
    awaitFormat("{\"inUse\":" + previousFormat + ",");
  }

  @Test
  @Order(1)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    Map<String, String> pinned = Map.of("MAX_FORMAT", "" + previousFormat);
    leaveWorkFor(PRESENT, "upgrade");
    split("parts");

    restartTwoAround(transfers, PRESENT, pinned);
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    assertTimersAndMessagesCountOnce();
    assertControlsOfEntitiesAreRefused(1);
    split("journal");
    restart(PRESENT, 3, pinned);
    new MixedHeartbeats(ground).assertLeadersStayUntilTheyFail(this);
    restart(PRESENT, 4, pinned);
    assertAllRun(PRESENT);

    JoinedCalls.assertEachCountsOnce(ports, previous);
    assertTheWorkIsDone();
    // Without the pin, each of these would raise the format to 19.
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "not_all_updated");
    create("reused", "content", "streams");
    awaitAnswer("DELETE", "/v1/keyspaces/reused", "", "keyspace_not_found");
    create("reused", "content", "streams");
    data.add(new GrowingData.Events("/v1/keyspaces/reused/streams/cart"));
    String all = "\"node-1\",\"node-2\",\"node-3\",\"node-4\"";
    awaitFormat("{\"inUse\":" + previousFormat + "," + heldAt(previousFormat, all));
  }

  @Test
  @Order(2)
  void thePreviousReleaseReadsAllThatThisOneHasWritten() throws IOException {
    create("later", "content", "streams");
    data.add(new GrowingData.Events("/v1/keyspaces/later/streams/cart"));
    OpenActivities open = leaveWorkFor(previous, "rollback");
    split("bank");
    open.assertOpenAt(ground.port(1));

    restartTwoAround(transfers, previous, Map.of());
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    assertTimersAndMessagesCountOnce();
    assertControlsOfEntitiesAreRefused(NODES);
    for (int node = 3; node <= NODES; node++) restart(previous, node, Map.of());
    assertAllRun(previous);

    assertTheWorkIsDone();
  }

  /** The first test has mixed the releases in this direction, so all nodes change at once. */
  @Test
  @Order(3)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    requireSuccess(ground.moot("down"));
    requireSuccess(ground.moot(NO_HOLD, "up", "--timeout", TIMEOUT));
    awaitFormat("\"heldAt\":null,");
    assertAllRun(PRESENT);
    assertTheWorkIsDone();
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "\"id\"");
    for (String key : List.of("a", "b", "c", "d", "e", "f"))
      awaitAnswer("GET", "/v1/keyspaces/parts/keys/" + key, "", "\"value\":7");
    assertCopiesEqual();
  }

  private OpenActivities leaveWorkFor(Path next, String name) throws IOException {
    stamped = new StampedWrites(ground.port(1));
    OpenActivities open = OpenActivities.start(ground.port(1), name, next);
    open.assertOpenAt(ground.port(1));
    activities.add(open);
    return open;
  }

  private static void split(String keyspace) {
    requireSuccess(ground.moot("ks", "alter", keyspace, "--partitions=2", "--timeout", TIMEOUT));
  }

  private void assertTheWorkIsDone() {
    stamped.assertRepetitionsDoNotCountAt(ground.port(NODES));
    activities.forEach(each -> each.assertFinishedOnceAt(ground.port(NODES)));
    assertTimersAndMessagesCountOnce();
    assertNothingLost();
  }

  /** Each round goes on from the watermarks that the relays of the round before have left. */
  private void assertTimersAndMessagesCountOnce() {
    List<String> ids = List.of("a", "b", "c", "d", "e", "f");
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(ground.port(1))).timeout(Poll.PATIENCE).build()) {
      KeyspaceClient tallies = client.keyspace("tallies");
      for (String id : ids) {
        var tally = tallies.entity(Tallies.TYPE, id);
        tally.ask(new Tallies.Schedule(1, 100)).join();
        for (String other : ids) tally.ask(new Tallies.Send(other, 1)).join();
      }
    }
    rounds++;
    for (String id : ids)
      awaitAnswer(
          "GET",
          TALLIES + "/entities/tally/" + id,
          "",
          "\"state\":" + rounds * (100 + ids.size()) + ",");
  }

  /** The node is of this release, and two others are not. */
  private void assertControlsOfEntitiesAreRefused(int node) {
    int port = ground.port(node);
    for (HttpAnswer answer :
        List.of(
            Http.send(port, "POST", TALLIES + "/entity-pause", ""),
            Http.put(port, TALLIES + "/entity-types/tally/pin", "{\"version\":1}"),
            Http.put(port, TALLIES + "/feeds/tally/report", ""))) {
      assertThat(answer.status()).as(answer.text()).isEqualTo(409);
      assertThat(answer.code()).isEqualTo("not_all_updated");
    }
    Said erased =
        ground.moot(
            "entity",
            "erase",
            "tallies",
            "tally",
            "z",
            "--if-version=0",
            "--node=n" + node,
            "--json");
    assertThat(erased.out()).contains("\"status\":409", "not_all_updated");
  }
}
