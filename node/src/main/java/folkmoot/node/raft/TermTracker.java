package folkmoot.node.raft;

import folkmoot.node.time.Clock;
import java.util.OptionalLong;

/** Notes how the present term of a replica goes, and tells the {@link Timeouts} when it ends. */
final class TermTracker {

  private final Timeouts timeouts;
  private final Clock clock;
  private long term;

  /** Empty if the end of this term says nothing about the timeouts. */
  private OptionalLong beganNanos = OptionalLong.empty();

  private OptionalLong ledNanos = OptionalLong.empty();
  private boolean hasGivenWay;
  private boolean seesElection;

  /**
   * @param term the term on the disk, of which nothing else is known
   */
  TermTracker(Timeouts timeouts, Clock clock, long term) {
    this.timeouts = timeouts;
    this.clock = clock;
    this.term = term;
  }

  /** The role, the term or the leader has changed. */
  void observe(ReplicaView view) {
    if (view.term() != term) {
      term = view.term();
      // A term that it only hears of may have failed long ago.
      beganNanos = seesElection ? OptionalLong.of(clock.nanos()) : OptionalLong.empty();
      seesElection = false;
      ledNanos = OptionalLong.empty();
      hasGivenWay = false;
    }
    if (ledNanos.isEmpty() && view.leaderId().isPresent())
      ledNanos = OptionalLong.of(clock.nanos());
  }

  /** The process of the leader has ended, so no timeout was too short. */
  void leaderEnded() {
    beganNanos = OptionalLong.empty();
  }

  /**
   * Returns true if the replica should leave the next election to a node to which it has granted a
   * pre-vote. On slow nodes all would stand before the first has asked for votes. It does so once
   * in a term, because that node may not hear the answers.
   */
  boolean givesWay() {
    if (hasGivenWay || timeouts.factor() == 1) return false;
    hasGivenWay = true;
    return true;
  }

  /**
   * The election of a later term begins.
   *
   * @param isTransfer the leader has asked for it, so its term has not failed
   */
  void electionBegins(boolean isTransfer) {
    if (!isTransfer) beganNanos.ifPresent(began -> timeouts.termEnds(began, ledNanos));
    seesElection = true;
  }
}
