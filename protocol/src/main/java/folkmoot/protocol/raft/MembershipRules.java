package folkmoot.protocol.raft;

/** Holds the rules by which the voters of a group change, so that a test can replace one. */
public record MembershipRules(
    ConfigurationRule configuration,
    ReconfigureRule reconfigure,
    ParticipationRule participation,
    ThrottleRule throttle) {
  /** The rules as the thesis has them. */
  public static final MembershipRules PAPER =
      new MembershipRules(
          new ConfigurationRule() {},
          new ReconfigureRule() {},
          new ParticipationRule() {},
          ThrottleRule.atHalf());
}
