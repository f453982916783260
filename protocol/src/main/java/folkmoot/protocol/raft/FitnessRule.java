package folkmoot.protocol.raft;

import java.time.Duration;

/**
 * Moves the leadership of a group to the voter with the best {@link Fitness}. Raft lets any voter
 * with a complete log lead; thesis §3.10 names the transfer to a more suitable one. The rule
 * changes who stands first, and never who may win.
 *
 * <p>A leader offers its group only to a better voter, so offers cannot go round in a circle. It
 * knows the others from what their nodes have announced, which may be out of date. So its request
 * names the worst rank that it accepts, and the voter compares that with its present one.
 */
public interface FitnessRule {
  /** The rule as it is described here. */
  FitnessRule STANDARD = new FitnessRule() {};

  /**
   * Returns how much longer than a well replica this one waits before it stands. With the default
   * timeouts, each rank begins to stand when the one before it has ended.
   */
  default Duration electionDelay(Fitness own, Duration electionMax) {
    return Duration.ofNanos(electionMax.toNanos() / 2 * own.rank());
  }

  /** Returns the worst rank to which a leader offers its group because of its own fitness. */
  default int worstRankForOffer(Fitness leader) {
    return leader.rank() - 1;
  }

  /** Returns the worst rank to which a leader gives its group so that all nodes lead alike. */
  default int worstRankForBalance(Fitness leader) {
    return Math.min(leader.rank(), Fitness.SLOW.rank());
  }

  /** Returns the worst rank that takes over from a leader which stops or steps down anyway. */
  default int worstRankForStop() {
    return Fitness.UNABLE.rank();
  }

  /**
   * Returns the worst rank that obeys a leader which names none, as one of release 1.1.0 does just
   * after a start. It may only be balancing, and would give the group to a slow node again and
   * again.
   */
  default int worstRankUnlessNamed(Fitness leader) {
    return leader == Fitness.UNABLE ? Fitness.SLOW.rank() : Fitness.AVOIDING.rank();
  }

  /** Tells whether a voter stands when its leader asks it to. */
  default boolean takesOver(Fitness own, int worstRank) {
    return own.rank() <= worstRank;
  }

  /**
   * Tells whether a leader may make an offer at all. If every majority needs a sick disk, its
   * successor would write no sooner. The late vote could also make the election fail, and then
   * nobody would even serve reads.
   *
   * @param votesLate the leader is slow, or its log hangs
   * @param othersAreMajority the voters that answer are a majority without the leader
   */
  default boolean mayOffer(boolean votesLate, boolean othersAreMajority) {
    return !votesLate || othersAreMajority;
  }

  /**
   * Returns the time until the next offer. Each offer holds writes back, so a leader that can serve
   * makes ever fewer of them: after 2 s at first, and after 32 s in the end.
   *
   * @param offers how many it has made in vain, the last one included
   */
  default Duration pauseAfter(Fitness leader, int offers) {
    return Duration.ofSeconds(leader == Fitness.UNABLE ? 2 : 1L << Math.min(offers, 5));
  }

  /** Tells whether the others can elect a leader while this one does not run. */
  default boolean mayBeReplaced(Configuration configuration, Voter leader) {
    return !configuration.voters().stream().allMatch(leader::equals);
  }
}
