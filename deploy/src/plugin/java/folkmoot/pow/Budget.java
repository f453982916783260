package folkmoot.pow;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * Limits the miner of a node. In each round it hashes for its share of the time and then rests.
 *
 * @param permille thousandths of one core; other members take it for the mining power of the node
 * @param hashesPerRound ends a round in the simulation, whose clock stands still during work
 */
record Budget(int permille, int hashesPerRound) {
  private static final Duration ROUND = Duration.ofMillis(20);

  static Budget of(Config settings) {
    double share = settings.getDouble("cpu-share");
    if (share != 0 && !(share >= 0.01 && share <= 0.9))
      throw new IllegalArgumentException(
          "cpu-share (POW_CPU_SHARE) is " + share + ", and must be 0 or from 0.01 to 0.9");
    return new Budget((int) Math.round(1000 * share), Integer.MAX_VALUE);
  }

  boolean mines() {
    return permille > 0;
  }

  long workNanos() {
    return ROUND.toNanos() * permille / 1000;
  }

  Duration rest() {
    return ROUND.minusNanos(workNanos());
  }
}
