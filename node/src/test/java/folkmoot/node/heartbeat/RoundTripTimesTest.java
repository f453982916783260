package folkmoot.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoundTripTimesTest {
  private static final long MILLI = 1_000_000;

  private final RoundTripTimes times = new RoundTripTimes();
  private long nanos;

  @BeforeEach
  void setEchoDelay() {
    times.setEchoDelay(Duration.ofMillis(60));
  }

  private void echoes(String nodeId, int count, long millis) {
    for (int echo = 0; echo < count; echo++) {
      nanos += 50 * MILLI;
      times.onEcho(nodeId, nanos - millis * MILLI, nanos);
      times.onBeat(nanos);
    }
  }

  @Test
  void neitherTheWaitForAHeartbeatNorAPauseCounts() {
    echoes("near", 20, 55);
    assertThat(times.longestNanos()).isZero();
    echoes("near", 7, 3000);
    assertThat(times.longestNanos()).isZero();
  }

  @Test
  void aSlowLinkCountsForItsNodeUntilItIsFastAgain() {
    echoes("near", 20, 10);
    echoes("far", 20, 10);
    echoes("far", 16, 860);
    assertThat(times.nanosTo("near")).isZero();
    assertThat(times.nanosTo("far")).isEqualTo(times.longestNanos()).isEqualTo(800 * MILLI);
    echoes("far", 1, 10);
    assertThat(times.longestNanos()).isZero();
  }

  @Test
  void aSilentNodeIsForgotten() {
    echoes("far", 16, 860);
    echoes("near", 201, 10);
    assertThat(times.nanosTo("far")).isEqualTo(times.longestNanos()).isZero();
  }
}
