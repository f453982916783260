package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.raft.RaftSettings.Snapshots;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose disk hangs holds a limited number of bytes for it, and catches up afterwards. */
@Tag("slow")
@Tag("long")
class SlowDiskMemoryTest {
  private static final int PARTITIONS = 32;
  private static final int WRITERS = 8;
  private static final int VALUE_BYTES = 100_000;
  private static final long SHARE_BYTES = 1 << 20;
  private static final List<String> KEYS =
      IntStream.range(1000, 1096).mapToObj(number -> "key-" + number).toList();

  @ParameterizedTest
  @ValueSource(strings = {"raft", "quorum"})
  void newWritesTakeTwiceTheShareAtMostHoweverManyPartitionsThereAre(String strategy) {
    try (SlowLinkCluster cluster =
        new SlowLinkCluster(1, strategy, PARTITIONS, Snapshots.DEFAULT, false)) {
      HeapAccount unsynced = unsyncedAtTheSlowNode(cluster);
      cluster.connectTheSlowNode(1L << 30);
      cluster.run(Duration.ofSeconds(2));

      hangTheDiskOfTheSlowNode(cluster);
      writeAll(cluster);
      cluster.run(Duration.ofSeconds(4));

      int copies = strategy.equals("quorum") ? 2 : 1;
      assertThat(unsynced.used())
          .isBetween(SHARE_BYTES, 2 * SHARE_BYTES + (long) copies * VALUE_BYTES);
      awaitAllKeys(cluster, unsynced);
    }
  }

  @Test
  void theMailboxesOfQuorumReplicasThatWaitForAReadHaveALimit() {
    try (SlowLinkCluster cluster =
        new SlowLinkCluster(1, "quorum", PARTITIONS, Snapshots.DEFAULT, true)) {
      HeapAccount unsynced = unsyncedAtTheSlowNode(cluster);
      cluster.connectTheSlowNode(1L << 30);
      cluster.run(Duration.ofSeconds(2));
      hangTheDiskOfTheSlowNode(cluster);
      writeAll(cluster);
      cluster.run(Duration.ofSeconds(4));

      assertThat(unsynced.used()).isBetween(SHARE_BYTES, 2 * SHARE_BYTES + 2L * VALUE_BYTES);
      awaitAllKeys(cluster, unsynced);
    }
  }

  @Test
  void partitionsThatCatchUpTogetherPassTheShareByOnePartAtMost() {
    try (SlowLinkCluster cluster =
        new SlowLinkCluster(1, "quorum", PARTITIONS, Snapshots.DEFAULT, false)) {
      HeapAccount unsynced = unsyncedAtTheSlowNode(cluster);
      writeAll(cluster);

      hangTheDiskOfTheSlowNode(cluster);
      cluster.connectTheSlowNode(1L << 30);
      cluster.run(Duration.ofSeconds(7));

      assertThat(unsynced.used())
          .isBetween(SHARE_BYTES, SHARE_BYTES + 2L * (QuorumEngine.PART_BYTES + VALUE_BYTES));
      awaitAllKeys(cluster, unsynced);
    }
  }

  @Test
  void largeEntriesWaitInTheLogWhileOtherPartitionsHaveTooMuchToApply() {
    try (SlowLinkCluster cluster = new SlowLinkCluster(1, "raft", 1, Snapshots.DEFAULT)) {
      HeapAccount unapplied = accountOfTheSlowNode(cluster, Share.UNAPPLIED_ENTRIES);
      cluster.connectTheSlowNode(1L << 30);
      unapplied.add(2 * SHARE_BYTES);

      cluster.put("small", 100, isAcknowledged -> {});
      cluster.runUntil("the small value", () -> cluster.slowNodeHas("small"));
      cluster.put("large", VALUE_BYTES, isAcknowledged -> {});
      cluster.run(Duration.ofSeconds(3));
      assertThat(cluster.slowNodeHas("large")).isFalse();

      unapplied.add(-2 * SHARE_BYTES);
      cluster.runUntil("the large value", () -> cluster.slowNodeHas("large"));
      assertThat(unapplied.used()).isZero();
    }
  }

  private static HeapAccount unsyncedAtTheSlowNode(SlowLinkCluster cluster) {
    return accountOfTheSlowNode(cluster, Share.UNSYNCED_WRITES);
  }

  private static HeapAccount accountOfTheSlowNode(SlowLinkCluster cluster, Share share) {
    return cluster.node(2).orElseThrow().environment.heap().account(share).limitTo(SHARE_BYTES);
  }

  private static void hangTheDiskOfTheSlowNode(SlowLinkCluster cluster) {
    cluster.members().get(2).disk().hang(8000);
  }

  private static void writeAll(SlowLinkCluster cluster) {
    List<Boolean> answers = new ArrayList<>();
    for (int from = 0; from < KEYS.size(); from += WRITERS) {
      int to = from + WRITERS;
      KEYS.subList(from, to).forEach(key -> cluster.put(key, VALUE_BYTES, answers::add));
      cluster.runUntil("the answers", () -> answers.size() == to);
    }
    assertThat(answers).containsOnly(true);
  }

  private static void awaitAllKeys(SlowLinkCluster cluster, HeapAccount unsynced) {
    for (String key : KEYS) cluster.runUntil(key, () -> cluster.slowNodeHas(key));
    cluster.runUntil("an empty share", () -> unsynced.used() == 0);
  }
}
