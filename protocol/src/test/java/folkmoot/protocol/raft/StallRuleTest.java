package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.StallRule.LongestWait;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are milliseconds. */
class StallRuleTest {
  private static final StallRule RULE = StallRule.STANDARD;
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "0, 0, 1200",
    "2000, 0, 4000",
    "9000, 0, 10000",
    "60000, 0, 1200",
    "2000, 300000, 1200"
  })
  void aReplicaBearsTwiceARecentWaitThatHasEnded(long endedWait, long ago, long borne) {
    LongestWait longest = RULE.afterWait(LongestWait.NONE, endedWait * MILLI, 0);
    Duration timeout = Duration.ofMillis(1200);
    assertThat(RULE.isStalled(borne * MILLI, timeout, longest, ago * MILLI)).isFalse();
    assertThat(RULE.isStalled((borne + 1) * MILLI, timeout, longest, ago * MILLI)).isTrue();
  }
}
