package folkmoot.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallStampsTest {
  private static final long WALL_MICROS = 9_000_000_000L;

  private long nanos;
  private final CallStamps stamps = new CallStamps(() -> WALL_MICROS, () -> nanos);

  private long next(String partition) {
    return stamps.next(() -> partition);
  }

  private long learn(String partition, String code, long logMillis) {
    return stamps.learn(
        () -> partition,
        new AttemptResult(AttemptResult.Kind.ERROR, 409, code, "not_applied", logMillis));
  }

  @Test
  void aStampFollowsTheWallClockUntilOneIsRefused() {
    assertThat(learn("a", "lock_held", 5000)).isEqualTo(CallStamps.NONE);
    assertThat(next("a")).isEqualTo(WALL_MICROS - 1_000_000);
    assertThat(learn("a", "stamp_too_new", 5000)).isEqualTo(4_900_000);
    assertThat(next("a")).isEqualTo(4_900_000);
    assertThat(learn("a", "stamp_too_new", 4000)).isEqualTo(3_900_000);
  }

  @Test
  void eachPartitionHasItsOwnTimeAndOthersTakeTheLatest() {
    learn("a", "stamp_too_old", 5000);
    learn("b", "stamp_too_old", 80_000);
    nanos += 2_000_000;
    assertThat(next("a")).isEqualTo(5_002_000);
    assertThat(next("b")).isEqualTo(80_002_000);
    assertThat(next("c")).isEqualTo(80_002_000);
  }

  @Test
  void aDelayedRefusalDoesNotSetTheTimeBack() {
    learn("a", "stamp_too_old", 5000);
    learn("a", "stamp_too_old", 4000);
    assertThat(next("a")).isEqualTo(5_000_000);
  }
}
