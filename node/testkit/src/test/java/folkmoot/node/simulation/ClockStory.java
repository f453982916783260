package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.SplitEntityStories.Order;
import folkmoot.node.simulation.SplitEntityStories.Verb;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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

  /** Neither of the two can tell whose clock is right. */
  TWO_RESTART_WHILE_THE_THIRD_IS_DOWN {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.add(0);
      cluster.begin();
      cluster.machines().crash(cluster.members().get(1), 600_000);
      cluster.setClock(2, ClockCluster.HOUR);
      cluster.restart(0);
      cluster.restart(2);
      cluster.pass(10_000);
      cluster.requireAllKeys();
      assertThat(cluster.skewOf(2)).contains("3600 s ahead of node-1 (no majority agrees)");
    }
  },

  /** The monotonic clock gains 45 s, as in ten days at 50 ppm. All wall clocks are right. */
  DRIFT_OF_A_FOLLOWER {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.add(2);
      cluster.begin();
      cluster.machines().drift(cluster.members().get(2), 1.5);
      cluster.pass(90_000);
      cluster.machines().drift(cluster.members().get(2), 1);
      cluster.putKeys(40_000);
      cluster.letLead(2);
      cluster.requireAllKeys();
      cluster.pass(41_000);
      cluster.requireKeys(0);
    }
  },

  /** That is too little for an alert. */
  NINE_SECONDS_AHEAD {
    @Override
    void play(ClockCluster cluster) {
      cluster.avoiding.add(2);
      cluster.setClock(2, 9000);
      cluster.begin();
      cluster.putKeys(10_000);
      cluster.letLead(2);
      cluster.pass(2000);
      cluster.requireAllKeys();
    }
  },

  SUSPEND_OF_ALL {
    @Override
    void play(ClockCluster cluster) {
      beginLifetimesAfterAStep(cluster, 3000);
    }
  },

  /** The nodes cannot have heard yet that the other clocks have stepped, too. */
  WRITES_RIGHT_AFTER_A_SUSPEND {
    @Override
    void play(ClockCluster cluster) {
      beginLifetimesAfterAStep(cluster, 0);
    }
  },

  /**
   * The leader has heard the others with the old time, and they step before it hears them again.
   */
  THE_LEADER_STEPS_FIRST {
    @Override
    void play(ClockCluster cluster) {
      cluster.begin();
      cluster.letLead(0);
      cluster.pass(31_000);
      cluster.setClock(0, ClockCluster.HOUR);
      cluster.pass(3000);
      cluster.setAllClocks(ClockCluster.HOUR);
      cluster.putKeys(45_000);
      cluster.pass(40_000);
      cluster.requireAllKeys();
    }
  },

  SUSPEND_OF_A_LONE_NODE(1) {
    @Override
    void play(ClockCluster cluster) {
      beginLifetimesAfterAStep(cluster, 0);
    }
  },

  TIMER_AFTER_A_SUSPEND {
    @Override
    void play(ClockCluster cluster) {
      List<Long> rang = new ArrayList<>();
      EntityType<Order, String, String> alarm =
          EntityType.of(
              "alarm",
              Order.class,
              String.class,
              String.class,
              "",
              (context, state, order) -> {
                if (order.verb() == Verb.NOTE) rang.add(cluster.millis());
                else context.schedule("ring", Duration.ofSeconds(45), new Order(Verb.NOTE, 0));
                return Effect.persist("set", "set");
              });
      cluster.install(List.of(new EntityCode<>(alarm)));
      cluster.start(1, KeyspaceContent.ENTITIES);
      cluster.pass(31_000);
      cluster.setAllClocks(ClockCluster.HOUR);
      cluster.pass(3000);
      long setMillis = cluster.millis();
      SplitEntityStories.ask(cluster, alarm, "a", new Order(Verb.SEND, 0));
      cluster.until("the timer fires", () -> !rang.isEmpty());
      assertThat(rang.getFirst() - setMillis).as("the delay").isBetween(44_000L, 47_000L);
    }
  },

  SHORT_JUMP_OF_ALL {
    @Override
    void play(ClockCluster cluster) {
      jumpAndComeBack(cluster);
    }
  },

  SHORT_JUMP_OF_A_LONE_NODE(1) {
    @Override
    void play(ClockCluster cluster) {
      jumpAndComeBack(cluster);
    }
  },

  /** The lifetimes that it begins meanwhile are not longer, either. */
  SHORT_JUMP_OF_A_LEADER {
    @Override
    void play(ClockCluster cluster) {
      cluster.begin();
      cluster.letLead(1);
      cluster.pass(31_000);
      cluster.setClock(1, ClockCluster.HOUR);
      cluster.putKeys(10_000);
      cluster.requireAllKeys();
      cluster.pass(11_000);
      cluster.requireKeys(0);
    }
  };

  private final int nodes;

  ClockStory() {
    this(3);
  }

  ClockStory(int nodes) {
    this.nodes = nodes;
  }

  private static void beginLifetimesAfterAStep(ClockCluster cluster, int laterMillis) {
    cluster.begin();
    cluster.pass(31_000);
    cluster.setAllClocks(ClockCluster.HOUR);
    cluster.pass(laterMillis);
    cluster.putKeys(45_000);
    RequestOptions once = OPTIONS.withKey(Optional.of(cluster.callersKey("once")));
    Operation increment = new Operation.Increment("count", 1, MAJORITY);
    cluster.execute(0, increment, once);
    cluster.pass(40_000);
    cluster.requireAllKeys();
    cluster.execute(0, increment, once);
    assertThat(cluster.content()).as("a repeated increment").containsEntry("count", "1");
    cluster.pass(6000);
    cluster.requireKeys(0);
  }

  private static void jumpAndComeBack(ClockCluster cluster) {
    cluster.begin();
    cluster.pass(31_000);
    cluster.setAllClocks(ClockCluster.HOUR);
    cluster.requireAllKeys();
    cluster.pass(25_000);
    cluster.requireAllKeys();
    cluster.setAllClocks(0);
    cluster.pass(10_000);
    cluster.requireAllKeys();
  }

  abstract void play(ClockCluster cluster);

  void play(long seed, NodeRules rules) {
    try (ClockCluster cluster = new ClockCluster(seed, nodes, rules)) {
      play(cluster);
    }
  }
}
