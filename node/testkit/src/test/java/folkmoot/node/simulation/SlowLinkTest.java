package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.raft.RaftSettings.Snapshots;
import folkmoot.protocol.heap.HeapShares;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node behind a narrow link falls behind, harms nobody, and catches up at a bounded cost. */
@Tag("slow")
@Tag("long")
class SlowLinkTest {
  private static final long MEGABIT = 1_000_000;
  private static final int VALUE_BYTES = 200_000;
  private static final int WRITERS = 8;

  /** So little of the log is kept that the slow node needs snapshots. */
  private static final Snapshots SHORT_LOG =
      new Snapshots(1, 1, 256L << 20, 64 << 10, 8, 2, Duration.ofSeconds(10));

  @ParameterizedTest
  @CsvSource({"raft, 12", "quorum, 12", "pbft, 1"})
  void whatWaitsForASlowNodeHasALimitAndAllWritesSucceed(String strategy, int partitions) {
    try (SlowLinkCluster cluster =
        new SlowLinkCluster(1, strategy, partitions, Snapshots.DEFAULT)) {
      cluster.connectTheSlowNode(2 * MEGABIT);
      cluster.run(Duration.ofSeconds(2));

      write(cluster, keys(120));
      cluster.run(Duration.ofSeconds(5));

      assertThat(cluster.mostQueuedInRemoting()).isLessThan(2 << 20);
      assertThat(cluster.mostBudgetUsed()).isLessThan(HeapShares.SMALLEST.limit(Share.LINKS));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "raft,   12, false, 100, 10, true",
    "raft,    1, false, 100, 10, true",
    "raft,   12, true,  100, 10, true",
    "raft,   48, true,  100,  2, false",
    "quorum, 16, false, 120, 10, true",
    "quorum, 16, false, 120,  2, false",
    "pbft,    1, false,  15, 10, false",
    "pbft,    1, false,  40, 10, false",
    "pbft,    1, false, 150, 10, true"
  })
  void aCatchUpCostsAtMostTwiceItsSizeAndUsesHalfOfTheLink(
      String strategy,
      int partitions,
      boolean hasShortLog,
      int values,
      int megabits,
      boolean isBusy) {
    try (SlowLinkCluster cluster =
        new SlowLinkCluster(1, strategy, partitions, hasShortLog ? SHORT_LOG : Snapshots.DEFAULT)) {
      List<String> lacking = keys(values);
      write(cluster, lacking);
      cluster.run(Duration.ofSeconds(3));

      cluster.connectTheSlowNode(megabits * MEGABIT);
      cluster.runUntil("the first value", () -> cluster.bytesToTheSlowNode() > VALUE_BYTES / 2);
      Duration began = cluster.now();
      List<Boolean> newWrites = new ArrayList<>();
      List<String> newKeys = new ArrayList<>();
      AtomicBoolean isWriting = new AtomicBoolean(isBusy);
      writeEachSecond(cluster, isWriting, newKeys, newWrites);
      for (String key : lacking) cluster.runUntil(key, () -> cluster.slowNodeHas(key));
      isWriting.set(false);
      for (String key : newKeys) cluster.runUntil(key, () -> cluster.slowNodeHas(key));

      double bytes = (double) (values + newKeys.size()) * VALUE_BYTES;
      double linkBytes = cluster.now().minus(began).toMillis() / 8e3 * megabits * MEGABIT;
      assertThat(newWrites).doesNotContain(false);
      assertThat(cluster.bytesToTheSlowNode() / bytes).as("bytes for each byte").isLessThan(2);
      assertThat(bytes / linkBytes).as("share of one link").isGreaterThan(0.5);
      assertThat(cluster.mostCatchUpBytes()).isLessThan(HeapShares.SMALLEST.limit(Share.CATCH_UP));
    }
  }

