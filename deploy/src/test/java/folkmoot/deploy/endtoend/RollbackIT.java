package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster of a release goes forward and back, node by node, while clients write to keyspaces of
 * all engines. Nothing is lost, and no call of a client that repeats fails.
 */
@Tag("long")
@Tag("alone")
class RollbackIT {
  /** PBFT needs so many. */
  private static final int NODES = 4;

  /** Ordinary traffic raises the format beyond this release, unless the format is held. */
  private static final String RELEASE_OF_FORMAT_6 = "bfd700bb";

  private static final Map<String, String> NO_HOLD = Map.of("MAX_FORMAT", "");
  private static final Path PRESENT = Path.of(System.getProperty("moot.launcher"));

  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.forNodes(NODES);

  private final List<Integer> ports =
      IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();
  private final List<KeyWriter> writers = new ArrayList<>();
  private final List<GrowingData> data = new ArrayList<>();
  private final ClientProcess client = new ClientProcess(ClientProcess.Language.JAVA);
  private int count;

  @AfterEach
  void stop() {
    client.close();
    writers.forEach(KeyWriter::close);
    moot(PRESENT, "down", "--wipe");
  }

  @Test
  void thePreviousReleaseReadsAllThatThisOneWrites() throws IOException, InterruptedException {
    Path previous =
        Release.launcher(Files.readString(Path.of("src/test/resources/previous-release")).strip());
    start(previous);
    JoinedCalls.assertEachCountsOnce(ports);
    create("journal", "content", "streams");
    create("bank", "content", "entities");
    data.add(new GrowingData.Events("/v1/keyspaces/journal/streams/cart"));
    data.add(new GrowingData.Orders(ground));

    restart(PRESENT, 1, Map.of("MAX_FORMAT", "11"));
    String bulk = "/v1/keyspaces/raft/import?partition=0&mode=bulk";
    // A released node obeys the hold of another node.
    awaitAnswer("POST", bulk, "", "needs a newer release on node-1:");
    restart(previous, 1, Map.of());
    awaitAnswer("POST", bulk, "", "\"count\":0");
    data.add(new GrowingData.LargeValues("raft"));

    restartAll(PRESENT, NO_HOLD);
    JoinedCalls.assertEachCountsOnce(ports, previous);
    awaitFormat("{\"inUse\":12,\"heldAt\":null,");
    restartAll(previous, Map.of());
    assertNothingLost();
    assertCopiesEqual();
  }

  @Test
  void aHeldFormatKeepsTheWayBackOpen() throws IOException, InterruptedException {
    Path old = Release.launcher(RELEASE_OF_FORMAT_6);
    start(old);
    data.add(new GrowingData.LargeValues("raft"));

    restartAll(PRESENT, Map.of("MAX_FORMAT", "6"));
    JoinedCalls.assertEachCountsOnce(ports);
    loseAnAnswerOfTheTypedClient();
    awaitFormat(
        "{\"inUse\":6,\"heldAt\":6,\"heldBy\":[\"node-1\",\"node-2\",\"node-3\",\"node-4\"],"
            + "\"wayBackOpen\":true}");
    String backup = assertNothingCrossesPartitions("is held");
    restartAll(old, Map.of());
    assertNothingLost();
    moot(old, "restore", backup, "--keyspace", "parts=again");
    awaitAnswer("GET", "/key/lost", "", "\"value\":2,");

    moot(old, "down");
    requireSuccess(ground.moot(NO_HOLD, "up", "--timeout", "" + PATIENCE.toSeconds()));
    assertCopiesEqual();
    assertNothingLost();
  }

  /** Returns a backup that was made without a cut. */
  private String assertNothingCrossesPartitions(String reason) {
    awaitAnswer(
        "POST", "/v1/keyspaces", "{\"name\":\"parts\",\"partitions\":2}", "keyspace_exists");
    awaitAnswer("PUT", "/v1/keyspaces/parts/keys/a", "1", "\"success\":true");
    String batch = "{\"updates\":{\"a\":1,\"b\":1,\"c\":1,\"d\":1,\"e\":1,\"f\":1}}";
    awaitAnswer("POST", "/v1/keyspaces/parts/batch", batch, reason);
    String file = ground.file("parts.zip").toString();
    Said backup = ground.moot("backup", file, "--keyspace", "parts,raft");
    requireSuccess(backup);
    assertThat(backup.err()).contains(reason, "parts is not of one instant");
    return file;
  }

