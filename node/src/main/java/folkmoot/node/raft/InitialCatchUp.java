package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.raft.ParticipationRule;
import folkmoot.protocol.raft.RaftMessage;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Knows whether a copy that was made after its group has the data yet. It has them once it has
 * applied a configuration that names it, or all that a leader had committed when it first spoke.
 */
final class InitialCatchUp {
  private final Replica replica;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ParticipationRule rule;
  private long target = Long.MAX_VALUE;
  private boolean serves;

  InitialCatchUp(Replica replica, ActorRef<StateMachine.Command> stateMachine) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    this.rule = replica.membership().rules().participation();
    this.serves = rule.serves(replica.settings().isFounder(), false);
  }

  boolean serves() {
    return serves;
  }

  /** A new leader may not know yet how much is committed, so only its own entries count. */
  void heard(RaftMessage.AppendEntries message) {
    if (serves || replica.log().terms().termAt(message.commitIndex()) != message.term()) return;
    target = Math.min(target, message.commitIndex());
    look();
  }

  /** The state is further than it was. */
  void look() {
    if (serves) return;
    long applied = replica.appliedIndex();
    serves = rule.serves(false, applied >= target || replica.candidacy().isNamedAt(applied));
    if (serves) replica.notice(new RaftReplica.Filled(replica.settings().group(), stateMachine));
  }
}