  /** The heartbeats and entries of all other groups wait behind its chunks. */
  @Test
  void aMoveDoesNotFillANarrowLink() {
    try (SlowLinkCluster cluster = new SlowLinkCluster(1, "raft", 1, SHORT_LOG)) {
      cluster.connectTheSlowNode(2 * MEGABIT);
      cluster.run(Duration.ofSeconds(3));
      cluster.moveToFirst(2);
      cluster.run(Duration.ofSeconds(10));
      write(cluster, keys(30));
      cluster.run(Duration.ofSeconds(3));

      cluster.moveToFirst(3);

      cluster.runUntil("the new copy", () -> cluster.slowNodeHas("key-1029"));
      Duration queued = Duration.ofMillis(cluster.mostQueuedInRemoting() * 8000 / (2 * MEGABIT));
      assertThat(queued).isLessThan(Duration.ofMillis(600));
    }
  }

  @Test
  void chunksThatWaitForASlowDiskAreNotSentAgain() {
    try (SlowLinkCluster cluster = new SlowLinkCluster(1, "raft", 1, SHORT_LOG)) {
      List<String> lacking = keys(30);
      long bytes = (long) lacking.size() * VALUE_BYTES;
      write(cluster, lacking);
      cluster.run(Duration.ofSeconds(3));
      cluster.connectTheSlowNode(1000 * MEGABIT);
      cluster.runUntil("the first chunks", () -> cluster.bytesToTheSlowNode() > bytes / 10);

      for (int stall = 0; stall < 5; stall++) {
        cluster.members().get(2).disk().hang(2000);
        cluster.run(Duration.ofMillis(2050));
      }
      for (String key : lacking) cluster.runUntil(key, () -> cluster.slowNodeHas(key));

      assertThat((double) cluster.bytesToTheSlowNode() / bytes).isLessThan(1.1);
    }
  }

  @Test
  void theTransferOfAPbftStateKeepsItsPositionOverABreak() {
    try (SlowLinkCluster cluster = new SlowLinkCluster(1, "pbft", 1, Snapshots.DEFAULT)) {
      List<String> lacking = keys(70);
      long bytes = (long) lacking.size() * VALUE_BYTES;
      write(cluster, lacking);
      cluster.run(Duration.ofSeconds(3));
      cluster.connectTheSlowNode(10 * MEGABIT);
      cluster.runUntil("most of the state", () -> cluster.bytesToTheSlowNode() > bytes * 3 / 4);

      cluster.interruptTheSlowNode(Duration.ofSeconds(4));

      for (String key : lacking) cluster.runUntil(key, () -> cluster.slowNodeHas(key));
      assertThat((double) cluster.bytesToTheSlowNode() / bytes).isLessThan(1.3);
    }
  }

  @Test
  void aNodeThatAvoidsLeadingGetsNoGroupAndHandsOverThoseThatItHas() {
    try (SlowLinkCluster cluster = new SlowLinkCluster(1, "raft", 6, Snapshots.DEFAULT)) {
      cluster.connectTheSlowNode(10 * MEGABIT);
      cluster.run(Duration.ofSeconds(45));
      assertThat(cluster.groupsLedByTheSlowNode()).isZero();

      cluster.setAvoidLeadingAtTheSlowNode(false);
      cluster.runUntil("its share", () -> cluster.groupsLedByTheSlowNode() >= 2);

      cluster.setAvoidLeadingAtTheSlowNode(true);
      cluster.run(Duration.ofSeconds(10));
      assertThat(cluster.groupsLedByTheSlowNode()).isZero();
    }
  }

  private static List<String> keys(int count) {
    return IntStream.range(0, count).mapToObj(number -> "key-" + (1000 + number)).toList();
  }

  private static void write(SlowLinkCluster cluster, List<String> keys) {
    List<Boolean> answers = new ArrayList<>();
    for (int from = 0; from < keys.size(); from += WRITERS) {
      int to = Math.min(from + WRITERS, keys.size());
      keys.subList(from, to).forEach(key -> cluster.put(key, VALUE_BYTES, answers::add));
      cluster.runUntil("the answers", () -> answers.size() == to);
    }
    assertThat(answers).containsOnly(true);
  }

  private static void writeEachSecond(
      SlowLinkCluster cluster, AtomicBoolean isWriting, List<String> keys, List<Boolean> answers) {
    if (!isWriting.get()) return;
    String key = "new-" + (1000 + keys.size());
    keys.add(key);
    cluster.put(key, VALUE_BYTES, answers::add);
    cluster.world.after(1000, () -> writeEachSecond(cluster, isWriting, keys, answers));
  }
}
