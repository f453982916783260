package folkmoot.protocol.entity;

/** Holds the rules of entities, so that a test can replace one. */
public record EntityRules(TurnRule turn, RelayRule relay, IndexRule index) {
  public static final EntityRules STANDARD =
      new EntityRules(TurnRule.STANDARD, RelayRule.STANDARD, IndexRule.STANDARD);
}
