package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow nodes elect a leader and keep it, and quick ones replace a leader as soon as ever. */
@Tag("slow")
@Tag("long")
class SlowClusterTest {

  private static final int SEEDS = 3;

  /** A node with little CPU takes up to so long for a message. */
  private static final Duration SLOW = Duration.ofMillis(600);

  /** Two rounds of the longest configured timeout, for a split vote. */
  private static final Duration FAILOVER = Duration.ofMillis(700);

  private static final BackOffRule NEVER_BACKS_OFF =
      new BackOffRule() {
        @Override
        public int factor(BackOff backOff) {
          return 1;
        }
      };

  private static final BackOffRule FORGETS_WHAT_IS_NEEDED =
      new BackOffRule() {
        @Override
        public BackOff afterWait(BackOff before, long waitedNanos, Duration timeout, long now) {
          return before;
        }
      };

  private static final BackOffRule NEVER_FORGETS =
      new BackOffRule() {
        @Override
        public BackOff faded(BackOff before, long now, Duration electionMax) {
          return before;
        }
      };

  private static final BackOffRule WAITS_FOR_FAILED_TERMS =
      new BackOffRule() {
        @Override
        public BackOff afterSilence(BackOff before, long silentNanos, long now, Duration max) {
          return before;
        }
      };

  private static LongStream seeds() {
    return LongStream.rangeClosed(1, SEEDS);
  }

  @Test
  void slowNodesElectALeaderThatStays() {
    assertThat(seeds()).allMatch(seed -> keepALeader(seed, BackOffRule.DOUBLING));
  }

  @Test
  void timeoutsThatDoNotGrowAreFound() {
    assertThat(seeds().anyMatch(seed -> !keepALeader(seed, NEVER_BACKS_OFF))).isTrue();
  }

  @Test
  void timeoutsThatShrinkWhileTheyAreNeededAreFound() {
    assertThat(
            LongStream.rangeClosed(1, 30)
                .anyMatch(seed -> !keepALeader(seed, FORGETS_WHAT_IS_NEEDED)))
        .isTrue();
  }

  /**
   * A delay can exceed the timeout before that has grown. Without the rule, no seed keeps its
   * leader.
   */
  @Test
  void nodesThatSlowDownMostlyKeepTheirLeader() {
    assertThat(
            LongStream.rangeClosed(1, 20)
                .filter(seed -> slowDownWithOneLeader(seed, BackOffRule.DOUBLING)))
        .hasSizeGreaterThanOrEqualTo(15);
  }

  @Test
  void timeoutsThatGrowOnlyAfterElectionsAreFound() {
    assertThat(seeds().anyMatch(seed -> !slowDownWithOneLeader(seed, WAITS_FOR_FAILED_TERMS)))
        .isTrue();
  }

  @Test
  void failoverIsQuickAgainWhenTheNodesAre() {
    assertThat(seeds()).allMatch(seed -> recover(seed, BackOffRule.DOUBLING));
  }

  @Test
  void timeoutsThatNeverShrinkAreFound() {
    assertThat(seeds().anyMatch(seed -> !recover(seed, NEVER_FORGETS))).isTrue();
  }

  @Test
  void neitherAPartitionNorAFailoverDelaysTheNextFailover() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      try (TestCluster cluster = Moot.of(5).seed(seed).start()) {
        cluster.awaitLeader();
        cluster.run(Duration.ofSeconds(3));
        cluster.nodes().forEach(cluster::isolate);
        cluster.run(Duration.ofSeconds(5));
        cluster.heal();
        assertThat(failsOver(cluster)).as("seed %d, after the partition", seed).isTrue();
        assertThat(failsOver(cluster)).as("seed %d, after a failover", seed).isTrue();
        cluster.verify();
      }
    }
  }

  /** Returns true if a leader comes that stays for 20 s. */
  private static boolean keepALeader(long seed, BackOffRule rule) {
    try (TestCluster cluster = slow(seed, rule)) {
      Optional<TestNode> leader = cluster.leader();
      return leader.isPresent()
          && !cluster.runUntil(() -> !cluster.leader().equals(leader), Duration.ofSeconds(20));
    }
  }

  private static boolean slowDownWithOneLeader(long seed, BackOffRule rule) {
    try (TestCluster cluster = Moot.of(3).seed(seed).rule(rule).start()) {
      Optional<TestNode> leader = Optional.of(cluster.awaitLeader());
      for (int millis = 50; millis <= 500; millis += 50) {
        cluster.delay(Duration.ofMillis(millis));
        if (cluster.runUntil(() -> !cluster.leader().equals(leader), Duration.ofSeconds(2)))
          return false;
      }
      return true;
    }
  }

  private static boolean recover(long seed, BackOffRule rule) {
    try (TestCluster cluster = slow(seed, rule)) {
      cluster.heal();
      cluster.run(Duration.ofSeconds(35));
      boolean isQuick = failsOver(cluster);
      if (isQuick) cluster.verify();
      return isQuick;
    }
  }

  private static TestCluster slow(long seed, BackOffRule rule) {
    TestCluster cluster = Moot.of(3).seed(seed).rule(rule).start();
    cluster.delay(SLOW);
    cluster.run(Duration.ofSeconds(20));
    return cluster;
  }

  /** The machine of the leader stops, so only a timeout tells the others. */
  private static boolean failsOver(TestCluster cluster) {
    TestNode leader = cluster.awaitLeader();
    cluster.run(Duration.ofMillis(200));
    cluster.crash(leader);
    return cluster.runUntil(() -> cluster.leader().isPresent(), FAILOVER);
  }
}
