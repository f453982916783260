package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.NodeHealth;
import folkmoot.node.time.Clock;
import folkmoot.node.time.NodeClock;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.metrics.Meters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One node of three compares its clock with what the heartbeats of the others tell. */
class ClockComparisonTest {
  private static final long EPOCH_MILLIS = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private long millis;
  private long wrongMillis;
  private final NodeHealth health = new NodeHealth();
  private final NodeClock clock =
      new NodeClock(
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
          () -> 0,
          ClockRule.STANDARD,
          Meters.NONE);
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

  private void hearForLong(Map<String, Long> aheadMillis) {
    for (int round = 0; round < 12; round++) hear(aheadMillis);
  }

  private static NodeHeartbeat showing(long wallMillis) {
    return new NodeHeartbeat(1, 1).withClocks(wallMillis, wallMillis, Optional.empty());
  }

  private long error() {
    return clock.wallMillis() - EPOCH_MILLIS - millis;
  }

  @Test
  void aNodeThatDiffersFromBothOthersGoesByTheirTimeUntilItsClockIsSet() {
    wrongMillis = HOUR;
    assertThat(clock.mayDate()).isFalse();
    hear(Map.of("b", 0L, "c", 0L));
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(error()).isZero();
    assertThat(health.clockSkew()).contains("3600 s ahead of the majority");
    assertThat(clock.mayDate()).isTrue();

    wrongMillis = 8000;
    hearForLong(Map.of("b", 0L, "c", 0L));
    assertThat(health.hasWrongClock()).as("near the limit").isTrue();
    assertThat(error()).isZero();
    wrongMillis = 200;
    hearForLong(Map.of("b", 0L, "c", 0L));
    assertThat(health.clockSkew()).isEmpty();
    assertThat(error()).isEqualTo(200);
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
  void withoutAMajorityThatAgreesLifetimesBeginAtTheLatestClock() {
    hear(Map.of("b", HOUR));
    assertThat(health.clockSkew()).contains("3600 s behind b (no majority agrees)");
    assertThat(health.hasWrongClock()).isFalse();
    assertThat(clock.mayDate()).isTrue();
    assertThat(error()).isZero();
    assertThat(clock.doubtMillis()).isEqualTo(HOUR);
  }

  @Test
  void aNodeThatCannotTellGoesByTheEarliestClock() {
    hear(Map.of("b", -HOUR));
    assertThat(error()).isEqualTo(-HOUR);
    assertThat(clock.doubtMillis()).isEqualTo(HOUR);
  }

  @Test
  void aStartingNodeTakesTheTimeFromOneWhoseClockIsWrong() {
    long right = EPOCH_MILLIS + millis;
    NodeHeartbeat beat =
        new NodeHeartbeat(1, 1).withClocks(right - HOUR, right - HOUR, Optional.of(right));
    comparison.onTime("b", beat, clock.nanos());
    assertThat(clock.mayDate()).isTrue();
    assertThat(error()).isZero();
    assertThat(clock.doubtMillis()).isZero();
  }

  /** Only the monotonic clock can tell which of the two is right, and it must not drift away. */
  @Test
  void besideOneOtherClockANodeKeepsToTheOneThatItHasFollowed() {
    hearForLong(Map.of("b", 0L, "c", 0L));
    wrongMillis = HOUR;
    for (long gained = 0; gained <= 45_000; gained += 500) hear(Map.of("b", gained));
    assertThat(error()).isEqualTo(45_000);
  }

  @Test
  void afterAJumpAheadANodeDatesNothingUntilItHasLasted() {
    hearForLong(Map.of("b", 0L, "c", 0L));
    wrongMillis = HOUR;
    assertThat(clock.mayDate()).isFalse();
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(clock.mayDate()).isFalse();
    assertThat(health.hasWrongClock()).as("it leaves the leaderships").isTrue();
    hearForLong(Map.of("b", 0L, "c", 0L));
    assertThat(clock.mayDate()).isTrue();
    assertThat(error()).isZero();
    assertThat(clock.doubtMillis()).isZero();
  }

  @Test
  void ifItHearsNobodyItsJumpMayBeRight() {
    hearForLong(Map.of("b", 0L, "c", 0L));
    millis += 100;
    wrongMillis = HOUR;
    hearForLong(Map.of());
    assertThat(clock.mayDate()).isTrue();
    assertThat(error()).isZero();
    assertThat(clock.doubtMillis()).isEqualTo(HOUR);
  }

  @Test
  void theRawClockShowsLargeJumpsButNoSmallError() {
    wrongMillis = 9000;
    hearForLong(Map.of("b", 0L, "c", 0L));
    assertThat(clock.raw().wallMillis()).isEqualTo(EPOCH_MILLIS + millis);
    wrongMillis = HOUR;
    hear(Map.of("b", 0L, "c", 0L));
    assertThat(clock.raw().wallMillis()).isEqualTo(EPOCH_MILLIS + millis + HOUR);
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
