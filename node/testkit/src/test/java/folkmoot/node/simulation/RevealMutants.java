package folkmoot.node.simulation;

import folkmoot.protocol.raft.RevealRule;
import folkmoot.protocol.raft.RevealRule.Revealed;

/** What is told before it is durable (Raft Figure 2). */
final class RevealMutants extends MutantFamily {
  @Override
  void plant() {
    reveals();
  }

  private void reveals() {
    add("Raft Figure 2", "votes are told before they are durable", early(Revealed.VOTE));
    add(
        "Raft Figure 2",
        "votes are asked for before the own one is durable",
        early(Revealed.CANDIDACY));
    add("Raft Figure 2", "a later term is told before it is durable", early(Revealed.TERM));
    add(
        "Raft Figure 2",
        "a message leaves one write too early",
        (RevealRule) (what, needed, persisted) -> needed <= persisted + 1);
  }

  static RevealRule early(Revealed early) {
    return (what, needed, persisted) -> what == early || needed <= persisted;
  }
}
