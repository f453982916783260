package folkmoot.protocol.backup;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.lock.TokenBase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreRuleTest {
  private static final long BACKUP_MILLIS = 1_800_000_000_000L;

  /** The backup has 500 entries, and is restored after 1 s and again after 2 s. */
  @ParameterizedTest
  @CsvSource({
    "0, 1800000001000000",
    "3, 1800000001000000",
    "1799000000000000, 1800000001000000",
    "2000, 2200122768179776",
    "5000000000000000, 5000000001000500"
  })
  void eachRestoreOfAFileGivesHigherTokens(long counter, long first) {
    long aboveStored = TokenBase.aboveTokens(counter, 500);

    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, BACKUP_MILLIS + 1000))
        .isEqualTo(first);
    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, BACKUP_MILLIS + 2000))
        .isEqualTo(first + 1_000_000);
    assertThat(RestoreRule.aboveLostTokens(aboveStored, BACKUP_MILLIS, 0))
        .as("with a clock that is behind")
        .isGreaterThanOrEqualTo(aboveStored);
  }
}
