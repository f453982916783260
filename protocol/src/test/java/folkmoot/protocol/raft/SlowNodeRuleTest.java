package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.raft.SlowNodeRule.Finding;
import folkmoot.protocol.raft.SlowNodeRule.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is an interval of 250 ms: L lags, K keeps up, and a dot is idle. */
class SlowNodeRuleTest {
  private static final SlowNodeRule RULE = SlowNodeRule.STANDARD;
  private static final Map<Character, Finding> FINDINGS =
      Map.of('L', Finding.LAGS, 'K', Finding.KEEPS_UP, '.', Finding.IDLE);
  private static final String ONSET = "LLLLLLLL";

  private Verdict verdict = Verdict.WELL;
  private long now;

  private boolean isSlowAfter(String intervals) {
    for (int at = 0; at < intervals.length(); at++) {
      now += SlowNodeRule.INTERVAL.toNanos();
      verdict = RULE.next(verdict, FINDINGS.get(intervals.charAt(at)), now);
    }
    return verdict.isSlow();
  }

  private long secondsUntilWell() {
    long began = now;
    while (isSlowAfter("K"))
      assertThat(Duration.ofNanos(now - began)).isLessThan(Duration.ofHours(1));
    return Duration.ofNanos(now - began).toSeconds();
  }

  @ParameterizedTest
  @CsvSource({
    "LLLLLLL, false",
    "LLLLLLLL, true",
    "LLLLKLLLL, false",
    "L..L..L..L, true",
    "L......L......L, false",
    "LLLLLLL........L, false"
  })
  void aNodeIsSlowWhenItHasLaggedForTwoSeconds(String intervals, boolean isSlow) {
    assertThat(isSlowAfter(intervals)).isEqualTo(isSlow);
  }

  @Test
  void onlyTwoLaggingIntervalsInARowRestartTheRecovery() {
    assertThat(isSlowAfter(ONSET + "KKKLKKKL")).isTrue();
    assertThat(secondsUntilWell()).isEqualTo(28);
    assertThat(isSlowAfter(".".repeat(1000) + ONSET + "KKKLKKLL")).isTrue();
    assertThat(secondsUntilWell()).isEqualTo(30);
  }

  @Test
  void eachQuickRelapseDoublesTheRecoveryUpToTenMinutes() {
    List<Long> seconds = new ArrayList<>();
    for (int illness = 0; illness < 7; illness++) {
      assertThat(isSlowAfter(ONSET)).isTrue();
      seconds.add(secondsUntilWell());
    }
    assertThat(seconds).containsExactly(30L, 60L, 120L, 240L, 480L, 600L, 600L);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, false, IDLE",
    "5, 5, false, KEEPS_UP",
    "6, 5, false, LAGS",
    "0, 9, true, LAGS"
  })
  void mostWritesDecideUnlessTheProcessIsStarved(
      int lagging, int keepingUp, boolean isStarved, Finding finding) {
    assertThat(RULE.finding(lagging, keepingUp, isStarved)).isEqualTo(finding);
  }
}
