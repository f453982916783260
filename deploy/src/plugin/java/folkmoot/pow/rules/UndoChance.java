package folkmoot.pow.rules;

import java.util.function.IntToDoubleFunction;

/**
 * Computes the chance that a rival chain ever draws level with one in which a block has {@code z}
 * confirmations. The rival starts at the parent of that block, has the share {@code q} of all
 * mining power for ever, and never gives up. Blocks are equally hard and arrive without delay.
 */
public final class UndoChance {
  /** A deeper block gets the chance of this depth, which is too high and never 0. */
  public static final int MAX_CONFIRMATIONS = 100;

  private UndoChance() {}

  /** Returns the higher result of the two calculations below. */
  public static double of(double q, long confirmations) {
    if (q >= 0.5) return 1;
    int z = (int) Math.min(confirmations, MAX_CONFIRMATIONS);
    return Math.max(nakamoto(q, z), exact(q, z));
  }

  /** Assumes that the confirmations took their average time (Nakamoto 2008, §11). */
  static double nakamoto(double q, int z) {
    double mean = z * q / (1 - q);
    return race(q, z, StrictMath.exp(-mean), k -> mean / (k + 1));
  }

  /** Lets that time vary, so that the number of rival blocks is negative binomial. */
  static double exact(double q, int z) {
    return race(q, z, StrictMath.pow(1 - q, z), k -> q * (k + z) / (k + 1));
  }

  /**
   * Sums over the number k of blocks that the rival has found so far. It adds up the rival's wins,
   * because one minus its losses would round a small chance away.
   *
   * @param none the chance that k is 0
   * @param ratio the chance of k + 1, divided by that of k
   */
  private static double race(double q, int z, double none, IntToDoubleFunction ratio) {
    double sum = 0;
    double chanceOfK = none;
    for (int k = 0; k <= z || chanceOfK > Math.ulp(sum); k++) {
      sum += chanceOfK * StrictMath.pow(q / (1 - q), Math.max(0, z - k));
      chanceOfK *= ratio.applyAsDouble(k);
    }
    return Math.min(1, sum);
  }
}
