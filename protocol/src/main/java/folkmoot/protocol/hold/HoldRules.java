package folkmoot.protocol.hold;

/**
 * Holds the rules of transactions and cuts, which span partitions. A test breaks one to make a
 * mutant.
 */
public record HoldRules(HoldRule hold, DecisionRule decision, CutRule cut) {
  public static final HoldRules STANDARD =
      new HoldRules(new HoldRule() {}, new DecisionRule() {}, new CutRule() {});
}
