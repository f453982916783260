package folkmoot.workflow.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "*/15 * * * *; UTC; 2027-01-01T00:15:00Z; 2027-01-01T00:30:00Z",
        "5,10-20/5 3 * * *; UTC; 2027-01-01T03:10:00Z; 2027-01-01T03:15:00Z",
        "0 9 * * mon-fri; UTC; 2027-01-08T09:00:00Z; 2027-01-11T09:00:00Z",
        "0 0 * * SAT-SUN; UTC; 2027-01-09T00:00:00Z; 2027-01-10T00:00:00Z",
        "0 0 * * 0; UTC; 2027-01-04T00:00:00Z; 2027-01-10T00:00:00Z",
        "0 0 13 * 5; UTC; 2027-01-09T00:00:00Z; 2027-01-13T00:00:00Z",
        "0 0 29 FEB *; UTC; 2096-03-01T00:00:00Z; 2104-02-29T00:00:00Z",
        "30 2 * * *; Europe/Oslo; 2027-03-27T12:00:00Z; 2027-03-28T01:30:00Z",
        "0 2 * * *; Europe/Oslo; 2027-10-30T12:00:00Z; 2027-10-31T00:00:00Z",
        "0 2 * * *; Europe/Oslo; 2027-10-31T00:00:00Z; 2027-11-01T01:00:00Z",
        "0 2,3 * * *; Europe/Oslo; 2027-03-28T01:00:00Z; 2027-03-29T00:00:00Z"
      })
  void theNextInstantFollowsTheLocalTime(String cron, String zone, Instant before, Instant next) {
    assertThat(new Cron(cron, zone).after(before)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "0 0 2 * * *; UTC; five fields",
        "@daily; UTC; five fields",
        "60 * * * *; UTC; minute",
        "*/0 * * * *; UTC; minute",
        "0 5-2 * * *; UTC; hour",
        "0 0 * * FRI-MON; UTC; backwards",
        "0 0 L * *; UTC; day",
        "0 0 1, * *; UTC; day",
        "0 0 ? * MON; UTC; day",
        "0 0 1 MON *; UTC; month",
        "0 0 30 2 *; UTC; do not have",
        "0 0 * * *; Oslo; zone"
      })
  void aWrongExpressionNamesItsCause(String cron, String zone, String cause) {
    assertThatThrownBy(() -> new Cron(cron, zone))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(cause);
  }
}
