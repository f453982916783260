package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * One cluster goes forward and back between this version and three older releases. The format never
 * falls, so each test continues the one before it with a newer release.
 */
@Tag("older-releases")
class OlderRollbacksIT extends ChangingReleases {
  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.unhurried(NODES);

  private Path fourth;
  private int fourthFormat;

  OlderRollbacksIT() {
    super(ground);
  }

  @BeforeAll
  void prepare() throws IOException, InterruptedException, ReflectiveOperationException {
    fourth = Release.launcher(Release.OF_FORMAT_17);
    fourthFormat = Release.format(fourth);
    PluginJar.install(Tickets.class, ground.file("plugins"));
    for (String folder : List.of("plugins", "bank"))
      PluginJar.install(BankWithoutEvents.class, ground.file(folder));
  }

  /** Ordinary traffic raises the format beyond this release, unless the format is held. */
  @Test
  @Order(1)
  void aHeldFormatKeepsTheWayBackOpen() throws IOException, InterruptedException {
    Path old = Release.launcher(Release.OF_FORMAT_6);
    start(old);
    data.add(new GrowingData.LargeValues("raft"));

    restartAll(PRESENT, Map.of("MAX_FORMAT", "6"));
    JoinedCalls.assertEachCountsOnce(ports);
    loseAnAnswerOfTheTypedClient();
    awaitFormat("{\"inUse\":6," + heldAt(6, "\"node-1\",\"node-2\",\"node-3\",\"node-4\""));
    String backup = assertNothingCrossesPartitions("is held");
    restartAll(old, Map.of());
    assertNothingLost();
    moot(old, "restore", backup, "--keyspace", "parts=again");
    awaitAnswer("GET", "/key/lost", "", "\"value\":2,");

    moot(old, "down");
    ground.export("PLUGINS_DIR", ground.file("bank").toString());
    // The next test needs a format below 12.
    requireSuccess(ground.moot(Map.of("MAX_FORMAT", "11"), "restart", "n1", "--timeout", TIMEOUT));
    requireSuccess(ground.moot(NO_HOLD, "up", "--timeout", TIMEOUT));
    assertCopiesEqual();
    assertNothingLost();
  }

  @Test
  @Order(2)
  void anOlderReleaseObeysAHoldAndReadsAllThatThisOneWritesInItsFormat()
      throws IOException, InterruptedException {
    Path old = Release.launcher(Release.OF_FORMAT_12);
    addStreamsAndEntities("journal", "bank");

    restart(old, 2, Map.of());
    String bulk = "/v1/keyspaces/raft/import?partition=0&mode=bulk";
    // A released node obeys the hold of another node.
    awaitAnswer("POST", bulk, "", "needs a newer release on node-1:");
    restart(old, 1, Map.of());
    awaitAnswer("POST", bulk, "", "\"count\":0");
    JoinedCalls.assertEachCountsOnce(ports);
    awaitFormat("{\"inUse\":12,\"heldAt\":null,");
    restart(old, 3, Map.of());
    restart(old, 4, Map.of());
    addStreamsAndEntities("old-journal", "old-bank");
    assertAllRun(old);
    JoinedCalls.assertEachCountsOnce(ports);
    assertNothingLost();
    awaitEqualCopiesOfAnOldRelease();

    restartFirst(NODES - 1, PRESENT, NO_HOLD);
    assertNothingCrossesPartitions("a newer release on node-4");
    assertALargeRestoreReachesTheLastNode();
    assertTheOlderNodeRefusesASplit();
    assertNoSplitBegins();
    // The writers of this release have stamps, which would raise the format past the next test.
    restart(PRESENT, NODES, Map.of("MAX_FORMAT", "" + fourthFormat));
    assertAllRun(PRESENT);
    JoinedCalls.assertEachCountsOnce(ports, old);
    awaitFormat("{\"inUse\":12,\"heldAt\":" + fourthFormat + ",");
    assertNothingLost();
  }

  @Test
  @Order(3)
  void theFourthReleaseAndThisOneReadAllThatTheOtherWrites() throws IOException {
    // One node is enough for the hold and for the tickets, whose index raises the format at once.
    restart(PRESENT, NODES, withTickets("" + fourthFormat));
    Transfers transfers = transfersBetweenTwoNodes();
    data.addAll(
        List.of(
            new GrowingData.Asks(),
            new GrowingData.Bundles(),
            new Transfers(ground, "parts"),
            transfers));
    JoinedCalls.assertEachCountsOnce(ports, fourth);
    assertAllRun(PRESENT);
    awaitFormat(heldAt(fourthFormat, "\"node-4\""));

    restartAllAround(transfers, fourth, withTickets("" + fourthFormat));
    assertNothingLost();
    restartAllAround(transfers, PRESENT, withTickets(""));
    awaitFormat("\"heldAt\":null,");
    assertNothingLost();
    assertCopiesEqual();
  }

  private static Map<String, String> withTickets(String maxFormat) {
    return Map.of("MAX_FORMAT", maxFormat, "PLUGINS_DIR", ground.file("plugins").toString());
  }

  private static void assertTheOlderNodeRefusesASplit() {
    Said refused = ground.moot("ks", "alter", "parts", "--partitions=4", "--node=n4");
    assertThat(refused.err()).contains("node-4 runs a release that cannot split keyspaces");
  }

  private void restartAll(Path version, Map<String, String> settings) throws IOException {
    restartFirst(NODES, version, settings);
    assertAllRun(version);
  }

  private void restartFirst(int nodes, Path version, Map<String, String> settings)
      throws IOException {
    for (int node = 1; node <= nodes; node++) {
      restart(version, node, settings);
      assertThat(nodesOf(version)).isEqualTo(node);
      if (node == NODES / 2) JoinedCalls.assertEachCountsOnce(ports);
    }
  }

  private void restartAllAround(Transfers transfers, Path version, Map<String, String> settings)
      throws IOException {
    restartTwoAround(transfers, version, settings);
    restart(version, NODES, settings);
    // The third node still has this release, but only the others have the code of the tickets.
    if (version.equals(fourth)) assertAnOlderHostRefusesRepairs(ground.port(3));
    restart(version, 3, settings);
    assertAllRun(version);
  }

  private static void assertAnOlderHostRefusesRepairs(int port) {
    String url = " --json --retry-for " + TIMEOUT + " --url " + GrowingData.url(port);
    for (String repair :
        List.of(
            "set bank ticket mended \"open\" --if-version 0",
            "delete bank ticket mended --if-version 0",
            "ask bank ticket mended Absorbed --internal"))
      Poll.untilAsserted(() ->
          assertThat(ground.moot(("entity " + repair + url).split(" ", -1)).out())
              .contains("\"code\":\"not_all_updated\"", "The host of this entity"));
    assertThat(Http.get(port, "/v1/keyspaces/bank/entities/ticket/mended?details=true").status())
        .isEqualTo(404);
  }

  /** An old release asks each copy only once, and so may miss a node that has just started. */
  private static void awaitEqualCopiesOfAnOldRelease() {
    Poll.until(
        "all copies have answered",
        () -> {
          Said said = ground.moot("verify");
          assertThat(said.out()).doesNotContain("differ");
          return said.code() == 0;
        });
  }
}
