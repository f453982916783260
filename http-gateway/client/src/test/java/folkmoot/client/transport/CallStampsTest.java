package folkmoot.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallStampsTest {
  private static final long WALL_MICROS = 9_000_000_000L;

  private long nanos;
  private final CallStamps stamps = new CallStamps(() -> WALL_MICROS, () -> nanos);

  private CallStamps.Stamp next(String partition) {
    return stamps.next(() -> partition);
  }

  @Test
  void aStampChangesOnlyWhileNoAttemptCanHaveBeenApplied() {
    CallStamps.Stamp stamp = next("a");
    assertThat(stamp.value()).isEqualTo(WALL_MICROS - 1_000_000);
    assertThat(stamp.onRefusal("a", "stamp_too_new", 5000, false)).isTrue();
    assertThat(stamp.value()).isEqualTo(4_900_000);
    assertThat(stamp.onRefusal("a", "stamp_too_new", 4000, true)).as("time may reach it").isTrue();
    assertThat(stamp.onRefusal("a", "stamp_too_old", 7000, true)).isFalse();
    assertThat(stamp.value()).isEqualTo(4_900_000);
  }

  @Test
  void eachPartitionHasItsOwnTimeAndOthersTakeTheLatest() {
    next("a").onRefusal("a", "stamp_too_old", 5000, false);
    next("b").onRefusal("b", "stamp_too_old", 80_000, false);
    nanos += 2_000_000;
    assertThat(next("a").value()).isEqualTo(5_002_000);
    assertThat(next("b").value()).isEqualTo(80_002_000);
    assertThat(next("c").value()).isEqualTo(80_002_000);
  }

  @Test
  void aDelayedRefusalDoesNotSetTheTimeBack() {
    next("a").onRefusal("a", "stamp_too_old", 5000, false);
    next("a").onRefusal("a", "stamp_too_old", 4000, false);
    assertThat(next("a").value()).isEqualTo(5_000_000);
  }
}
