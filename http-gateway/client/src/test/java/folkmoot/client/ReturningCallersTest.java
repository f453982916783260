package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class ReturningCallersTest {
  private static final long ROUND = 1000;

  private final ReturningCallers returning = new ReturningCallers();

  @Test
  void aBundleWaitsForMostCallersUntilItsDeadline() {
    returning.onAnswer(64, ROUND);
    assertThat(returning.waitNanos(1, 0)).isEqualTo(ROUND);
    assertThat(returning.waitNanos(56, 400)).isEqualTo(600);
    assertThat(returning.waitNanos(57, 400)).isZero();
    assertThat(returning.waitNanos(1, 500)).as("a straggler").isZero();

    returning.onAnswer(64, 2 * ROUND);
    assertThat(returning.waitNanos(1, 2 * ROUND)).isZero();
  }

  @Test
  void fewCallersNeverWait() {
    returning.onAnswer(7, ROUND);
    assertThat(returning.waitNanos(1, 0)).isZero();
  }

  @Test
  void callersThatNeverComeBackRarelyWait() {
    assertThat(roundsThatWait(round -> false)).isBetween(10, 40);
  }

  @Test
  void aFewLateRoundsDoNotEndTheWaiting() {
    assertThat(roundsThatWait(round -> round % 5 > 0)).isEqualTo(1000);
  }

  private int roundsThatWait(IntPredicate allComeBack) {
    int waits = 0;
    for (int round = 0; round < 1000; round++) {
      returning.onAnswer(64, ROUND);
      if (returning.waitNanos(1, 0) > 0) waits++;
      assertThat(returning.waitNanos(allComeBack.test(round) ? 64 : 2, ROUND)).isZero();
    }
    return waits;
  }
}
