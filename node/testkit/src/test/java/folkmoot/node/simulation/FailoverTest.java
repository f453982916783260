package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.FailoverRule;
import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon another node leads after the process of the leader has ended. */
@Tag("slow")
@Tag("long")
class FailoverTest {
  private static final int SEEDS = 24;

  /** Less than the shortest election timeout: nobody waited for one. */
  private static final Duration USUAL = Duration.ofMillis(100);

  private static final Duration LONGEST = Duration.ofSeconds(2);

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void anotherNodeLeadsBeforeAnElectionTimeout(int nodes) {
    List<Duration> gaps = new ArrayList<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      try (TestCluster cluster = Moot.of(nodes).seed(seed).start()) {
        cluster.client("a").put("key", "1").at(cluster.awaitLeader()).await();
        gaps.add(killLeader(cluster, List.of()).orElseThrow());
        cluster.verify();
      }
    }
    gaps.sort(null);
    assertThat(gaps.get(SEEDS / 2)).isLessThan(USUAL);
  }

  @Test
  void theOthersStandIfTheFirstInTheOrderIsDownAsWell() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(killLeaderAndAnother(seed, FailoverRule.inTurn())).as("seed %d", seed).isPresent();
    }
  }

  /** The rule without its bound: it must be found by the same seeds. */
  @Test
  void anOrderInWhichTheOthersWaitForTheFirstIsFound() {
    FailoverRule onlyTheFirst =
        (group, configuration, self, leader, turn) -> {
          Duration wait =
              FailoverRule.inTurn().standsAfter(group, configuration, self, leader, turn);
          return wait.isZero() ? wait : Duration.ofDays(1);
        };
    long seed = 1;
    while (seed <= SEEDS && killLeaderAndAnother(seed, onlyTheFirst).isPresent()) seed++;
    assertThat(seed).isLessThanOrEqualTo(SEEDS);
  }

  private static Optional<Duration> killLeaderAndAnother(long seed, FailoverRule rule) {
    try (TestCluster cluster = Moot.of(5).seed(seed).rule(rule).start()) {
      List<TestNode> others = cluster.others(cluster.awaitLeader());
      return killLeader(cluster, List.of(others.get((int) seed % others.size())));
    }
  }

  /** Time until another node leads; empty if none does. */
  private static Optional<Duration> killLeader(TestCluster cluster, List<TestNode> alsoKilled) {
    TestNode leader = cluster.awaitLeader();
    cluster.run(Duration.ofMillis(200));
    cluster.kill(leader);
    alsoKilled.forEach(cluster::kill);
    Duration since = cluster.now();
    boolean came =
        cluster.runUntil(
            () -> cluster.leader().filter(next -> next != leader).isPresent(), LONGEST);
    return came ? Optional.of(cluster.now().minus(since)) : Optional.empty();
  }
}
