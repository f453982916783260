package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import java.util.List;

/** Sets clocks wrong step by step, and checks that no key expires early. */
enum ClockStory {
  RESTART_AN_HOUR_AHEAD {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.addAll(List.of(0, 1));
      cluster.begin();
      cluster.setClock(2, ClockCluster.HOUR);
      cluster.restart(2);
      cluster.pass(20_000);
      cluster.requireAllKeys();
      assertThat(cluster.skewOf(2)).contains("3600 s ahead of the majority");
      assertThat(cluster.skewOf(0)).isEmpty();
      assertThat(cluster.leads(2)).as("it leads").isFalse();

      cluster.setClock(2, 0);
      cluster.until("it leads again", () -> cluster.skewOf(2).isEmpty() && cluster.leads(2));
    }
  },

  /** Only one other node runs, but a majority has once agreed with that one. */
  RESTART_AHEAD_WHILE_A_NODE_IS_DOWN {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.add(0);
      cluster.begin();
      cluster.machines().crash(cluster.members().get(1), 600_000);
      cluster.setClock(2, ClockCluster.HOUR);
      cluster.restart(2);
      cluster.pass(20_000);
      cluster.requireAllKeys();
      assertThat(cluster.skewOf(2)).contains("3600 s ahead of the majority");
      assertThat(cluster.skewOf(0)).isEmpty();
    }
  },

  JUMP_OF_A_LEADER {
    @Override
    void play(ClockCluster cluster) {
      cluster.begin();
      cluster.until("it leads", () -> cluster.leads(1));
      cluster.setClock(1, ClockCluster.HOUR);
      cluster.requireAllKeys();
      cluster.until("it hands over", () -> !cluster.leads(1));
      cluster.requireAllKeys();
    }
  },

  /** The node is the first to stand, and could have the votes before it has the clocks. */
  ALL_RESTART_AND_THE_CLOCKS_COME_LATE {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.addAll(List.of(0, 1));
      cluster.begin();
      cluster.setClock(2, ClockCluster.HOUR);
      cluster.silentUntilNanos = cluster.world.time().nowNanos() + 1_800_000_000;
      cluster.nodes().forEach(cluster::restart);
      cluster.pass(8000);
      cluster.requireAllKeys();
    }
  },

  /** It cannot compare, and must not wait for ever. */
  BESIDE_OLDER_NODES {
    @Override
    void play(ClockCluster cluster) {
      cluster.older.addAll(List.of(0, 1));
      cluster.avoiding.addAll(List.of(0, 1));
      cluster.begin();
      cluster.restart(2);
      cluster.until("the others take over", () -> !cluster.leads(2));
      cluster.until("it leads again", () -> cluster.leads(2));
      cluster.requireAllKeys();
      assertThat(cluster.skewOf(2)).isEmpty();
    }
  };

  abstract void play(ClockCluster cluster);

  void play(long seed, NodeRules rules) {
    try (ClockCluster cluster = new ClockCluster(seed, rules)) {
      play(cluster);
    }
  }
}
