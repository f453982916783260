package folkmoot.node.raft;

import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.RaftMessage;
import java.util.Optional;

/** Asks whether a majority would vote for it, in a term that it does not take yet (thesis §9.6). */
final class PreCandidate extends AbstractCandidate {
  /** This is the first attempt after the process of the leader has ended. */
  private final boolean isFailover;

  PreCandidate(Replica replica, long attempt, boolean isFailover) {
    super(replica, attempt);
    this.isFailover = isFailover;
  }

  @Override
  long electionTerm() {
    return replica.term() + 1;
  }

  @Override
  boolean preVote() {
    return true;
  }

  @Override
  RaftMessage question() {
    LogPosition end = replica.log().terms().end();
    return new RaftMessage.RequestPreVote(
        replica.settings().group(), electionTerm(), replica.self(), end.term(), end.index());
  }

  /** It was asked for some time ago: by now the disk may be slow. Its clock is compared first. */
  @Override
  void won() {
    if (mayStand() && replica.clock().mayDate()) replica.transitions().candidate(false);
    else replica.transitions().follower(Optional.empty());
  }

  /**
   * It is still in the term in which it has stood, so a late vote counts. Otherwise a majority that
   * needs a very slow disk would never elect anybody.
   */
  @Override
  void onVoteReply(RaftMessage.VoteReply reply) {
    if (replica.candidacy().countVote(reply) && mayStand()) replica.transitions().leader();
  }

  /** A refusal bears the refusing replica's own term, which is the one before that stood in. */
  @Override
  void onPreVoteReply(RaftMessage.PreVoteReply reply) {
    // The voter may learn a moment later that the leader is gone, so it is asked again.
    if (isFailover && !reply.granted()) return;
    long asked = reply.granted() ? reply.term() : reply.term() + 1;
    count(reply.from(), asked, reply.granted());
  }

  /**
   * Two that stand at once would split the votes: the shorter log, else the higher id, gives way.
   */
  @Override
  void onPreVoteAnswered(RaftMessage.RequestPreVote request, boolean granted) {
    boolean isSecond =
        replica.votes().compareLogWith(request) < 0 || request.from().compareTo(replica.self()) < 0;
    if (granted && isSecond && (isFailover || replica.termTracker().givesWay()))
      replica.transitions().follower(Optional.empty());
  }
}
