package folkmoot.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripRuleTest {
  @ParameterizedTest
  @CsvSource({"0, 1000", "800, 4200", "2000, 9000", "60000, 9000"})
  void roundTripsComeOnTopUpToALimit(long measuredMillis, long millis) {
    assertThat(RoundTripRule.STANDARD.extend(Duration.ofSeconds(1), 4, measuredMillis * 1_000_000))
        .isEqualTo(Duration.ofMillis(millis));
  }
}
