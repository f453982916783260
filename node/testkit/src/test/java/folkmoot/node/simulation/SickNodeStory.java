package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.protocol.catalog.Keyspace;

/** Makes nodes sick step by step, and checks who leads then. */
enum SickNodeStory {
  SLOW_LEADER {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(3);
      int sick = cluster.catalogLeader();
      cluster.slowSyncs(sick, 400);
      cluster.gateway = cluster.after(sick, 1);
      cluster.within(3500, "it leads nothing", () -> cluster.ledBy(sick).isEmpty());
      cluster.requireUsualPuts();
      cluster.throughout(
          35_000,
          "it stays slow as a follower",
          () -> cluster.isSlow(sick) && cluster.ledBy(sick).isEmpty());

      cluster.slowSyncs(sick, 0);
      cluster.throughout(29_000, "it stays slow", () -> cluster.isSlow(sick));
      cluster.within(8000, "it leads again", () -> !cluster.ledBy(sick).isEmpty());
      assertThat(cluster.isAnySlow()).isFalse();
    }
  },

  /** The leader of the catalog lags by 7 s, while {@code slow-disk-timeout} has grown to 38 s. */
  SLOW_LEADER_AFTER_A_BACK_OFF {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(3);
      int sick = cluster.catalogLeader();
      cluster.backOff = 32;
      cluster.slowSyncs(sick, 3500);
      cluster.gateway = cluster.after(sick, 1);
      cluster.within(4000, "it leads nothing", () -> cluster.ledBy(sick).isEmpty());
    }
  },

  /** The timeouts back off after the slow write, and {@code slow-disk-timeout} grows to 38 s. */
  BACK_OFF_AFTER_A_SLOW_WRITE {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int leader = cluster.leader();
      for (int other = 1; other <= 2; other++)
        cluster.machine(cluster.after(leader, other)).disk().hang(3000);
      cluster.pass(1500);
      cluster.machines().pause(cluster.machine(leader), 60_000);
      cluster.pass(1500);
      cluster.backOff = 32;
      cluster.within(25_000, "another node leads", () -> cluster.leader() != leader);
    }
  },

  /** The groups of the follower are at rest, apart from one that another node leads. */
  SLOW_FOLLOWER {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int sick = cluster.after(cluster.leader(), 1);
      cluster.slowSyncs(sick, 400);
      cluster.within(
          4000, "it is found slow", () -> cluster.isSlow(sick) && cluster.ledBy(sick).isEmpty());
      assertThat(cluster.nodes().filter(cluster::isSlow)).containsExactly(sick);
    }
  },

  RELAPSE {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int sick = cluster.leader();
      for (int recoveryMillis : new int[] {30_000, 60_000}) {
        cluster.slowSyncs(sick, 400);
        cluster.within(4000, "it is found slow", () -> cluster.isSlow(sick));
        cluster.slowSyncs(sick, 0);
        cluster.throughout(recoveryMillis - 1000, "it stays slow", () -> cluster.isSlow(sick));
        cluster.within(3000, "it is well", () -> !cluster.isSlow(sick));
      }
    }
  },

  /** The disk of the leader stands still for 0.3 s in every second. */
  LATE_SYNCS_NOW_AND_THEN {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      for (int second = 0; second < 8; second++) {
        cluster.machine(cluster.leader()).disk().hang(300);
        requireCalm(cluster, 1000);
      }
    }
  },

  EQUALLY_SLOW_DISKS {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(3);
      cluster.nodes().forEach(node -> cluster.slowSyncs(node, 390 + 10 * node));
      requireCalm(cluster, 20_000);
    }
  },

  /** Now and then the leader needs three more syncs, as when it begins a new file of its log. */
  ALL_DISKS_SLOW_BY_TURNS {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      cluster.nodes().forEach(node -> cluster.slowSyncs(node, 400));
      for (int turn = 0; turn < 3; turn++) {
        requireCalm(cluster, 8000);
        cluster.machine(cluster.leader()).disk().hang(1100);
      }
      requireCalm(cluster, 4000);
    }
  },

  /** The disk of the leader stops a moment before the others, which commit one more entry. */
  ALL_DISKS_STOP {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int leader = cluster.leader();
      cluster.backOff = 4;
      cluster.machine(leader).disk().hang(4000);
      cluster.pass(100);
      for (int other = 1; other <= 2; other++)
        cluster.machine(cluster.after(leader, other)).disk().hang(3900);
      requireCalm(cluster, 6000);
    }
  },

  SLOW_DISK_IN_EVERY_MAJORITY {
    @Override
    void play(SickNodeCluster cluster) {
      int leader = beginWithoutAFollower(cluster);
      cluster.slowSyncs(leader, 400);
      requireCalm(cluster, 10_000);
    }
  },

  STARVED_NODE_IN_EVERY_MAJORITY {
    @Override
    void play(SickNodeCluster cluster) {
      int leader = beginWithoutAFollower(cluster);
      cluster.starve(leader);
      cluster.within(3500, "it is found slow", () -> cluster.isSlow(leader));
      cluster.throughout(5000, "no leader changes", cluster.elected::isEmpty);
    }
  },

  STARVED_LEADER {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(3);
      int sick = cluster.leader();
      cluster.starve(sick);
      cluster.gateway = cluster.after(sick, 1);
      cluster.within(4000, "it leads nothing", () -> cluster.ledBy(sick).isEmpty());
      cluster.requireUsualPuts();
    }
  },

  ALL_NODES_STARVED {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      cluster.nodes().forEach(cluster::starve);
      cluster.within(3500, "all are slow", () -> cluster.nodes().allMatch(cluster::isSlow));
      cluster.pass(2000);
      cluster.elected.clear();
      cluster.throughout(5000, "no leader changes", cluster.elected::isEmpty);

      int leader = cluster.leader();
      cluster.gateway = cluster.after(leader, 1);
      cluster.machines().crash(cluster.machine(leader), 60_000);
      cluster.within(5000, "a slow node is elected", () -> cluster.leader() != leader);
    }
  },

  ONE_FULL_ONE_SLOW_AND_ONE_AVOIDING {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(3);
      int avoiding = 0;
      int slow = 1;
      int full = 2;
      cluster.avoiding.add(avoiding);
      cluster.slowSyncs(slow, 200);
      cluster.within(5000, "the well node leads all", () -> cluster.leadsAll(full));

      cluster.machine(full).disk().showAtMost(0);
      cluster.within(4000, "the avoiding node leads all", () -> cluster.leadsAll(avoiding));
      cluster.elected.clear();
      cluster.throughout(5000, "no leader changes", cluster.elected::isEmpty);
    }
  },

  /** Only nodes that are worse than the leader can take over from it. */
  STOP_BESIDE_SLOW_NODES {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      cluster.starve(1);
      cluster.starve(2);
      cluster.within(6000, "the well node leads all", () -> cluster.leadsAll(0));
      cluster.elected.clear();
      cluster.machines().prepareStop(cluster.machine(0));
      cluster.within(600, "a slow node takes over", () -> !cluster.elected.isEmpty());
    }
  },

  /** The slow node would be the first to stand for some groups, and has their whole logs. */
  FAILOVER_BESIDE_A_SLOW_NODE {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(6);
      cluster.avoiding.add(0);
      cluster.slowSyncs(1, 400);
      cluster.within(5000, "the well node leads all", () -> cluster.leadsAll(2));
      cluster.slowSyncs(1, 0);
      cluster.pass(2000);
      cluster.elected.clear();
      cluster.machines().pause(cluster.machine(2), 60_000);
      cluster.within(3000, "the avoiding node leads all", () -> cluster.leadsAll(0));
      assertThat(cluster.elected.stream().filter(node -> node == 1).count())
          .as("the elections that the slow node has won")
          .isLessThanOrEqualTo(1);
    }
  },

  AVOIDING_LEADER_OF_THE_CATALOG {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int far = cluster.catalogLeader();
      assertThat(cluster.ledBy(far)).contains(Keyspace.SYSTEM);
      cluster.avoiding.add(far);
      cluster.within(6000, "it leads nothing", () -> cluster.ledBy(far).isEmpty());
    }
  },

  HANGING_STATE {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      int sick = cluster.leader();
      cluster.hangStates(sick, 15_000);
      cluster.gateway = cluster.after(sick, 1);
      cluster.within(2000, "another node leads", () -> cluster.leader() != sick);
      cluster.pass(1000);
      cluster.requireUsualPuts();
      var health = cluster.node(sick).orElseThrow().actors.health;
      cluster.throughout(
          10_000,
          "it leads no more, and says why",
          () -> cluster.leader() != sick && health.stalledGroups().contains(cluster.group(0)));
      cluster.within(4000, "it applies again", () -> health.stalledGroups().isEmpty());
    }
  },

  /** This is how a long entry looks, or a stall of writes at all replicas. */
  ALL_STATES_WAIT {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      cluster.nodes().forEach(node -> cluster.hangStates(node, 4900));
      requireCalm(cluster, 7000);
    }
  },

  OVERLOAD_THAT_FOLLOWS_THE_LEADER {
    @Override
    void play(SickNodeCluster cluster) {
      cluster.begin(1);
      cluster.overload(cluster::leader);
      cluster.pass(10_000);
      cluster.elected.clear();
      cluster.throughout(12_000, "no leader changes", cluster.elected::isEmpty);
    }
  },

  PAUSE_OF_AN_ONLY_VOTER {
    @Override
    int nodes() {
      return 1;
    }

    @Override
    void play(SickNodeCluster cluster) {
      cluster.found();
      cluster.pass(1000);
      cluster.elected.clear();
      cluster.machines().pause(cluster.machine(0), 3000);
      requireCalm(cluster, 5000);
    }
  };

  abstract void play(SickNodeCluster cluster);

  int nodes() {
    return 3;
  }

  void play(long seed, NodeRules rules) {
    try (SickNodeCluster cluster = new SickNodeCluster(seed, nodes(), rules)) {
      play(cluster);
    }
  }

  private static void requireCalm(SickNodeCluster cluster, int millis) {
    cluster.throughout(
        millis,
        "no leader changes, and no node is slow",
        () -> cluster.elected.isEmpty() && !cluster.isAnySlow());
  }

  /** Returns the leader of the only partition. */
  private static int beginWithoutAFollower(SickNodeCluster cluster) {
    cluster.begin(1);
    int leader = cluster.leader();
    cluster.gateway = leader;
    cluster.machines().crash(cluster.machine(cluster.after(leader, 1)), 60_000);
    cluster.pass(3000);
    cluster.elected.clear();
    return leader;
  }
}
