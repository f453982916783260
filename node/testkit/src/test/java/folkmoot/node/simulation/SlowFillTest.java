package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.Rules;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitRules;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("long")
class SlowFillTest {
  /** Copies one record at a time, and pauses as the test says. */
  private static class Paced implements SplitRule {
    Duration pause = Duration.ZERO;

    @Override
    public int pageBytes() {
      return 1;
    }

    @Override
    public Duration pauseAfterPage(Duration took, long entriesSinceLastPage) {
      return pause;
    }
  }

  /** One replica begins when the others have filled, and gains a percent each second. */
  private static void split(Paced rule) {
    try (SplitStoryCluster cluster =
        new SplitStoryCluster(
            1, 3, NodeRules.STANDARD.with(Rules.replace(SplitRules.STANDARD, rule)))) {
      cluster.start(1);
      int leader = 0;
      for (int key = 0; key < 500; key++)
        leader = cluster.leaderOf(cluster.put(0, "key-" + key, "1", SplitStoryCluster.MAJORITY));
      int slow = cluster.followerBeside(leader);
      String parent = cluster.group(0);
      cluster.deafen(slow, parent);
      cluster.beginSplit(2);
      cluster.until(
          "a majority has filled",
          () ->
              cluster
                  .nodes()
                  .allMatch(
                      node -> node == slow || cluster.state(node, parent).split().isFilled()));
      rule.pause = Duration.ofMillis(200);
      cluster.heal();
      cluster.awaitSwap();
      cluster.awaitAllCopies();
      assertThat(cluster.content()).hasSize(500);
    }
  }

  @Test
  void aSplitGoesOnWithoutAReplicaThatAdvancesSlowly() {
    split(new Paced());
  }

  /**
   * The node returns after the split, and fetches the new partitions. In seed 5904, the silent
   * replica was a slow one that still fetched the state of the last split.
   */
  private static void splitBesideADeadNode(SplitRule rule) {
    try (SplitStoryCluster cluster =
        new SplitStoryCluster(
            1, 3, NodeRules.STANDARD.with(Rules.replace(SplitRules.STANDARD, rule)))) {
      cluster.start(1);
      cluster.put(0, "key", "1", SplitStoryCluster.MAJORITY);
      SimulatedMachine dead = cluster.members().get(cluster.followerBeside(0));
      cluster.machines().crash(dead);
      cluster.beginSplit(2);
      cluster.pass(15_000);
      assertThat(cluster.keyspace().splits().running()).as("it awaits a restart").isPresent();
      cluster.pass((int) ProgressJudge.MOST_STALL.toMillis() - 15_000);
      assertThat(cluster.keyspace().splits().running()).as("the split ends").isEmpty();
      cluster.machines().start(dead);
      cluster.pass(1000);
      cluster.awaitAllCopies();
      assertThat(cluster.content()).containsOnlyKeys("key");
    }
  }

  @Test
  void aSplitGoesOnWithoutAReplicaThatStaysDown() {
    splitBesideADeadNode(new SplitRule() {});
  }

  @Test
  void withoutALimitItWaitsForARestart() {
    SplitRule patient =
        new SplitRule() {
          @Override
          public Duration timeToRestart() {
            return Duration.ofDays(1);
          }
        };
    assertThatThrownBy(() -> splitBesideADeadNode(patient)).hasMessageContaining("the split ends");
  }

  @Test
  void withoutALimitItWaits() {
    Paced patient =
        new Paced() {
          @Override
          public Duration longestFill(Duration ofMajority) {
            return Duration.ofDays(1);
          }
        };
    assertThatThrownBy(() -> split(patient)).hasMessageContaining("the split ends");
  }
}
