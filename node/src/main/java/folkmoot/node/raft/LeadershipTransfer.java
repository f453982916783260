package folkmoot.node.raft;

import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Decides when a leader hands its group over, and asks the followers to stand (thesis §3.10). It
 * asks those that answer and have the whole log, one after the other.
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
 * <tr><td>Another node should lead</td><td>{@link #forBalance}</td><td>the voter at that node</td>
 *     <td>it goes on leading</td></tr>
 * <tr><td>A follower with a damaged log needs a later term</td><td>{@link #forRecovery}</td>
 *     <td>any voter</td><td>it goes on leading</td></tr>
 * <tr><td>The leader's disk hangs</td><td>{@link #forHealth}</td><td>any voter</td>
 *     <td>it steps down</td></tr>
 * <tr><td>The leader cannot serve clients</td><td>{@link #forHealth}</td><td>any voter</td>
 *     <td>it goes on leading, and tries again</td></tr>
 * </table>
 */
final class LeadershipTransfer {
  /** How often a leader that cannot serve asks others to lead. */
  private static final Duration OFFER = Duration.ofSeconds(2);

  /** A follower that lacks more entries would hold up writes for too long. */
  private static final int MAX_LAG = 1000;

  private final Replica replica;
  private final long term;
  private final FollowerTable followers;
  private final QuorumContact contact;
  private final Reconfiguration reconfiguration;
  private Optional<TransferAttempt> underWay = Optional.empty();
  private int askedToStand;
  private long nextOfferNanos;

  LeadershipTransfer(
      Replica replica,
      FollowerTable followers,
      QuorumContact contact,
      Reconfiguration reconfiguration) {
    this.replica = replica;
    this.term = replica.term();
    this.followers = followers;
    this.contact = contact;
    this.reconfiguration = reconfiguration;
    this.nextOfferNanos = replica.clock().nanos();
  }

  // ---- the reasons

  /** A request replaces the attempt under way, but does not cancel a decision to step down. */
  TransferAttempt forRequest(ActorRef<RaftReplica.LeadershipTransferred> replyTo) {
    boolean stepsDown = underWay.filter(TransferAttempt::stepsDown).isPresent();
    return new TransferAttempt(replyTo, deadlineNanos(), stepsDown, Optional.empty());
  }

  /** A removed leader asks only one voter, since several would split the vote (thesis §4.2.2). */
  TransferAttempt forRemoval() {
    return stepDownFor(
        replica.configuration().voters().stream()
            .filter(contact::answers)
            .max(Comparator.comparingLong(followers::durable)));
  }

  /** Returns an attempt if the voter at this node can take over after a short wait. */
  Optional<TransferAttempt> forBalance(String nodeId) {
    if (isUnderWay() || reconfiguration.isUnderWay()) return Optional.empty();
    // Elections have failed lately, and a transfer is one more. But a far node may be their cause.
    boolean avoidsLeading = replica.facts().avoidingLeadership().contains(replica.self().nodeId());
    if (replica.timeouts().factor() > 1 && !avoidsLeading) return Optional.empty();
    return replica.countedConfiguration().voters().stream()
        .filter(voter -> voter.nodeId().equals(nodeId) && isClose(voter))
        .findFirst()
        .map(voter -> offerTo(Optional.of(voter)));
  }

  private boolean isClose(Voter voter) {
    return contact.answers(voter)
        && followers.durable(voter) > Math.max(0, replica.commitIndex() - MAX_LAG);
  }

  /** Returns an attempt if a majority answers without this follower, which cannot vote yet. */
  Optional<TransferAttempt> forRecovery(Voter follower) {
    if (isUnderWay()) return Optional.empty();
    boolean othersCanElect =
        replica
            .countedConfiguration()
            .isQuorum(voter -> !voter.equals(follower) && contact.answers(voter));
    return othersCanElect ? Optional.of(offerTo(Optional.empty())) : Optional.empty();
  }

  /**
   * Returns an attempt if another replica may serve the group better: it may have a faster disk,
   * room, or a state. The leader asks at each sweep.
   */
  Optional<TransferAttempt> forHealth(long now) {
    if (isUnderWay()) return Optional.empty();
    if (replica.health().diskHangs() && othersAreFaster()) {
      replica.context().getLog().warn("the disk is slow: leadership of term {} is given up", term);
      return Optional.of(stepDownFor(Optional.empty()));
    }
    if (replica.candidacy().isFitToLead() || now - nextOfferNanos < 0) return Optional.empty();
    nextOfferNanos = now + OFFER.toNanos();
    return Optional.of(offerTo(Optional.empty()));
  }

  private boolean othersAreFaster() {
    return replica
        .rules()
        .slowDisk()
        .givesUp(
            replica.countedConfiguration(),
            replica.self(),
            followers::durable,
            replica.log().waitingIndex());
  }

  private TransferAttempt offerTo(Optional<Voter> successor) {
    return new TransferAttempt(nobody(), deadlineNanos(), false, successor);
  }

  private TransferAttempt stepDownFor(Optional<Voter> successor) {
    return new TransferAttempt(nobody(), deadlineNanos(), true, successor);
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

  void begin(TransferAttempt attempt) {
    end();
    underWay = Optional.of(attempt);
  }

  /** Ends the attempt under way, and answers whoever has requested it. */
  void end() {
    underWay.ifPresent(TransferAttempt::done);
    underWay = Optional.empty();
  }

  /**
   * Asks a voter that answers and whose log is complete to stand, each time another; gives up when
   * its time is over.
   */
  void goOn() {
    if (underWay.isEmpty()) return;
    SortedSet<Voter> voters = replica.configuration().voters();
    TransferAttempt asked = underWay.get();
    if (asked.isOver(replica.clock().nanos()) || voters.stream().allMatch(replica.self()::equals)) {
      end();
      if (asked.stepsDown()) replica.transitions().stepDown("nobody could be asked to lead");
      return;
    }
    List<Voter> may =
        voters.stream()
            .filter(this::mayStand)
            .filter(voter -> asked.successor().orElse(voter).equals(voter))
            .toList();
    if (may.isEmpty()) return;
    Voter next = may.get(askedToStand++ % may.size());
    RaftMessage timeoutNow =
        new RaftMessage.TimeoutNow(replica.settings().group(), term, replica.self());
    replica.peers().send(next, timeoutNow);
  }

  private boolean mayStand(Voter voter) {
    return !voter.equals(replica.self())
        && replica
            .rules()
            .handOver()
            .mayStand(followers.durable(voter), replica.log().lastIndex(), contact.answers(voter));
  }
}
