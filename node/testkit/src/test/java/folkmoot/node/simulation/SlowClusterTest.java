package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

  private static final MutationTarget<Moot> KEEP_A_LEADER =
      target(SlowClusterTest::keepALeader, "no leader stays");
  private static final MutationTarget<Moot> SLOW_DOWN =
      target(SlowClusterTest::mostlySlowDownWithOneLeader, "too many clusters lose their leader");
  private static final MutationTarget<Moot> RECOVER =
      target(SlowClusterTest::recover, "the failover is slow");

  private static MutationTarget<Moot> target(Predicate<Moot> holds, String violation) {
    return new MutationTarget<>(
        Moot.of(3), (seed, moot) -> holds.test(moot.seed(seed)) ? List.of() : List.of(violation));
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        KEEP_A_LEADER.hunt("back-off: timeouts do not grow", NEVER_BACKS_OFF),
        KEEP_A_LEADER.hunt(
            "back-off: timeouts shrink while they are needed", FORGETS_WHAT_IS_NEEDED),
        SLOW_DOWN.hunt("back-off: timeouts grow only after elections", WAITS_FOR_FAILED_TERMS),
        RECOVER.hunt("back-off: timeouts never shrink", NEVER_FORGETS));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theScriptFindsIt(MutantHunt hunt) {
    hunt.run();
  }

  @Test
  void slowNodesElectALeaderThatStays() {
    for (long seed = 1; seed <= SEEDS; seed++)
      assertThat(KEEP_A_LEADER.soundRun(seed)).as("seed %d", seed).isEmpty();
  }

  @Test
  void nodesThatSlowDownMostlyKeepTheirLeader() {
    assertThat(SLOW_DOWN.soundRun(1)).isEmpty();
  }

  @Test
  void failoverIsQuickAgainWhenTheNodesAre() {
    for (long seed = 1; seed <= SEEDS; seed++)
      assertThat(RECOVER.soundRun(seed)).as("seed %d", seed).isEmpty();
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
  private static boolean keepALeader(Moot moot) {
    try (TestCluster cluster = slow(moot)) {
      Optional<TestNode> leader = cluster.leader();
      return leader.isPresent()
          && !cluster.runUntil(() -> !cluster.leader().equals(leader), Duration.ofSeconds(20));
    }
  }

  /**
   * A delay can exceed the timeout before that has grown, so one cluster says nothing about the
   * rule. Each seed stands for twenty of them.
   */
  private static boolean mostlySlowDownWithOneLeader(Moot moot) {
    long last = 20 * moot.settings().seed();
    return LongStream.rangeClosed(last - 19, last)
            .filter(seed -> slowDownWithOneLeader(moot.seed(seed)))
            .count()
        >= 15;
  }

  private static boolean slowDownWithOneLeader(Moot moot) {
    try (TestCluster cluster = moot.start()) {
      Optional<TestNode> leader = Optional.of(cluster.awaitLeader());
      for (int millis = 50; millis <= 500; millis += 50) {
        cluster.delay(Duration.ofMillis(millis));
        if (cluster.runUntil(() -> !cluster.leader().equals(leader), Duration.ofSeconds(2)))
          return false;
      }
      return true;
    }
  }

  private static boolean recover(Moot moot) {
    try (TestCluster cluster = slow(moot)) {
      cluster.heal();
      cluster.run(Duration.ofSeconds(35));
      boolean isQuick = failsOver(cluster);
      if (isQuick) cluster.verify();
      return isQuick;
    }
  }

  private static TestCluster slow(Moot moot) {
    TestCluster cluster = moot.start();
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