  private void start(Path release) {
    moot(release, "up", "-n", "" + NODES, "--timeout", "" + PATIENCE.toSeconds());
    for (String strategy : List.of("raft", "crdt", "quorum", "pbft")) {
      create(strategy, "strategy", strategy);
      writers.add(new KeyWriter(strategy, strategy, ports));
    }
    String holder = "{\"owner\":\"ann\",\"ttlMs\":3600000}";
    awaitAnswer("PUT", "/v1/locks/held", holder, "lock_held");
    data.add(new GrowingData.Events("/v1/streams/cart"));
    writers.forEach(KeyWriter::awaitMoreWrites);
    String urls = ports.stream().map(GrowingData::url).collect(Collectors.joining(","));
    client.connect(urls, "default", (int) PATIENCE.toMillis(), true, "", "");
  }

  private void create(String keyspace, String setting, String value) {
    String settings = "{\"name\":\"%s\",\"%s\":\"%s\"}".formatted(keyspace, setting, value);
    awaitAnswer("POST", "/v1/keyspaces", settings, "keyspace_exists");
  }

  /** Repeats a request at the second node until its answer has this text. */
  private void awaitAnswer(String method, String target, String body, String text) {
    Poll.untilAsserted(
        () -> assertThat(Http.send(ports.get(1), method, target, body).text()).contains(text));
  }

  private void restartAll(Path version, Map<String, String> settings) throws IOException {
    for (int node = 1; node <= NODES; node++) {
      restart(version, node, settings);
      assertThat(nodesOf(version)).isEqualTo(node);
      if (node == NODES / 2) JoinedCalls.assertEachCountsOnce(ports);
      if (node == NODES - 1 && settings.equals(NO_HOLD))
        assertNothingCrossesPartitions("a newer release on node-4");
    }
    data.forEach(each -> each.grow(ports.get(0)));
    writers.forEach(KeyWriter::awaitMoreWrites);
  }

  /** The client counts on in one session meanwhile. Only this version takes settings. */
  private void restart(Path version, int node, Map<String, String> settings) {
    data.forEach(each -> each.grow(ground.port(node)));
    String[] words = {"restart", "n" + node, "--timeout", "" + PATIENCE.toSeconds()};
    CompletableFuture<Said> restart =
        CompletableFuture.supplyAsync(
            () ->
                version.equals(PRESENT)
                    ? ground.moot(settings, words)
                    : ground.mootOfVersion(version, words));
    Poll.until(
        "all nodes are ready again",
        () -> {
          count++;
          client.send("increment", "count").send("get", "count").expect("" + count, "" + count);
          if (!restart.isDone()) return false;
          requireSuccess(restart.join());
          return ports.stream().allMatch(Http::ready);
        });
  }

  /** Its repetition would raise the format. Without that, the client cannot learn the outcome. */
  private void loseAnAnswerOfTheTypedClient() throws IOException {
    try (FaultyProxy proxy = new FaultyProxy(ports.get(0));
        FolkmootClient typed =
            FolkmootClient.builder(GrowingData.url(proxy.port())).timeout(PATIENCE).build()) {
      KeyspaceClient keys = typed.keyspace("default");
      assertThat(keys.increment("lost", 1).join()).isOne();
      proxy.loseNextAnswer();
      assertThatThrownBy(() -> keys.increment("lost", 1).join())
          .hasCauseInstanceOf(FolkmootException.class)
          .hasMessageContaining("the format is held at 6");
    }
  }

  private void assertNothingLost() {
    writers.forEach(KeyWriter::close);
    writers.forEach(writer -> writer.assertNothingLost(ports));
    for (GrowingData each : data)
      for (int port : ports) Poll.untilAsserted(() -> each.assertCompleteAt(port));
    awaitAnswer("GET", "/v1/locks/held", "", "\"ann\"");
  }

  /** Most entries were applied by nodes of both releases. */
  private static void assertCopiesEqual() {
    Poll.until(
        "all copies have answered",
        () -> {
          Said said = ground.moot("verify");
          assertThat(said.out()).doesNotContain("differ");
          return said.code() == 0;
        });
  }

  private static void awaitFormat(String start) {
    Poll.untilAsserted(
        () ->
            assertThat(ground.moot("status", "--json").json().path("format").toString())
                .startsWith(start));
  }

  private static long nodesOf(Path launcher) throws IOException {
    String libraries =
        launcher.resolveSibling("target/folkmoot/lib/native").toRealPath().toString();
    return ground.living().stream()
        .filter(process -> process.info().commandLine().orElse("").contains(libraries))
        .count();
  }

  private static void moot(Path version, String... words) {
    requireSuccess(ground.mootOfVersion(version, words));
  }

  private static void requireSuccess(Said said) {
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
