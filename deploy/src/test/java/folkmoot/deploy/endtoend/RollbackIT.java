package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster of the previous release goes forward, back and forward again, node by node, while
 * clients write to keyspaces of all engines.
 */
@Tag("long")
class RollbackIT {
  /** PBFT needs so many. */
  private static final int NODES = 4;

  /** No call may take longer. A failover takes much less, but the machine may be busy. */
  private static final int CALL_MILLIS = 20_000;

  @RegisterExtension
  static final LocalClusterExtension ground = LocalClusterExtension.forNodes(NODES);

  private final List<Integer> ports =
      IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();
  private final List<KeyWriter> writers = new ArrayList<>();
  private int count;

  @AfterEach
  void stopWriting() {
    writers.forEach(KeyWriter::close);
  }

  @Test
  void nothingIsLostAndNoCallFails() throws IOException, InterruptedException {
    Path previous =
        Release.launcher(Files.readString(Path.of("src/test/resources/previous-release")).strip());
    Path present = Path.of(System.getProperty("moot.launcher"));
    moot(previous, "up", "-n", "" + NODES);
    for (String strategy : List.of("raft", "crdt", "quorum", "pbft")) {
      moot(previous, "ks", "create", strategy, "--strategy", strategy);
      writers.add(new KeyWriter(strategy, strategy, ports));
    }
    HttpAnswer lock =
        Http.put(
            ports.get(0), "/v1/locks/held?timeout=9000", "{\"owner\":\"ann\",\"ttlMs\":600000}");
    assertThat(lock.ok()).as(lock.text()).isTrue();
    writers.forEach(KeyWriter::awaitMoreWrites);

    try (ClientProcess client = new ClientProcess(ClientProcess.Language.JAVA)) {
      client.connect(
          String.join(",", ports.stream().map(port -> "http://127.0.0.1:" + port).toList()),
          "default",
          CALL_MILLIS,
          true,
          "",
          "");
      for (Path version : List.of(present, previous, present)) {
        for (int node = 1; node <= NODES; node++) {
          restart(version, node, client);
          assertThat(nodesOf(version)).isEqualTo(node);
        }
        for (KeyWriter writer : writers) writer.awaitMoreWrites();
      }
    }
    stopWriting();
    writers.forEach(writer -> writer.assertNothingLost(ports));
    assertThat(Http.get(ports.get(1), "/v1/locks/held").text()).contains("\"ann\"");
  }

  /** The client counts on in one session meanwhile. */
  private void restart(Path version, int node, ClientProcess client) {
    CompletableFuture<Void> restart =
        CompletableFuture.runAsync(() -> moot(version, "restart", "n" + node));
    Poll.until(
        "all nodes are ready again",
        Duration.ofSeconds(150),
        () -> {
          count++;
          client.send("increment", "count").send("get", "count").expect("" + count, "" + count);
          return restart.isCompletedExceptionally()
              || restart.isDone() && ports.stream().allMatch(Http::ready);
        });
    restart.join();
  }

  private static long nodesOf(Path launcher) throws IOException {
    String libraries =
        launcher.resolveSibling("target/folkmoot/lib/native").toRealPath().toString();
    return ground.living().stream()
        .filter(process -> process.info().commandLine().orElse("").contains(libraries))
        .count();
  }

  private static void moot(Path version, String... words) {
    Said said = ground.mootOfVersion(version, words);
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
