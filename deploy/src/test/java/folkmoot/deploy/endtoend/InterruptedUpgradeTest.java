package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.Recording.Exchange;
import folkmoot.node.NodeRules;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.AppendRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the folders of each {@link Recording} while one is missing, and lets the nodes crash at
 * each step of the upgrade. They go by today's time, so much has expired since.
 */
@Tag("slow")
@Tag("long")
class InterruptedUpgradeTest {
  private static final String RAISED = "\"level\":" + Format.OLDEST.level();

  /** No follower takes the write that raises the format. */
  private static final AppendRule REFUSING =
      (log, message) ->
          message.entries().stream().anyMatch(InterruptedUpgradeTest::raises)
              ? new AppendRule.Refuse(0, log.lastIndex() + 1)
              : AppendRule.paper().decide(log, message);

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("folkmoot.deploy.endtoend.RecordingsTest#recordings")
  void crashesAndAMissingFolderLoseNothing(Path file) throws Exception {
    Recording recording = Recording.read(file);
    try (RecordedCluster cluster = RecordedCluster.of(file, recording, folder)) {
      int missing = 1;
      if (recording.format() < Format.OLDEST.level()) {
        crashBeforeTheWrite(cluster);
        missing = crashWithTheWriteAtOneNode(cluster);
      }
      readWithout(missing, cluster, recording);
      cluster.crash();

      cluster.start(cluster.all(), NodeRules.STANDARD);
      cluster.awaitReady();
      Replay replay = new Replay(cluster.port(missing));
      replay.exactly(recording.reads());
      replay.exactly(recording.readsOfCluster());
      replay.withNewVersions(recording.endings());
      assertThat(replay.differences()).isEmpty();
    }
  }

  private static void crashBeforeTheWrite(RecordedCluster cluster) throws IOException {
    cluster.start(List.of(1), NodeRules.STANDARD);
    cluster.await("an answer", () -> Http.status(cluster.port(1)).isPresent());
    assertThat(Http.ready(cluster.port(1))).isFalse();
    cluster.crash();
    assertThat(nodesWithTheWrite(cluster)).isEmpty();
  }

  /** Returns the node that has led {@code system}. */
  private static int crashWithTheWriteAtOneNode(RecordedCluster cluster) throws IOException {
    cluster.start(cluster.all(), NodeRules.STANDARD.with(RaftRules.paper().with(REFUSING)));
    cluster.await("the write", () -> !nodesWithTheWrite(cluster).isEmpty());
    assertThat(cluster.all()).noneMatch(number -> Http.ready(cluster.port(number)));
    cluster.crash();
    return nodesWithTheWrite(cluster).getFirst();
  }

  /** The others must raise the format themselves, and serve all of which they have a copy. */
  private static void readWithout(int missing, RecordedCluster cluster, Recording recording)
      throws IOException, InterruptedException {
    List<Integer> others = cluster.all().stream().filter(number -> number != missing).toList();
    cluster.start(others, NodeRules.STANDARD);
    cluster.awaitReady();
    int port = cluster.port(others.getFirst());
    String keeper = Http.get(port, "/v1/keyspaces/solo").json().at("/groups/0/members/0").asText();
    List<Exchange> reads = new ArrayList<>(recording.reads());
    reads.removeIf(read -> read.request().target().contains("r=all"));
    if (keeper.equals("node-" + missing))
      reads.removeIf(read -> read.request().target().contains("/solo/"));
    Replay replay = new Replay(port);
    replay.exactly(reads);
    assertThat(replay.differences()).as("without node-%d", missing).isEmpty();
  }

  private static List<Integer> nodesWithTheWrite(RecordedCluster cluster) throws IOException {
    List<Integer> found = new ArrayList<>();
    for (int number : cluster.all()) {
      SalvagedLogs logs = LogTails.logsIn(cluster.data(number));
      if (logs.storages().stream()
          .filter(storage -> Keyspace.groupOfStorage(storage).equals(Keyspace.SYSTEM))
          .flatMap(storage -> logs.unapplied(storage).stream())
          .anyMatch(InterruptedUpgradeTest::raises)) found.add(number);
    }
    return found;
  }

  private static boolean raises(LogEntry entry) {
    return new String(entry.command(), ISO_8859_1).contains(RAISED);
  }
}
