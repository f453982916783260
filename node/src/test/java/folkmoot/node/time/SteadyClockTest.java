package folkmoot.node.time;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.protocol.membership.ClockRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SteadyClockTest {
  private static final long DAY = 86_400_000;

  private static final class Machine implements Clock {
    long rightMillis = 100 * DAY;
    long wrongMillis;

    /** The thread is paused for so long after its next reading of the wall clock. */
    long pauseMillis;

    @Override
    public long nanos() {
      return (rightMillis - 200 * DAY) * 1_000_000;
    }

    @Override
    public long wallMillis() {
      long shown = rightMillis + wrongMillis;
      rightMillis += pauseMillis;
      pauseMillis = 0;
      return shown;
    }
  }

  private final Machine machine = new Machine();
  private final PrometheusMeters meters = new PrometheusMeters();
  private final Clock clock = new NodeClock(machine, () -> 0, ClockRule.STANDARD, meters);

  @AfterEach
  void close() {
    meters.close();
  }

  /** Lets time pass, and returns by how much the clock is wrong then. */
  private long errorAfter(long millis) {
    machine.rightMillis += millis;
    long error = clock.wallMillis() - machine.rightMillis;
    assertThat(clock.wallMicros()).isEqualTo((machine.rightMillis + error) * 1000);
    return error;
  }

  /** The two silent nodes have stepped, too, and their next heartbeats will move the time. */
  @ParameterizedTest
  @ValueSource(ints = {4, 5})
  void onlyAMajorityOfFreshReadingsContradictsAClockThatIsAhead(int members) {
    NodeClock own = new NodeClock(machine, () -> 0, ClockRule.STANDARD, meters);
    long old = machine.rightMillis - machine.nanos() / 1_000_000;
    List<NodeClock.Reading> others = new ArrayList<>();
    while (others.size() < members - 1) others.add(reading(old));
    own.compare(others, members, true);
    machine.rightMillis += 1000;
    machine.wrongMillis = DAY;
    own.wallMillis();
    machine.rightMillis += 1500;
    others.set(0, reading(old + DAY));
    own.compare(others, members, true);
    assertThat(own.mayDate()).isTrue();
    assertThat(own.wallMillis() + own.doubtMillis()).isEqualTo(machine.wallMillis());

    others.replaceAll(any -> reading(old));
    own.compare(others, members, true);
    assertThat(own.wallMillis() + own.doubtMillis()).isEqualTo(machine.rightMillis);
  }

  private NodeClock.Reading reading(long offset) {
    ClockRule.Span span = ClockRule.Span.of(offset);
    return new NodeClock.Reading(span, span, Optional.empty(), machine.nanos() / 1_000_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {DAY, -DAY, 1001})
  void shortJumpsAreIgnoredAndCounted(long jump) {
    for (int time = 0; time < 2; time++) {
      assertThat(errorAfter(60_000)).isZero();
      machine.wrongMillis = jump;
      assertThat(errorAfter(0)).isZero();
      assertThat(errorAfter(29_999)).isZero();
      assertThat(clock.doubtMillis()).isEqualTo(Math.max(0, jump));
      machine.wrongMillis = 0;
    }
    assertThat(meters.scrape()).asString(UTF_8).contains("folkmoot_clock_jumps_total 2");
  }

  @ParameterizedTest
  @ValueSource(longs = {DAY, -DAY})
  void aJumpThatLastsIsFollowed(long jump) {
    errorAfter(60_000);
    machine.wrongMillis = jump;
    assertThat(errorAfter(0)).isZero();
    assertThat(errorAfter(30_000)).isEqualTo(jump);
  }

  @Test
  void aFurtherJumpMustLastByItself() {
    errorAfter(60_000);
    machine.wrongMillis = 5000;
    errorAfter(0);
    machine.wrongMillis = DAY;
    assertThat(errorAfter(30_000)).isZero();
  }

  @Test
  void aTimeThatWasShownOnlySinceTheStartIsKeptNoLongerThanThat() {
    errorAfter(2000);
    machine.wrongMillis = -DAY;
    assertThat(errorAfter(0)).isZero();
    assertThat(errorAfter(2000)).isEqualTo(-DAY);
  }

  @Test
  void driftAndPausesAreNoJumps() {
    for (int step = 0; step < 100; step++) {
      machine.wrongMillis += 60;
      assertThat(errorAfter(1000)).isEqualTo(machine.wrongMillis);
    }
    machine.pauseMillis = 20_000;
    assertThat(clock.wallMillis()).isEqualTo(machine.rightMillis + machine.wrongMillis);
    assertThat(meters.scrape()).asString(UTF_8).contains("folkmoot_clock_jumps_total 0");
  }
}
