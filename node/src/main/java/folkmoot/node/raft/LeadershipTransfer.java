package folkmoot.node.raft;

import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.FitnessRule;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.SlowDiskRule;
import folkmoot.protocol.raft.Voter;
import java.util.Comparator;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Decides when a leader hands its group over, and asks the followers to stand (thesis §3.10), one
 * after the other. {@link Successors} chooses them.
 *
 * <p>Each reason has a method that returns the attempt to make. The leader then {@linkplain #begin
 * begins} it, and appends the writes that it has already accepted.
 *
 * <table>
 * <caption>The reasons to hand over</caption>
 * <tr><th>reason</th><th>method</th><th>successor</th><th>if nobody stands</th></tr>
 * <tr><td>The node is about to stop</td><td>{@link #forRequest}</td><td>any voter</td>
 *     <td>it goes on leading</td></tr>
 * <tr><td>The leader is no voter any more</td><td>{@link #forRemoval}</td>
 *     <td>the voter with the longest log</td><td>it steps down</td></tr>
 * <tr><td>Another node should lead</td><td>{@link #forBalance}</td>
 *     <td>the voter at that node, if it is as fit</td><td>it goes on leading</td></tr>
 * <tr><td>A follower with a damaged log needs a later term</td><td>{@link #forRecovery}</td>
 *     <td>any voter that can serve</td><td>it goes on leading</td></tr>
 * <tr><td>The leader's disk hangs</td><td>{@link #forHealth}</td><td>any voter</td>
 *     <td>it steps down</td></tr>
 * <tr><td>Another voter has a better {@link Fitness}</td><td>{@link #forHealth}</td>
 *     <td>such a voter</td><td>it goes on leading, and tries again</td></tr>
 * </table>
 */
final class LeadershipTransfer {
  private final Replica replica;
  private final long term;
  private final FitnessRule ranking;
  private final FollowerTable followers;
  private final QuorumContact contact;
  private final Reconfiguration reconfiguration;
  private final Successors successors;
  private Optional<TransferAttempt> underWay = Optional.empty();

  /** The fitness for which it has made offers, how many, and when the next one is due. */
  private Fitness offeredAs = Fitness.WELL;

  private int offers;
  private long nextOfferNanos;

  LeadershipTransfer(
      Replica replica,
      FollowerTable followers,
      QuorumContact contact,
      Reconfiguration reconfiguration) {
    this.replica = replica;
    this.term = replica.term();
    this.ranking = replica.fitnessRules().ranking();
    this.followers = followers;
    this.contact = contact;
    this.reconfiguration = reconfiguration;
    this.successors = new Successors(replica, followers, contact);
  }

  // ---- the reasons

  /** A request replaces the attempt under way, but does not cancel a decision to step down. */
  TransferAttempt forRequest(ActorRef<RaftReplica.LeadershipTransferred> replyTo) {
    return new TransferAttempt(
        replyTo, deadlineNanos(), stepsDown(), Optional.empty(), ranking.worstRankForStop());
  }

  /** A removed leader asks only one voter, since several would split the vote (thesis §4.2.2). */
  TransferAttempt forRemoval() {
    return stepDownFor(
        successors.upTo(ranking.worstRankForStop()).stream()
            .max(Comparator.comparingLong(followers::durable)));
  }

  /** Returns an attempt if the voter at this node can take over after a short wait. */
  Optional<TransferAttempt> forBalance(String nodeId) {
    if (isUnderWay() || reconfiguration.isUnderWay()) return Optional.empty();
    // Elections have failed lately, and a transfer is one more.
    if (replica.timeouts().factor() > 1) return Optional.empty();
    int worstRank = ranking.worstRankForBalance(replica.candidacy().fitness());
    return successors.upTo(worstRank).stream()
        .filter(voter -> voter.nodeId().equals(nodeId) && successors.isClose(voter))
        .findFirst()
        .map(voter -> offerTo(Optional.of(voter), worstRank));
  }

  /** Returns an attempt if a majority answers without this follower, which cannot vote yet. */
  Optional<TransferAttempt> forRecovery(Voter follower) {
    if (isUnderWay() || !successors.canElectWithout(follower)) return Optional.empty();
    return Optional.of(offerTo(Optional.empty(), Fitness.SLOW.rank()));
  }

  /**
   * Returns an attempt if another replica would serve the group better. The leader asks at each
   * sweep.
   */
  Optional<TransferAttempt> forHealth(long now) {
    if (!stepsDown() && replica.health().diskHangs() && othersAreFaster(now)) {
      replica.node().countOffer();
      replica.context().getLog().warn("the disk is slow: leadership of term {} is given up", term);
      if (!isUnderWay()) return Optional.of(stepDownFor(Optional.empty()));
      underWay = underWay.map(TransferAttempt::steppingDown);
    }
    return isUnderWay() ? Optional.empty() : forFitness(now);
  }

  private Optional<TransferAttempt> forFitness(long now) {
    Fitness own = replica.candidacy().fitness();
    if (own != offeredAs) offers = 0;
    offeredAs = own;
    if ((offers > 0 && now - nextOfferNanos < 0) || !hasFitterVoter()) return Optional.empty();
    // A leader that still serves can wait, and hundreds of elections at once would not end.
    if (own != Fitness.UNABLE && !replica.candidacy().hasTurn()) return Optional.empty();
    nextOfferNanos = now + ranking.pauseAfter(own, ++offers).toNanos();
    replica.node().countOffer();
    if (offers == 1)
      replica
          .context()
          .getLog()
          .info("{}: the leader is {}, and offers the group", replica.settings().group(), why(own));
    return Optional.of(offerTo(Optional.empty(), ranking.worstRankForOffer(own)));
  }

  private String why(Fitness own) {
    if (own == Fitness.AVOIDING) return "set to avoid leading";
    if (own == Fitness.SLOW) return "slow";
    if (own == Fitness.WRONG_CLOCK) return "on a node with a wrong clock";
    return replica.stall().isStalled() ? "unable to apply its log" : "unable to serve";
  }

  /** Returns true if a voter is worth an offer. Only a leader that cannot serve waits for any. */
  boolean hasFitterVoter() {
    Fitness own = replica.candidacy().fitness();
    if (own == Fitness.WELL) return false;
    boolean votesLate = own == Fitness.SLOW || replica.facts().health().logHangsFor().isPresent();
    return ranking.mayOffer(votesLate, successors.canElectWithoutLeader())
        && successors.upTo(ranking.worstRankForOffer(own)).stream()
            .anyMatch(voter -> own == Fitness.UNABLE || successors.isClose(voter));
  }

  private boolean othersAreFaster(long now) {
    SlowDiskRule rule = replica.rules().slowDisk();
    DurableLog log = replica.log();
    long index = log.waitingIndex();
    long waited = log.waitedNanos(now);
    long began = now - waited;
    long majority =
        index > log.durableIndex() ? replica.stats().committedNanos(index, began) - began : 0;
    return rule.isSlow(rule.blamedNanos(waited, majority), replica.timing().diskPatience())
        && rule.givesUp(replica.countedConfiguration(), replica.self(), followers::durable, index);
  }

  private TransferAttempt offerTo(Optional<Voter> successor, int worstRank) {
    return new TransferAttempt(nobody(), deadlineNanos(), false, successor, worstRank);
  }

  private TransferAttempt stepDownFor(Optional<Voter> successor) {
    return offerTo(successor, ranking.worstRankForStop()).steppingDown();
  }

  private ActorRef<RaftReplica.LeadershipTransferred> nobody() {
    return replica.context().getSystem().ignoreRef();
  }

  private long deadlineNanos() {
    return replica.clock().nanos() + replica.timing().electionMax().toNanos();
  }

  // ---- the attempt

  /** Returns true during an attempt. The leader then accepts no writes. */
  boolean isUnderWay() {
    return underWay.isPresent();
  }

  private boolean stepsDown() {
    return underWay.filter(TransferAttempt::stepsDown).isPresent();
  }

  /** An attempt counts among the elections of the node, since it causes one. */
  void begin(TransferAttempt attempt) {
    end();
    underWay = Optional.of(attempt);
    replica.timeouts().countElection(1);
    successors.beginAttempt();
  }

  /** Ends the attempt under way, and answers whoever has requested it. */
  void end() {
    if (underWay.isEmpty()) return;
    replica.timeouts().countElection(-1);
    underWay.get().done();
    underWay = Optional.empty();
  }

  /** Asks a voter to stand, or gives up when the time of the attempt is over. */
  void goOn() {
    if (underWay.isEmpty()) return;
    TransferAttempt attempt = underWay.get();
    boolean isAlone = replica.configuration().voters().stream().allMatch(replica.self()::equals);
    if (attempt.isOver(replica.clock().nanos()) || isAlone) {
      end();
      if (attempt.stepsDown()) replica.transitions().stepDown("nobody could be asked to lead");
      return;
    }
    successors.next(attempt).ifPresent(voter -> askToStand(voter, attempt.worstRank()));
  }

  private void askToStand(Voter voter, int worstRank) {
    replica
        .peers()
        .send(
            voter,
            new RaftMessage.TimeoutNow(
                replica.settings().group(), term, replica.self(), Optional.of(worstRank)));
  }
}
