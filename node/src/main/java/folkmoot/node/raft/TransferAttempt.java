package folkmoot.node.raft;

import folkmoot.protocol.raft.Voter;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A leader's wish to lead no more.
 *
 * @param replyTo who wants to know that it does not
 * @param untilNanos until when it is tried
 * @param stepsDown true if it leads no more even if nobody could be asked to stand
 * @param successor who is to lead; empty for any voter
 * @param worstRank a voter with a worse fitness is not to lead
 */
record TransferAttempt(
    ActorRef<RaftReplica.LeadershipTransferred> replyTo,
    long untilNanos,
    boolean stepsDown,
    Optional<Voter> successor,
    int worstRank) {

  boolean isOver(long nowNanos) {
    return untilNanos - nowNanos < 0;
  }

  TransferAttempt steppingDown() {
    return new TransferAttempt(replyTo, untilNanos, true, successor, worstRank);
  }

  void done() {
    replyTo.tell(new RaftReplica.LeadershipTransferred());
  }
}
