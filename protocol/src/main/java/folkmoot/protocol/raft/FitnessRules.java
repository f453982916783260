package folkmoot.protocol.raft;

/** Holds the rules by which a sick node is found, and leaves the leadership to the others. */
public record FitnessRules(
    LagRule lag, SlowNodeRule slowNode, StallRule stall, FitnessRule ranking) {
  /** A server runs with these. */
  public static final FitnessRules STANDARD =
      new FitnessRules(
          LagRule.STANDARD, SlowNodeRule.STANDARD, StallRule.STANDARD, FitnessRule.STANDARD);
}
