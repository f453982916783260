package folkmoot.pow.rules;

/** Decides how hard the next block is, so that blocks keep their pace when miners come and go. */
public interface DifficultyRule {
  /** The difficulty follows about so many of the latest blocks. */
  int WINDOW = 16;

  /** Below this, rounding would swallow every rise. */
  long MIN = WINDOW;

  /** A block counts as at most so many intervals, since its miner may have been paused. */
  int MAX_INTERVALS = 8;

  /** Returns the difficulty of each child of this parent. */
  long next(Header parent, long blockMillis);

  /**
   * Rises by up to a fifteenth after a fast block, and falls by up to 30 % after a slow one. The
   * rule reads a duration and no time of day, so the clocks of the members need not agree.
   */
  static DifficultyRule movingAverage() {
    return (parent, blockMillis) -> {
      // Java computes doubles alike on every machine.
      double intervals = Math.min(MAX_INTERVALS, (double) parent.millis() / blockMillis);
      return Math.max(MIN, Math.round(parent.difficulty() * WINDOW / (WINDOW - 1 + intervals)));
    };
  }
}
