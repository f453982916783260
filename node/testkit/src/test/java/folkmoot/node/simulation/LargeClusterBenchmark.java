package folkmoot.node.simulation;

import folkmoot.protocol.catalog.PlacementSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints the figures of a {@link LargeCluster} of 30 nodes, or of {@code -Dnodes}. {@code -Dmoves}
 * limits the moves of the whole cluster, as {@code placement.moves} does.
 */
class LargeClusterBenchmark {
  @ParameterizedTest
  @ValueSource(ints = {3, 30, 100})
  void countsMessages(int nodes) {
    try (LargeCluster cluster = new LargeCluster(nodes, PlacementSettings.DEFAULT, false)) {
      System.out.println(nodes + " nodes, a second: " + cluster.restFor(Duration.ofSeconds(40)));
      System.out.println(nodes + " nodes, a put at the leader: " + cluster.put(true));
      System.out.println(nodes + " nodes, a put at another node: " + cluster.put(false));
    }
  }

  @Test
  void losesANodeAndDoubles() {
    PlacementSettings usual = PlacementSettings.DEFAULT;
    Integer moves = Integer.getInteger("moves");
    PlacementSettings placement =
        moves == null
            ? usual
            : new PlacementSettings(moves, usual.bytesPerSecond(), usual.balanceAfter());
    try (LargeCluster cluster =
        new LargeCluster(Integer.getInteger("nodes", 30), placement, true)) {
      System.out.println("before: " + cluster.restFor(Duration.ofSeconds(3)));
      System.out.println("loss: " + cluster.loseANode());
      System.out.println("doubling: " + cluster.doubleTheNodes());
      System.out.println("after: " + cluster.restFor(Duration.ofSeconds(3)));
    }
  }
}
