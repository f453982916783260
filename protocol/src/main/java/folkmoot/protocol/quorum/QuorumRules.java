package folkmoot.protocol.quorum;

import folkmoot.protocol.Rules;

/** The rules of quorum keyspaces. */
public record QuorumRules(
    WriterRule writer,
    WriteRule write,
    MergeRule merge,
    TimeRule time,
    SkewRule skew,
    JumpRule jump,
    HorizonRule horizon,
    CollectRule collect,
    EpochRule epoch,
    CountRule count,
    RepairRule repair,
    VoiceRule voice,
    ClaimRule claim,
    DurabilityRule durability,
    JointRule joint,
    HandoverRule handover,
    FillRule fill,
    FieldRule fields,
    LifetimeRule lifetime,
    ReadFirstRule readFirst,
    PatienceRule patience) {

  public static QuorumRules standard() {
    return new QuorumRules(
        WriterRule.ofDisk(),
        WriteRule.exact(),
        MergeRule.join(),
        TimeRule.hybrid(),
        SkewRule.near(),
        JumpRule.byHalf(),
        HorizonRule.byMostClocks(),
        CollectRule.whenAllHaveIt(),
        EpochRule.present(),
        CountRule.members(),
        RepairRule.fromMajority(),
        VoiceRule.whenCaughtUp(),
        ClaimRule.told(),
        DurabilityRule.strict(),
        JointRule.oldThenBoth(),
        HandoverRule.toMajority(),
        FillRule.fromSettledMembers(),
        FieldRule.STANDARD,
        LifetimeRule.bySlowestClock(),
        ReadFirstRule.ifWriteMayBeLost(),
        PatienceRule.untilOvertaken());
  }

  /**
   * The same with one rule replaced.
   *
   * @param rule takes the place of the component whose type it has
   */
  public QuorumRules with(Object rule) {
    return Rules.replace(this, rule);
  }
}
