package folkmoot.node.raft;

import folkmoot.node.logging.Routine;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Creates the role of a replica, holds the present one, and tells the node of each change (Raft
 * Figure 4, with the pre-vote of thesis §9.6). No other class creates a role.
 *
 * <pre>
 *              no leader heard          a majority would        a majority
 *              for a timeout            vote                    votes
 *  Follower ──────────────────▶ PreCandidate ──────▶ Candidate ──────────▶ Leader
 *   ▲  ▲ │                           │    ▲              │                    │
 *   │  │ └───── TimeoutNow ──────────┼────┼─────────▶    │                    │
 *   │  └── a leader speaks, ─────────┘    └── timeout ───┘                    │
 *   │      a later term is seen,                                              │
 *   │      too few would vote                                                 │
 *   └── a later term is seen, or no majority answers (check-quorum) ──────────┘
 * </pre>
 */
final class Transitions {
  private final Replica replica;
  private ReplicaRole role;
  private long attempts;
  private String logged = "";
  private Optional<String> lastLeader = Optional.empty();

  Transitions(Replica replica) {
    this.replica = replica;
  }

  ReplicaRole role() {
    return role;
  }

  /** Takes a later term over and follows nobody in it (Raft §5.1). */
  void adopt(long term) {
    replica.log().persist(new HardState(term, Optional.empty()));
    follower(Optional.empty());
  }

  /**
   * Takes the first role. In a new group the planned leader stands at once, and the others leave it
   * the time for that. The same holds among many groups, which start a few at a time.
   */
  void firstFollower(Optional<String> plannedLeader) {
    Optional<Duration> turn =
        plannedLeader
            .filter(planned ->
                replica.term() == replica.split().firstTerm() || replica.timeouts().hasMany())
            .map(planned ->
                planned.equals(replica.self().nodeId())
                    ? Duration.ZERO
                    : replica
                        .timing()
                        .electionMax()
                        .plus(replica.candidacy().randomElectionTimeout()));
    become(new Follower(replica, Optional.empty(), turn));
  }

  /** Follows, in the term it has. */
  void follower(Optional<Voter> leader) {
    become(new Follower(replica, leader));
  }

  /** Turns the leader into a follower of the same term, and logs why. */
  void stepDown(String reason) {
    Routine.NEW_LEADER.log(
        replica.context(), "{}: leadership of term {} ends", reason, replica.term());
    follower(Optional.empty());
  }

  /**
   * Follows nobody, since the process of the leader has ended.
   *
   * @param turn when to stand
   */
  void followerWithoutLeader(Duration turn) {
    become(new Follower(replica, Optional.empty(), Optional.of(turn)));
  }

  /** Asks whether it would win; the term stays. */
  void preCandidate() {
    preCandidate(false);
  }

  /**
   * @param isFailover it stands in its turn, because the process of the leader has ended
   */
  void preCandidate(boolean isFailover) {
    replica.meters().preVotesStarted.add(1);
    become(new PreCandidate(replica, ++attempts, isFailover));
  }

  /**
   * Stands in the next term and votes for itself (Raft §5.2).
   *
   * @param transfer true if the leader asked for it
   */
  void candidate(boolean transfer) {
    replica.meters().electionsStarted.add(1);
    replica.termTracker().electionBegins(transfer);
    replica.log().persist(new HardState(replica.term() + 1, Optional.of(replica.self())));
    become(new Candidate(replica, ++attempts, transfer));
  }

  /** Leads the term in which it was elected. */
  void leader() {
    replica.meters().electionsWon.add(1);
    replica.candidacy().closeVotes();
    become(new Leader(replica));
  }

  /** Leaves the role and takes another, within the message that led to it. */
  private void become(ReplicaRole next) {
    ReplicaRole left = role;
    role = next;
    // What it still has to answer names the leader that is known now, not one that was lost.
    if (left != null) left.leave();
    replica.listing().end();
    replica.sweepTimer().resume();
    role.enter();
    announce();
  }

  /** Tells of a change of role, term or leader. */
  void announce() {
    ReplicaView view = view();
    writeDown(view);
    replica.termTracker().observe(view);
    replica.stats().leaderIs(view.leaderId());
    replica.observer().role(replica.self(), view);
    replica.notice(new RaftReplica.RoleChanged(replica.settings().group(), view));
  }

  ReplicaView view() {
    return new ReplicaView(
        role.shown(),
        replica.term(),
        role.leaderId(),
        replica.commitIndex(),
        replica.log().lastIndex());
  }

  /** Logs the change; a replica that asks for votes again and again says so once. */
  private void writeDown(ReplicaView view) {
    String now =
        String.format(
            Locale.ROOT,
            "%s in term %d, leader %s",
            view.role().label(),
            view.term(),
            view.leaderId().orElse("unknown"));
    if (now.equals(logged)) return;
    logged = now;
    boolean isNewLeader =
        view.leaderId().isPresent()
            && lastLeader.isPresent()
            && !lastLeader.equals(view.leaderId());
    if (view.leaderId().isPresent()) lastLeader = view.leaderId();
    (isNewLeader ? Routine.NEW_LEADER : Routine.STEP)
        .log(replica.context(), "{}: {}", replica.settings().group(), now);
  }
}
