package folkmoot.protocol.pbft;

import folkmoot.protocol.Rules;

/**
 * Holds all rules by which the nodes of a PBFT group decide. They are one object, so that a test
 * can replace one of them and check that its mistake is found.
 */
public record PbftRules(
    PrePrepareRule prePrepare,
    PreparedRule prepared,
    CommittedRule committed,
    DurabilityRule durability,
    PrimaryRestartRule primaryRestart,
    CertificateRule certificate,
    NewViewRule newView,
    WatermarkRule watermark,
    BatchTimeRule batchTime,
    RetransmissionRule retransmission,
    TimeoutRule timeout,
    SuspicionRule suspicion,
    CheckpointRule checkpoint,
    StateTransferRule stateTransfer,
    ReplyRule reply,
    RequestRule request,
    CorruptLogRule corruptLog,
    ExchangeRule exchange,
    LogStartRule logStart) {

  /** The rules of the paper, and what others have learned since. */
  public static PbftRules paper() {
    return new PbftRules(
        PrePrepareRule.paper(),
        PreparedRule.paper(),
        CommittedRule.paper(),
        DurabilityRule.strict(),
        PrimaryRestartRule.resigns(),
        CertificateRule.paper(),
        NewViewRule.paper(),
        WatermarkRule.paper(),
        BatchTimeRule.near(),
        RetransmissionRule.always(),
        TimeoutRule.doubling(),
        SuspicionRule.together(),
        CheckpointRule.paper(),
        StateTransferRule.proven(),
        ReplyRule.paper(),
        RequestRule.strict(),
        CorruptLogRule.silent(),
        ExchangeRule.standard(),
        LogStartRule.STRICT);
  }

  /**
   * The same with one rule replaced.
   *
   * @param rule takes the place of the component whose type it has
   */
  public PbftRules with(Object rule) {
    return Rules.replace(this, rule);
  }
}
