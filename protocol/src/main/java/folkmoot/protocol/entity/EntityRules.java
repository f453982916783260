package folkmoot.protocol.entity;

/**
 * Holds the rules of entities, so that a test can replace one.
 *
 * @param walkPage so many records get their entries of a new index together, and a page of a
 *     cleanup has four times as many
 * @param crowd the turns of stored commands share commits while a host has so many of them
 */
public record EntityRules(
    TurnRule turn,
    RelayRule relay,
    IndexRule index,
    JointTurnRule bundle,
    CallRule call,
    NonceRule nonce,
    RolloutRule rollout,
    CleanupRule cleanup,
    ParkingRule parking,
    int walkPage,
    int crowd) {
  public static final EntityRules STANDARD =
      new EntityRules(
          TurnRule.STANDARD,
          RelayRule.STANDARD,
          IndexRule.STANDARD,
          JointTurnRule.STANDARD,
          CallRule.STANDARD,
          NonceRule.STANDARD,
          RolloutRule.STANDARD,
          CleanupRule.STANDARD,
          ParkingRule.STANDARD,
          64,
          8);

  /** Returns the rules with sizes that a few entities reach. */
  public EntityRules scaledDown() {
    return new EntityRules(
        turn, relay, index, bundle, call, nonce, rollout, cleanup, parking, 2, 2);
  }
}
