package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.gateway.Answer;
import folkmoot.node.NodeRules;
import folkmoot.node.simulation.HangingDiskCluster.Result;
import folkmoot.protocol.client.HangingDisk;
import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.health.HangingDiskRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node whose disk hangs says so and keeps nobody waiting, unless all disks are alike. */
@Tag("slow")
@Tag("long")
class HangingDiskStoriesTest {
  private static final String REASON = HangingDisk.reason(DiskCall.LOG_SYNC.inWords());

  /** A quorum read waits so long for a copy, before it asks another. */
  private static final long PROMPT_MILLIS = 100;

  /** Each node has its turn, so one of them is the leader or the primary. */
  @ParameterizedTest
  @CsvSource({
    "raft, 0",
    "raft, 1",
    "raft, 2",
    "quorum, 1",
    "pbft, 0",
    "pbft, 1",
    "pbft, 2",
    "pbft, 3"
  })
  void aNodeWhoseDiskHangsKeepsNobodyWaiting(String strategy, int sick) {
    oneDiskHangs(strategy, sick, NodeRules.STANDARD);
  }

  private static void oneDiskHangs(String strategy, int sick, NodeRules rules) {
    try (HangingDiskCluster cluster = new HangingDiskCluster(1, strategy, rules)) {
      cluster.hang(sick, 30_000);
      cluster.pass(2000);
      assertThat(cluster.whyNotReady(sick)).as("the sick node").isEqualTo(REASON);
      // The first write makes a leader or a primary give way.
      cluster.put((sick + 1) % cluster.nodes().size());
      cluster.pass(1000);
      for (int node : cluster.nodes()) {
        if (node != sick) assertThat(cluster.whyNotReady(node)).isEmpty();
        requirePrompt(cluster, node, node == sick && strategy.equals("quorum"));
      }
      cluster.pass(33_000);
      assertThat(cluster.whyNotReady(sick)).isEmpty();
      requirePrompt(cluster, sick, false);
    }
  }

  /** Through the leader or the other members, even the sick node serves Raft and PBFT groups. */
  private static void requirePrompt(HangingDiskCluster cluster, int node, boolean isRefused) {
    List<Result> results = new ArrayList<>();
    for (int round = 0; round < 5; round++) {
      results.add(cluster.put(node));
      results.add(cluster.get(node));
    }
    if (isRefused)
      assertThat(results)
          .allMatch(
              each -> each.answer() instanceof Answer.CannotServe no && no.reason().equals(REASON));
    else assertThat(results).allMatch(Result::isServed);
    // The simulated disks are late now and then by themselves.
    assertThat(results)
        .filteredOn(each -> each.millis() >= PROMPT_MILLIS)
        .as("late answers at node %d", node)
        .hasSizeLessThan(2);
  }

  /** No write is under way, by which the leader could see that the others are faster. */
  @Test
  void aHangingLeaderHandsOverBesideANodeWhoseCallsAreLate() {
    for (int sick = 0; sick < 3; sick++)
      try (HangingDiskCluster cluster = new HangingDiskCluster(1, "raft", NodeRules.STANDARD)) {
        cluster.hang(sick, 30_000);
        cluster.hang((sick + 1) % 3, 600);
        cluster.pass(4000);
        assertThat(cluster.put((sick + 2) % 3).isServed()).isTrue();
      }
  }

  /** A successor would need the vote of a hanging disk, so the group would have no leader. */
  @Test
  void whileTwoOfThreeDisksHangTheThirdNodeStillReads() {
    for (int well = 0; well < 3; well++)
      try (HangingDiskCluster cluster = new HangingDiskCluster(1, "raft", NodeRules.STANDARD)) {
        cluster.pass(1000);
        for (int other = 1; other <= 2; other++) cluster.hang((well + other) % 3, 30_000);
        cluster.pass(5000);
        assertThat(cluster.get(well).isServed()).as("a read at node %d", well).isTrue();
      }
  }

  @Test
  void theOtherNodesStayReadyWhileALeaderHandsOver() {
    for (int sick = 0; sick < 3; sick++)
      try (HangingDiskCluster cluster = new HangingDiskCluster(1, "raft", NodeRules.STANDARD)) {
        cluster.hang(sick, 30_000);
        cluster.pass(1000);
        long end = cluster.world.time().nowNanos() + Duration.ofSeconds(1).toNanos();
        for (int probe = 0; cluster.world.time().nowNanos() < end; probe++)
          assertThat(cluster.whyNotReady((sick + 1 + probe % 2) % 3)).isEmpty();
      }
  }

  @Test
  void disksThatStandStillTogetherLeaveAllNodesReady() {
    allDisksHang(NodeRules.STANDARD);
  }

  private static void allDisksHang(NodeRules rules) {
    try (HangingDiskCluster cluster = new HangingDiskCluster(1, "raft", rules)) {
      cluster.nodes().forEach(cluster::whyNotReady);
      cluster.nodes().forEach(node -> cluster.hang(node, 8000));
      for (int round = 0; round < 4; round++)
        for (int node : cluster.nodes())
          assertThat(cluster.whyNotReady(node)).as("a node among equals").isEmpty();
    }
  }

  @Test
  void disksThatHangForLongMakeAllNodesUnready() {
    try (HangingDiskCluster cluster = new HangingDiskCluster(1, "raft", NodeRules.STANDARD)) {
      cluster.nodes().forEach(node -> cluster.hang(node, 30_000));
      cluster.pass(11_000);
      assertThat(cluster.nodes()).map(cluster::whyNotReady).containsOnly(REASON);
    }
  }

  @Test
  void theMutantThatNoticesNoHangIsFound() {
    HangingDiskRule mutant =
        new HangingDiskRule() {
          @Override
          public boolean hangs(DiskCall call, Duration waited, Others others, Duration timeout) {
            return false;
          }
        };
    assertThatThrownBy(() -> oneDiskHangs("raft", 0, NodeRules.STANDARD.with(mutant)))
        .hasMessageContaining("the sick node");
  }

  @Test
  void theMutantThatIgnoresTheOtherDisksIsFound() {
    HangingDiskRule mutant =
        new HangingDiskRule() {
          @Override
          public boolean doBetter(DiskCall call, Others others) {
            return true;
          }
        };
    assertThatThrownBy(() -> allDisksHang(NodeRules.STANDARD.with(mutant)))
        .hasMessageContaining("a node among equals");
  }
}
