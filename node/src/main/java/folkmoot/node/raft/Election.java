package folkmoot.node.raft;

import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.TallyRule;
import folkmoot.protocol.raft.VoteTally;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs one election or pre-vote: asks every other voter, repeats the question to those that have
 * not answered, counts one vote per voter, reports the result once, and stops (Raft §5.2, thesis
 * §9.6).
 *
 * <p>It has no deadline. The replica stops it when the election timeout is over.
 */
final class Election {
  sealed interface Command {}

  /** What a voter said. */
  record Answer(Voter voter, long term, boolean granted) implements Command {}

  private record AskAgain() implements Command {}

  /**
   * What is asked.
   *
   * @param attempt the replica's number for this election; the report bears it
   * @param question the message to every other voter
   */
  record Poll(
      long term,
      long attempt,
      boolean preVote,
      Voter self,
      Configuration configuration,
      TallyRule rule,
      RaftMessage question) {}

  private final Poll poll;
  private final ActorRef<Transport.Command> transport;
  private final ActorRef<RaftReplica.Command> replica;

  private Election(
      Poll poll, ActorRef<Transport.Command> transport, ActorRef<RaftReplica.Command> replica) {
    this.poll = poll;
    this.transport = transport;
    this.replica = replica;
  }

  static Behavior<Command> create(
      Poll poll,
      ActorRef<Transport.Command> transport,
      Duration askAgain,
      ActorRef<RaftReplica.Command> replica) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new AskAgain(), askAgain);
      VoteTally opened = VoteTally.open(poll.term(), poll.configuration(), poll.rule());
      Election election = new Election(poll, transport, replica);
      election.ask(opened);
      return election.counted(opened.add(poll.self(), poll.term(), true));
    });
  }

  private void ask(VoteTally tally) {
    for (Voter voter : poll.configuration().voters()) {
      if (voter.nodeId().equals(poll.self().nodeId()) || tally.hasAnswered(voter)) continue;
      transport.tell(new Transport.Send(voter.nodeId(), poll.question()));
    }
  }

  private Behavior<Command> counted(VoteTally tally) {
    if (!tally.won() && !tally.lost()) return asking(tally);
    replica.tell(
        new RaftReplica.ElectionEnded(poll.term(), poll.attempt(), poll.preVote(), tally.won()));
    return Behaviors.stopped();
  }

  private Behavior<Command> asking(VoteTally tally) {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Answer answer -> counted(tally.add(answer.voter(), answer.term(), answer.granted()));
          case AskAgain _ -> onAskAgain(tally);
        });
  }

  private Behavior<Command> onAskAgain(VoteTally tally) {
    ask(tally);
    return Behaviors.same();
  }
}
