package folkmoot.protocol.entity;

/**
 * Holds the rules of entities, so that a test can replace one.
 *
 * @param walkPage so many records get their entries of a new index together
 */
public record EntityRules(
    TurnRule turn,
    RelayRule relay,
    IndexRule index,
    JointTurnRule bundle,
    CallRule call,
    int walkPage) {
  public static final EntityRules STANDARD =
      new EntityRules(
          TurnRule.STANDARD,
          RelayRule.STANDARD,
          IndexRule.STANDARD,
          JointTurnRule.STANDARD,
          CallRule.STANDARD,
          64);

  public EntityRules withWalkPage(int records) {
    return new EntityRules(turn, relay, index, bundle, call, records);
  }
}
