package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.PlacementSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the story of {@link LargeClusterBenchmark} with few nodes, and its first half with many. */
@Tag("slow")
@Tag("long")
class LargeClusterTest {
  @Test
  void aHundredNodesServeAndRestoreTheCopiesOfALostOne() {
    try (LargeCluster cluster = new LargeCluster(100, PlacementSettings.DEFAULT, false)) {
      assertThat(cluster.mostCopies()).isEqualTo(8);
      assertThat(cluster.mostLeaders()).isEqualTo(3);

      // The lost node may also have kept the catalog and the default keyspace.
      assertThat(cluster.loseANode().moves()).isBetween(8, 10);
      assertThat(cluster.mostCopies()).isEqualTo(8);
    }
  }

  @Test
  void theMovesAreLimitedAtEachNodeAndLoseNoWrite() {
    try (LargeCluster cluster = new LargeCluster(8, PlacementSettings.DEFAULT, true)) {
      LargeCluster.Change loss = cluster.loseANode();
      assertThat(loss.mostAtOnce()).isGreaterThan(2);
      assertThat(loss.mostAtOneNode()).isEqualTo(2);
      LargeCluster.Change doubling = cluster.doubleTheNodes();
      assertThat(doubling.mostAtOnce()).isGreaterThan(2);
      assertThat(doubling.mostAtOneNode()).isEqualTo(2);
    }
  }
}
