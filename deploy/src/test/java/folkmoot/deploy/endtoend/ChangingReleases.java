package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.lifecycle.Readiness;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;

/**
 * Restarts the nodes with other releases, one by one and under load. Nothing may be lost, and no
 * call of a client that repeats may fail.
 */
abstract class ChangingReleases extends ClusterUnderLoad {
  static final Map<String, String> NO_HOLD = Map.of("MAX_FORMAT", "");
  static final Path PRESENT = Path.of(System.getProperty("moot.launcher"));
  static final String TIMEOUT = "" + PATIENCE.toSeconds();

  private final LocalClusterExtension ground;
  private final ClientProcess client = new ClientProcess(ClientProcess.Language.JAVA);
  private int count;

  ChangingReleases(LocalClusterExtension ground) {
    super(ground);
    this.ground = ground;
  }

  @AfterAll
  void stopClient() {
    client.close();
  }

  void startClients() {
    addALockAndAStream();
    writers.forEach(KeyWriter::awaitMoreWrites);
    String urls = String.join(",", GrowingData.urls(ground, NODES));
    client.connect(urls, "default", (int) PATIENCE.toMillis(), true, "", "");
  }

  /** Creates the keyspace {@code pair}, whose partitions have one copy each, on two nodes. */
  Transfers transfersBetweenTwoNodes() {
    String pair =
        "{\"name\":\"pair\",\"partitions\":2,\"replicas\":1,\"members\":[\"node-1\",\"node-2\"]}";
    awaitAnswer("POST", "/v1/keyspaces", pair, "keyspace_exists");
    return new Transfers(ground, "pair");
  }

  /**
   * The first two nodes change their release while a committed transaction is open: one has its
   * hold, and the other its decision. They must finish it from what the other release has stored.
   */
  void restartTwoAround(Transfers transfers, Path version, Map<String, String> settings)
      throws IOException {
    int home = transfers.keeperOf(0);
    int other = transfers.keeperOf(1);
    assertThat(List.of(home, other)).containsExactlyInAnyOrder(1, 2);
    data.forEach(each -> each.grow(ground.port(other)));
    transfers.leaveOneOpen(NODES);
    // This node does not hear the home, so it may not become ready.
    restartUntil(version, other, settings, () -> transfers.isHeldAt(other));
    restartUntil(version, home, settings, this::areAllReady);
    assertThat(nodesOf(version)).isEqualTo(2);
    Poll.untilAsserted(() -> transfers.assertCompleteAt(ground.port(other)));
    JoinedCalls.assertEachCountsOnce(ports);
  }

  /** All nodes have this version, and all data grow. */
  void assertAllRun(Path version) throws IOException {
    assertThat(nodesOf(version)).isEqualTo(NODES);
    growAll();
  }

  void restart(Path version, int node, Map<String, String> settings) {
    data.forEach(each -> each.grow(ground.port(node)));
    restartUntil(version, node, settings, this::areAllReady);
  }

  /** The client counts on in one session meanwhile. */
  private void restartUntil(
      Path version, int node, Map<String, String> settings, BooleanSupplier isDone) {
    ClusterNode restarted = ground.cluster().node("n" + node);
    String[] words = {"restart", "n" + node, "--timeout", TIMEOUT};
    CompletableFuture<Said> restart =
        CompletableFuture.supplyAsync(() -> ground.mootOfVersion(version, settings, words));
    Poll.until(
        "the restart of node-" + node,
        () -> {
          count++;
          client.send("increment", "count").send("get", "count").expect("" + count, "" + count);
          restWhileDown(restarted);
          if (!restart.isDone()) return false;
          requireSuccess(restart.join());
          return isDone.getAsBoolean();
        });
  }

  /** Calls are at risk while a node leaves or returns. In between they only slow down its start. */
  private static void restWhileDown(ClusterNode node) {
    for (int pause = 0; pause < 10 && !Readiness.live(node); pause++) Poll.pause();
  }

  boolean areAllReady() {
    return ports.stream().allMatch(Http::ready);
  }

  long nodesOf(Path launcher) throws IOException {
    String libraries = Release.nativeLibraries(launcher);
    return ground.living().stream()
        .filter(process -> process.info().commandLine().orElse("").contains(libraries))
        .count();
  }

  void moot(Path version, String... words) {
    moot(version, Map.of(), words);
  }

  void moot(Path version, Map<String, String> settings, String... words) {
    requireSuccess(ground.mootOfVersion(version, settings, words));
  }
}
