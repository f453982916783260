package folkmoot.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** §4.2 of the paper: h is the stable checkpoint, and H = h + 128. */
class WatermarkRuleTest {
  private final WatermarkRule rule = WatermarkRule.paper();

  @ParameterizedTest(name = "h = {0}, number {1}: {2}")
  @CsvSource({
    "0,  0,   false",
    "0,  1,   true",
    "0,  128, true",
    "0,  129, false",
    "32, 32,  false",
    "32, 33,  true",
    "32, 160, true",
    "32, 161, false",
  })
  void aMemberAcceptsTheNumbersBetweenTheWatermarks(long stable, long sequence, boolean accepted) {
    assertThat(rule.accepts(stable, sequence)).isEqualTo(accepted);
  }

  /** A backup may have an older stable checkpoint than the primary. */
  @Test
  void thePrimaryUsesTheFirstHalf() {
    assertThat(rule.last(0)).isEqualTo(64);
    assertThat(rule.last(32)).isEqualTo(96);
  }

  /** An epoch begins at any number. Between two checkpoints, restarted members would sign none. */
  @Test
  void thePrimaryStopsAtACheckpoint() {
    assertThat(rule.last(210)).isEqualTo(256);
  }
}
