package folkmoot.protocol.quorum;

import java.util.Collection;

/** Decides whether a node may believe its wall clock after a jump. */
@FunctionalInterface
public interface JumpRule {
  /**
   * Tells whether the others confirm the new time.
   *
   * @param ahead by how many microseconds it is ahead of the clock of each member that is heard
   */
  boolean isConfirmed(Collection<Long> ahead);

  /** At least half of them show about that time, so it is the time of a majority of those heard. */
  static JumpRule byHalf() {
    return ahead -> {
      long near = ahead.stream().filter(micros -> Math.abs(micros) <= SkewRule.MOST_MICROS).count();
      return near > 0 && 2 * near >= ahead.size();
    };
  }
}
