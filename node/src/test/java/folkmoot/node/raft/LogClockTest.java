package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.time.Clock;
import org.junit.jupiter.api.Test;

class LogClockTest {
  private static final long HOUR = 3_600_000;

  private long wallMillis = 10 * HOUR;
  private long appliedMillis;
  private long nanos = Long.MAX_VALUE - 1_000;

  private final LogClock clock =
      new LogClock(
          new Clock() {
            @Override
            public long nanos() {
              return nanos;
            }

            @Override
            public long wallMillis() {
              return wallMillis;
            }
          },
          () -> appliedMillis);

  @Test
  void itIsTheWallClockWhileNoLeaderWasAhead() {
    appliedMillis = wallMillis;
    pass(2000);
    assertThat(clock.millis()).isEqualTo(wallMillis);
    assertThat(clock.aheadMillis()).isZero();
  }

  /** A key that is put for 2 s is there for 2 s, whatever the clocks showed before. */
  @Test
  void afterALeaderThatWasAheadTimeGoesOnFromThere() {
    appliedMillis = wallMillis + HOUR;
    long before = clock.millis();
    pass(2000);
    assertThat(clock.millis()).isEqualTo(before + 2000);
    assertThat(clock.aheadMillis()).isEqualTo(HOUR);
  }

  @Test
  void aClockThatIsSetBackDoesNotStopTheTimeOfTheLog() {
    appliedMillis = clock.millis();
    wallMillis -= HOUR;
    long before = clock.millis();
    pass(500);
    appliedMillis = before + 100;
    assertThat(clock.millis()).isEqualTo(before + 500);

    wallMillis += HOUR;
    assertThat(clock.millis()).as("after the clock is set right").isEqualTo(before + 500);
  }

  @Test
  void aFastMonotonicClockDoesNotMoveALogThatIsAhead() {
    appliedMillis = wallMillis + HOUR;
    clock.millis();
    nanos += 45_000_000_000L;
    assertThat(clock.millis()).isEqualTo(wallMillis + HOUR);
  }

  @Test
  void smallCorrectionsOfTheNodeDoNotAddUp() {
    for (int round = 0; round < 100; round++) {
      pass(1000);
      clock.millis();
      wallMillis -= 200;
      clock.millis();
    }
    pass(200);
    assertThat(clock.millis()).isEqualTo(wallMillis);
  }

  private void pass(long millis) {
    wallMillis += millis;
    nanos += millis * 1_000_000;
  }
}
