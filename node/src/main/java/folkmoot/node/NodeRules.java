package folkmoot.node;

import folkmoot.node.journal.JournalRule;
import folkmoot.protocol.Rules;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.client.RoundTripRule;
import folkmoot.protocol.health.HangingDiskRule;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.saga.SagaRules;
import folkmoot.protocol.split.SplitRules;

/** The rules by which the actors of a node decide. A simulation breaks one to make a mutant. */
public record NodeRules(
    RaftRules raft,
    MembershipRules membership,
    FailoverRule failover,
    BackOffRule backOff,
    FitnessRules fitness,
    RoundTripRule roundTrips,
    JournalRule journal,
    CatalogRule catalog,
    CatalogWriteRule catalogWrites,
    RemovalRule removal,
    SagaRules sagas,
    PbftRules pbft,
    QuorumRules quorum,
    HoldRules holds,
    SplitRules splits,
    LoadRule loads,
    DiskRepairRule repair,
    ArchiveRule archive,
    HangingDiskRule hangingDisk,
    ClockRule clocks) {
  public static final NodeRules STANDARD =
      new NodeRules(
          RaftRules.paper(),
          MembershipRules.PAPER,
          FailoverRule.inTurn(),
          BackOffRule.DOUBLING,
          FitnessRules.STANDARD,
          RoundTripRule.STANDARD,
          JournalRule.strict(),
          CatalogRule.strict(),
          CatalogWriteRule.STANDARD,
          RemovalRule.STRICT,
          SagaRules.STANDARD,
          PbftRules.paper(),
          QuorumRules.standard(),
          HoldRules.STANDARD,
          SplitRules.STANDARD,
          LoadRule.STANDARD,
          DiskRepairRule.STRICT,
          ArchiveRule.STANDARD,
          HangingDiskRule.STANDARD,
          ClockRule.STANDARD);

  /** Returns these rules with one component replaced; its type says which. */
  public NodeRules with(Object rules) {
    return Rules.replace(this, rules);
  }
}
