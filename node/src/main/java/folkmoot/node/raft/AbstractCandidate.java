package folkmoot.node.raft;

import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.raft.Voter;
import java.util.Locale;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** What {@link PreCandidate} and {@link Candidate} do alike: an {@link Election} asks for them. */
abstract class AbstractCandidate extends NonLeaderRole {
  private final long attempt;
  private ActorRef<Election.Command> election;

  /** False once it has left its place among the elections of the node to another group. */
  private boolean isCounted = true;

  AbstractCandidate(Replica replica, long attempt) {
    super(replica);
    this.attempt = attempt;
  }

  /** The term that is stood in. */
  abstract long electionTerm();

  abstract boolean preVote();

  /** What every other voter is asked. */
  abstract RaftMessage question();

  abstract void won();

  @Override
  final Role shown() {
    return Role.CANDIDATE;
  }

  /** Asks once the term and the own vote are durable (Raft Figure 2), and gives it one timeout. */
  @Override
  final void enter() {
    replica.timeouts().countNonLeader(1);
    replica.timeouts().countElection(1);
    replica.log().whenDurable(Revealed.CANDIDACY, this::ask);
  }

  private void ask() {
    if (replica.role() != this) return;
    startTimer();
    replica.observer().asked(replica.self(), question());
    election =
        replica
            .children()
            .spawn(
                Election.create(
                    new Election.Poll(
                        electionTerm(),
                        attempt,
                        preVote(),
                        replica.self(),
                        replica.configuration(),
                        replica.rules().tally(),
                        question()),
                    replica.transport(),
                    replica
                        .settings()
                        .timing()
                        .heartbeat()
                        .multipliedBy(replica.timeouts().factor()),
                    replica.context().getSelf()),
                String.format(
                    Locale.ROOT,
                    "%s-%d-%d",
                    preVote() ? "pre-election" : "election",
                    electionTerm(),
                    attempt));
  }

  private void startTimer() {
    replica
        .timers()
        .startSingleTimer(
            Replica.Timer.ELECTION,
            new RaftReplica.ElectionTimeout(),
            replica.candidacy().randomElectionTimeout());
  }

  @Override
  final void leave() {
    replica.timers().cancel(Replica.Timer.ELECTION);
    replica.timeouts().countNonLeader(-1);
    stopAsking();
  }

  private void stopAsking() {
    if (isCounted) replica.timeouts().countElection(-1);
    isCounted = false;
    if (election != null) replica.context().stop(election);
    election = null;
  }

  final void count(Voter voter, long replyTerm, boolean granted) {
    if (election != null) election.tell(new Election.Answer(voter, replyTerm, granted));
  }

  /**
   * Nobody has won in time, so it asks for pre-votes again (thesis §9.6). If the node has no room
   * for more elections, it pauses: else groups without a majority would keep all others waiting.
   */
  @Override
  final void onElectionTimeout() {
    if (!mayStand()) {
      replica.transitions().follower(Optional.empty());
    } else if (replica.candidacy().hasTurn()) {
      replica.transitions().preCandidate();
    } else {
      stopAsking();
      startTimer();
    }
  }

  final boolean mayStand() {
    return replica.rules().slowDisk().mayStand(replica.health().diskIsSlow());
  }

  @Override
  final void onElectionEnded(RaftReplica.ElectionEnded end) {
    if (end.attempt() != attempt || end.term() != electionTerm()) return;
    if (end.won()) won();
    else replica.transitions().follower(Optional.empty());
  }
}
