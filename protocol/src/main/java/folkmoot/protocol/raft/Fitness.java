package folkmoot.protocol.raft;

/**
 * Says how well a replica would serve its group as the leader. The constants go from the best to
 * the worst. Messages carry only the {@link #rank}, so a later release can add a constant.
 */
public enum Fitness {
  WELL(0),
  /** Its node has the setting {@code avoid-leading}. */
  AVOIDING(1),
  /** Its node lags behind the majority, see {@link SlowNodeRule}. */
  SLOW(2),
  /** The clock of its node differs from those of a majority, or has jumped ahead alone. */
  WRONG_CLOCK(3),

  /** Its disk is full or hangs, or its state is lost or applies nothing. */
  UNABLE(4);

  private final int rank;

  Fitness(int rank) {
    this.rank = rank;
  }

  /** Returns a number that is higher for a worse replica. */
  public int rank() {
    return rank;
  }

  /** Returns the worst fitness that is no worse than a rank. */
  public static Fitness ofRank(int rank) {
    Fitness known = WELL;
    for (Fitness each : values()) if (each.rank <= rank) known = each;
    return known;
  }

  /** Returns the worst of the things that are true of a node. */
  public static Fitness of(
      boolean avoidsLeading, boolean isSlow, boolean hasWrongClock, boolean cannotServe) {
    if (cannotServe) return UNABLE;
    if (hasWrongClock) return WRONG_CLOCK;
    if (isSlow) return SLOW;
    return avoidsLeading ? AVOIDING : WELL;
  }
}
