package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.Recording.Exchange;
import folkmoot.node.NodeRules;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.raft.AppendRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.RaftRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the folders of each {@link Recording} while one is missing, and lets the nodes crash at
 * each step of the upgrade. They go by the time of the recording, so that its locks, idempotency
 * keys and sagas have not expired.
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

  /** Sets the time of the nodes back, as if the majority of the clocks showed an earlier one. */
  private record EarlierTime(long byMillis) implements ClockRule {
    @Override
    public long follow(long offset, long own, Collection<Span> clocks, Span bounds) {
      return own - byMillis;
    }

    @Override
    public long doubtMillis(long offset, long latestOffset) {
      return 0;
    }
  }

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("folkmoot.deploy.endtoend.RecordingsTest#recordings")
  void crashesAndAMissingFolderLoseNothing(Path file) throws Exception {
    Recording recording = Recording.read(file);
    try (RecordedCluster cluster = RecordedCluster.of(file, recording, folder)) {
      int missing = 1;
      if (recording.format() < Format.OLDEST.level()) {
        crashBeforeTheWrite(cluster, recording);
        missing = crashWithTheWriteAtOneNode(cluster, recording);
      }
      readWithout(missing, cluster, recording);
      cluster.crash();

      cluster.start(cluster.all(), atTheTimeOf(recording));
      cluster.awaitReady();
      Replay replay = new Replay(cluster.port(missing));
      // PBFT goes by the clocks of the machines, by which its idempotency keys have expired.
      replay.exactly(
          recording.readsOfTheMoment().stream()
              .filter(each -> !each.request().target().contains("/ledger/"))
              .toList());
      replay.exactly(recording.reads());
      replay.exactly(recording.readsOfCluster());
      replay.withNewVersions(recording.endings());
      assertThat(replay.differences()).isEmpty();
    }
  }

  private static NodeRules atTheTimeOf(Recording recording) {
    return NodeRules.STANDARD.with(
        new EarlierTime(System.currentTimeMillis() - recording.stoppedAtMillis()));
  }

  private static void crashBeforeTheWrite(RecordedCluster cluster, Recording recording)
      throws IOException {
    cluster.start(List.of(1), atTheTimeOf(recording));
    cluster.await("an answer", () -> Http.status(cluster.port(1)).isPresent());
    assertThat(Http.ready(cluster.port(1))).isFalse();
    cluster.crash();
    assertThat(nodesWithTheWrite(cluster, recording)).isEmpty();
  }

  /** Returns the node that has led {@code system}. */
  private static int crashWithTheWriteAtOneNode(RecordedCluster cluster, Recording recording)
      throws IOException {
    cluster.start(cluster.all(), atTheTimeOf(recording).with(RaftRules.paper().with(REFUSING)));
    cluster.await("the write", () -> !nodesWithTheWrite(cluster, recording).isEmpty());
    assertThat(cluster.all()).noneMatch(number -> Http.ready(cluster.port(number)));
    cluster.crash();
    return nodesWithTheWrite(cluster, recording).getFirst();
  }

  /** The others must raise the format themselves, and serve all of which they have a copy. */
  private static void readWithout(int missing, RecordedCluster cluster, Recording recording)
      throws IOException, InterruptedException {
    List<Integer> others = cluster.all().stream().filter(number -> number != missing).toList();
    cluster.start(others, atTheTimeOf(recording));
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

  private static List<Integer> nodesWithTheWrite(RecordedCluster cluster, Recording recording)
      throws IOException {
    List<Integer> found = new ArrayList<>();
    for (int number : cluster.all()) {
      SalvagedLogs logs =
          LogTails.logsIn(
              cluster.data(number),
              storage -> Recording.indexOf(recording.states(), "node-" + number, storage));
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
