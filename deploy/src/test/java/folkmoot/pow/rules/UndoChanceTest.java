package folkmoot.pow.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The chance agrees with the tables in §11 of Nakamoto's paper, and with races that are played. */
class UndoChanceTest {
  @Test
  void itGivesNakamotosChances() {
    double[] tenPercent = {
      1, .2045873, .0509779, .0131722, .0034552, .0009137, .0002428, .0000647, .0000173, .0000046,
      .0000012
    };
    double[] thirtyPercent = {
      1, .1773523, .0416605, .0101008, .0024804, .0006132, .0001522, .0000379, .0000095, .0000024,
      .0000006
    };
    for (int row = 0; row <= 10; row++) {
      assertThat(UndoChance.nakamoto(0.1, row)).isCloseTo(tenPercent[row], within(5e-8));
      assertThat(UndoChance.nakamoto(0.3, 5 * row)).isCloseTo(thirtyPercent[row], within(5e-8));
    }
  }

  @Test
  void itGivesNakamotosDepthsForOneInAThousand() {
    int[] depths = {5, 8, 11, 15, 24, 41, 89, 340};
    for (int row = 0; row < depths.length; row++) {
      double q = 0.10 + 0.05 * row;
      assertThat(UndoChance.nakamoto(q, depths[row])).isLessThan(0.001);
      assertThat(UndoChance.nakamoto(q, depths[row] - 1)).isGreaterThan(0.001);
    }
  }

  @Test
  void playedRacesAreLostAsOftenAsToldAndMoreOftenThanInThePaper() {
    SplittableRandom random = new SplittableRandom(1);
    int races = 50_000;
    double lost = 0;
    for (int race = 0; race < races; race++) {
      int own = 0;
      int rival = 0;
      while (own < 10 || rival < own && own - rival < 20) {
        if (random.nextDouble() < 0.3) rival++;
        else own++;
      }
      if (rival >= own) lost++;
    }
    assertThat(lost / races)
        .isCloseTo(UndoChance.of(0.3, 10), within(0.004))
        .isGreaterThan(1.4 * UndoChance.nakamoto(0.3, 10));
  }

  @Test
  void itIsNeverZeroAndCertainFromOneHalf() {
    assertThat(UndoChance.of(0.01, Long.MAX_VALUE)).isPositive().isLessThan(1e-100);
    assertThat(UndoChance.of(0.4999, 100)).isStrictlyBetween(0.99, 1.0);
    assertThat(UndoChance.of(0.5, 100)).isEqualTo(1);
    assertThat(UndoChance.of(1, 100)).isEqualTo(1);
  }
}
