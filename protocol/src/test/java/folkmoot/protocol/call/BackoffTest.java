package folkmoot.protocol.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
  @ParameterizedTest
  @CsvSource({
    "1, 0, 200",
    "1, 1, 266",
    "2, 0, 400",
    "3, 0.75, 1000",
    "8, 0, 25600",
    "8, 1, 30000",
    "9, 0, 30000",
    "65, 0, 30000",
    "2147483647, 1, 30000"
  })
  void delaysDoubleUpToTheLimit(int failures, double jitter, long millis) {
    assertThat(Backoff.ACTION.after(failures, jitter)).hasMillis(millis);
  }

  @ParameterizedTest
  @CsvSource({"0, 17", "1, 22"})
  void tenRetriesOfACompensationTakeAboutTwentyMinutes(double jitter, long minutes) {
    Duration sum = Duration.ZERO;
    for (int failures = 1; failures <= 10; failures++)
      sum = sum.plus(Backoff.COMPENSATION.after(failures, jitter));
    assertThat(sum.toMinutes()).isEqualTo(minutes);
  }
}
