package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SnapshotThrottleTest {
  private static final Duration MOST = Duration.ofSeconds(2);
  private final AtomicLong nanos = new AtomicLong();
  private final SnapshotThrottle throttle = new SnapshotThrottle(1000, nanos::get);

  @Test
  void transfersShareTheRateAndNoneWaitsTooLong() {
    assertThat(throttle.take(500, MOST)).hasMillis(500);
    assertThat(throttle.take(500, MOST)).hasMillis(1000);
    assertThat(throttle.take(5000, MOST)).isEqualTo(MOST);
  }

  @Test
  void idleTimeIsNotSavedUp() {
    nanos.set(Duration.ofHours(1).toNanos());
    assertThat(throttle.take(1000, MOST)).hasMillis(950);
  }
}
