package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the leader of an idle group at a node with many replicas may outlast a long pause. */
class PausedLeaderInvariantTest {
  private static final Voter LEADER = new Voter("node-1", "disk-1");

  @ParameterizedTest
  @CsvSource({
    "17, 200, 1200, true",
    "16, 200, 1200, false",
    "17, 100, 1200, false",
    "17, 200, 2300, false",
    "1, 0, 500, true"
  })
  void aLeaderGoesOnAfterAPause(int replicas, int idleMillis, int pauseMillis, boolean isAllowed) {
    AtomicLong nanos = new AtomicLong(Duration.ofSeconds(1).toNanos());
    ViolationLog log = new ViolationLog(nanos::get);
    PausedLeaderInvariant invariant = new PausedLeaderInvariant(log, new TimeoutFactors(log, 1));
    invariant.replicasOn = disk -> replicas;

    invariant.appended(LEADER);
    nanos.addAndGet(Duration.ofMillis(idleMillis).toNanos());
    invariant.paused(LEADER, 3, Duration.ofMillis(pauseMillis));
    nanos.addAndGet(Duration.ofMillis(pauseMillis).toNanos());
    invariant.leads(LEADER, 3, "a round is opened");

    assertThat(log.none()).isEqualTo(isAllowed);
  }
}
