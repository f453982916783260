package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The group commits entry 100 at second 100, and so on. */
class LearnerPaceTest {
  private static final Voter LEARNER = new Voter("a", "disk");

  private static OptionalInt firstReadySecond(IntUnaryOperator durableAt) {
    LearnerPace pace = new LearnerPace(new ReconfigureRule() {}, Duration.ofSeconds(1));
    return IntStream.range(100, 200)
        .filter(second -> {
          pace.onHeartbeat(Duration.ofSeconds(second).toNanos(), second, 0);
          return pace.isReady(LEARNER, durableAt.applyAsInt(second), true);
        })
        .findFirst();
  }

  @Test
  void aLearnerThatHasCaughtUpIsReadyAtOnce() {
    assertThat(firstReadySecond(second -> second - 1)).hasValue(101);
  }

  @Test
  void oneThatKeepsPaceIsReadyAfterTenSeconds() {
    assertThat(firstReadySecond(second -> second - 3)).hasValue(113);
  }

  @Test
  void oneThatStopsOrStaysFarBehindIsNeverReady() {
    assertThat(firstReadySecond(second -> Math.min(second - 3, 103))).isEmpty();
    assertThat(firstReadySecond(second -> second - 6)).isEmpty();
  }
}
