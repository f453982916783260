package folkmoot.pow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The difficulty follows the mining power. */
class DifficultyRuleTest {
  private static long next(long difficulty, long millis) {
    return DifficultyRule.movingAverage()
        .next(Block.genesis("a", difficulty, millis).header(), 250);
  }

  @Test
  void oneBlockChangesItWithinBounds() {
    assertThat(next(1500, 250)).isEqualTo(1500);
    assertThat(next(1500, 0)).isEqualTo(1600);
    assertThat(next(2300, Long.MAX_VALUE)).isEqualTo(1600);
    assertThat(next(16, 9000)).isEqualTo(16);
    assertThat(next(16, 20)).isEqualTo(17);
  }

  @Test
  void blocksReturnToTheirPaceWhenThePowerChanges() {
    SplittableRandom random = new SplittableRandom(1);
    long difficulty = 16;
    for (int hashesPerMilli : new int[] {1000, 10, 300}) {
      long sum = 0;
      for (int block = -200; block < 1000; block++) {
        long millis = Math.round(random.nextExponential() * difficulty / hashesPerMilli);
        if (block >= 0) sum += millis;
        difficulty = next(difficulty, millis);
      }
      assertThat(sum / 1000).isBetween(240L, 270L);
    }
  }
}
