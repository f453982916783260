package folkmoot.protocol.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class BackOffRuleTest {

  private static final BackOffRule RULE = BackOffRule.DOUBLING;
  private static final Duration MAX = Duration.ofMillis(300);
  private static final long SECOND = 1_000_000_000L;

  /** Lets so many terms without a leader pass, one in each second. */
  private static BackOff failed(int terms) {
    BackOff backOff = BackOff.NONE;
    for (int term = 0; term < terms; term++)
      backOff =
          RULE.afterTerm(backOff, term * SECOND, OptionalLong.empty(), (term + 1) * SECOND, MAX);
    return backOff;
  }

  @Test
  void timeoutsDoubleFromTheSecondFailedTermOnUpToALimit() {
    List<Integer> factors = new ArrayList<>();
    for (int terms = 0; terms <= 7; terms++) factors.add(RULE.factor(failed(terms)));
    assertThat(factors).containsExactly(1, 1, 2, 4, 8, 16, 32, 32);
  }

  @Test
  void aTermFailsIfItsLeaderIsLostSoon() {
    assertThat(RULE.afterTerm(BackOff.NONE, 0, OptionalLong.of(0), 2 * SECOND, MAX).steps())
        .isOne();
    assertThat(RULE.afterTerm(BackOff.NONE, 0, OptionalLong.of(0), 3 * SECOND, MAX).steps())
        .isZero();
  }

  @Test
  void termsOfManyGroupsThatFailTogetherCountOnce() {
    BackOff first = failed(1);
    assertThat(RULE.afterTerm(first, SECOND / 2, OptionalLong.empty(), 2 * SECOND, MAX))
        .isEqualTo(first);
  }

  @Test
  void aSilenceAddsAStepOnlyIfItWasSomewhatLongerThanTheTimeout() {
    List<Integer> factors = new ArrayList<>();
    for (long millis : List.of(600L, 601L, 2400L, 2401L))
      factors.add(RULE.factor(RULE.afterSilence(failed(2), millis * 1_000_000, 5 * SECOND, MAX)));
    assertThat(factors).containsExactly(2, 4, 4, 2);
  }

  @Test
  void oneSilenceInManyGroupsCountsOnce() {
    BackOff first = RULE.afterSilence(BackOff.NONE, SECOND, 5 * SECOND, MAX);
    assertThat(first.steps()).isOne();
    assertThat(RULE.afterSilence(first, SECOND, 5 * SECOND + 1, MAX)).isEqualTo(first);
  }

  @Test
  void stepsAreForgottenOneByOne() {
    assertThat(RULE.factor(RULE.faded(failed(3), 9 * SECOND, MAX))).isEqualTo(4);
    assertThat(RULE.factor(RULE.faded(failed(3), 10 * SECOND, MAX))).isEqualTo(2);
    assertThat(RULE.faded(failed(6), 80 * SECOND, MAX).steps()).isZero();
  }

  @Test
  void theLongestTimeoutsReturnWithin45Seconds() {
    BackOff longest = failed(6);
    assertThat(RULE.factor(RULE.faded(longest, longest.neededNanos() + 45 * SECOND, MAX))).isOne();
  }

  @Test
  void aStepStaysWhileHalfOfTheTimeoutIsNotEnough() {
    Duration timeout = Duration.ofSeconds(4);
    BackOff needed = RULE.afterWait(failed(3), 3 * SECOND, timeout, 10 * SECOND);
    BackOff spare = RULE.afterWait(failed(3), SECOND, timeout, 10 * SECOND);
    assertThat(RULE.factor(RULE.faded(needed, 11 * SECOND, MAX))).isEqualTo(4);
    assertThat(RULE.factor(RULE.faded(spare, 11 * SECOND, MAX))).isEqualTo(2);
  }
}
