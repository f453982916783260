package folkmoot.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.health.HangingDiskRule;
import folkmoot.protocol.health.HangingDiskRule.Others;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node looks at its open calls every 100 ms. */
class CallWaitsTest {
  private static final long NEVER = 100_000;
  private static final Others WELL = new Others(2, 0);

  private final CallWaits waits = new CallWaits(HangingDiskRule.STANDARD, Duration.ofMillis(1200));

  private long millisUntilItHangs(Others others, LongFunction<OpenCall> atMillis) {
    for (long millis = 0; millis < NEVER; millis += 100) {
      waits.look(List.of(atMillis.apply(millis)), others, waits.interval());
      if (waits.hanging().isPresent()) return millis;
    }
    return NEVER;
  }

  @ParameterizedTest
  @CsvSource({
    "LOG_SYNC, 2, 1, 1200",
    "STATE_READ, 2, 2, 9600",
    "LOG_SYNC, 0, 0, 9600",
    "ROW_WRITE, 2, 0, 1200",
    "CRDT_WRITE, 4, 1, 60000",
    "STATE_WRITE, 2, 0, 4800",
    "LOG_SEGMENT, 1, 1, 9600"
  })
  void aCallHangsSoonerIfOtherNodesDoBetter(DiskCall kind, int heard, int late, long millis) {
    assertThat(millisUntilItHangs(new Others(heard, late), at -> new OpenCall(kind, 1, 0)))
        .isEqualTo(millis);
    assertThat(waits.hanging()).contains(kind);
  }

  @Test
  void aCallThatStopsTheLogGoesBeforeAnEarlierOne() {
    millisUntilItHangs(WELL, at -> new OpenCall(DiskCall.STATE_READ, 1, 0));
    List<OpenCall> both =
        List.of(new OpenCall(DiskCall.STATE_READ, 1, 0), new OpenCall(DiskCall.LOG_SYNC, 2, 0));
    for (int look = 0; look < 15; look++) waits.look(both, WELL, waits.interval());
    assertThat(waits.hanging()).contains(DiskCall.LOG_SYNC);
    assertThat(waits.sinceFound()).hasMillis(200);
  }

  @Test
  void aCallThatComputesDoesNotHang() {
    assertThat(millisUntilItHangs(WELL, at -> new OpenCall(DiskCall.STATE_READ, 1, at * 100_000)))
        .isEqualTo(NEVER);
  }

  @Test
  void slowCallsThatReturnAreOnlyLate() {
    assertThat(millisUntilItHangs(WELL, at -> new OpenCall(DiskCall.LOG_SYNC, at / 1000, 0)))
        .isEqualTo(NEVER);
    assertThat(waits.wasLate()).isTrue();
  }

  @Test
  void aPauseOfTheProcessDoesNotCount() {
    List<OpenCall> open = List.of(new OpenCall(DiskCall.LOG_SYNC, 1, 0));
    for (int look = 0; look < 2; look++) waits.look(open, WELL, Duration.ofMinutes(1));
    assertThat(waits.hanging()).isEmpty();
  }

  @Test
  void theDiskIsWellTwoTimeoutsAfterTheCallHasReturned() {
    millisUntilItHangs(WELL, at -> new OpenCall(DiskCall.LOG_SYNC, 1, 0));
    for (int look = 1; look <= 24; look++) {
      waits.look(List.of(), WELL, waits.interval());
      assertThat(waits.hanging().isPresent()).isEqualTo(look < 24);
    }
  }
}
