package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are milliseconds. */
class LagRuleTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "400, 5, 0, true",
    "100, 0, 0, false",
    "800, 400, 0, false",
    "1201, 400, 0, true",
    "400, 5, 300, false"
  })
  void aWriteLagsIfItWaitsMuchLongerThanTheMajority(
      long waited, long majority, long late, boolean lags) {
    assertThat(LagRule.STANDARD.lags(waited * MILLI, majority * MILLI, late * MILLI))
        .isEqualTo(lags);
  }

  @ParameterizedTest
  @CsvSource({"900, 100, true", "600, 100, false", "900, 250, false"})
  void aProcessThatStandsStillIsStarvedUnlessItIsBusy(
      long stoodStill, long processor, boolean isStarved) {
    assertThat(LagRule.STANDARD.isStarved(1000 * MILLI, stoodStill * MILLI, processor * MILLI))
        .isEqualTo(isStarved);
  }
}
