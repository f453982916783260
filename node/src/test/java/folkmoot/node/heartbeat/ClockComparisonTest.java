package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.NodeHealth;
import folkmoot.node.time.AgreedClock;
import folkmoot.node.time.Clock;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One node of three compares its clock with what the heartbeats of the others tell. */
class ClockComparisonTest {
  private static final long EPOCH_MILLIS = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private long millis;
  private long wrongMillis;
  private final NodeHealth health = new NodeHealth();
  private final AgreedClock clock =
      new AgreedClock(
          new Clock() {
            @Override
            public long nanos() {
              return millis * 1_000_000;
            }

            @Override
            public long wallMillis() {
              return EPOCH_MILLIS + millis + wrongMillis;
            }
          },
          ClockRule.STANDARD);
  private final ClockComparison comparison =
      new ClockComparison("a", clock, ClockRule.STANDARD, () -> Set.of("a", "b", "c"), health);

  ClockComparisonTest() {
    comparison.begin();
  }

  /** For three seconds, these nodes answer at once, with clocks that are so far ahead. */
  private void hear(Map<String, Long> aheadMillis) {
    for (int second = 0; second < 3; second++) {
      millis += 1000;
      aheadMillis.forEach((node, ahead) ->
          comparison.onTime(node, showing(EPOCH_MILLIS + millis + ahead), clock.nanos()));
      comparison.compare();
    }
  }

  private static NodeHeartbeat showing(long wallMillis) {
    return new NodeHeartbeat(1, 1).withClock(wallMillis, false);
  }

  private long error() {
    return clock.wallMillis() - EPOCH_MILLIS - millis;
  }

  @Test
  void aNodeThatDiffersFromBothOthersGoesByTheirTimeUntilItsClockIsSet() {
    wrongMillis = HOUR;
    assertThat(health.mayDate()).isFalse();
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(error()).isZero();
    assertThat(health.clockSkew()).contains("3600 s ahead of the majority");
    assertThat(health.mayDate()).isTrue();

    wrongMillis = 8000;
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(health.hasWrongClock()).as("near the limit").isTrue();
    wrongMillis = 300;
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(health.clockSkew()).isEmpty();
    assertThat(error()).isEqualTo(300);
  }

  @Test
  void notEvenTheFirstMomentOfAJumpGetsThroughAlsoWhileTheOthersAreSilent() {
    hear(Map.of("b", 0L));
    wrongMillis = -HOUR;
    assertThat(error()).isZero();
    for (int round = 0; round < 10; round++) hear(Map.of());
    assertThat(error()).isZero();
  }

  @Test
  void theWrongClockOfAnotherNodeChangesNothing() {
    hear(Map.of("c", 0L));
    hear(Map.of("b", HOUR, "c", 0L));
    assertThat(error()).isZero();
    assertThat(health.clockSkew()).isEmpty();
  }

  @Test
  void allClocksMayBeSetTogether() {
    hear(Map.of("b", 0L, "c", 0L));
    wrongMillis = HOUR;
    hear(Map.of("b", HOUR, "c", HOUR));
    assertThat(error()).isEqualTo(HOUR);
    assertThat(health.clockSkew()).isEmpty();
  }

  @Test
  void withoutAMajorityThatAgreesThereIsOnlyTheAlert() {
    hear(Map.of("b", HOUR));
    assertThat(health.clockSkew()).contains("3600 s behind b (no majority agrees)");
    assertThat(health.hasWrongClock()).isFalse();
    assertThat(health.mayDate()).isTrue();
    assertThat(error()).isZero();
  }

  @Test
  void aSlowLinkIsNoSkew() {
    for (int round = 0; round < 3; round++) {
      long sentNanos = clock.nanos();
      long told = EPOCH_MILLIS + millis;
      millis += 30_000;
      for (String node : List.of("b", "c")) comparison.onTime(node, showing(told), sentNanos);
    }
    assertThat(error()).isZero();
    assertThat(health.clockSkew()).isEmpty();
  }
}
