package folkmoot.protocol.split;

/** Holds the rules of splits. A test breaks one to make a mutant. */
public record SplitRules(SplitRule stages, AncestorRule ancestors) {
  public static final SplitRules STANDARD =
      new SplitRules(new SplitRule() {}, new AncestorRule() {});
}
