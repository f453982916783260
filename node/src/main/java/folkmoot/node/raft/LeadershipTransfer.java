package folkmoot.node.raft;

import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * How a leader comes to lead no more of its own accord (thesis §3.10): others that answer and have
 * all of its log are asked to stand, one after the other.
 */
final class LeadershipTransfer {
  /** How often a leader that cannot serve asks others to lead. */
  private static final Duration OFFER = Duration.ofSeconds(2);

  /** A follower that lacks more entries would hold up writes for too long. */
  private static final int MAX_LAG = 1000;

  private final Replica replica;
  private final long term;
  private final FollowerTable followers;
  private final Predicate<Voter> answers;
  private final Consumer<String> stepDown;
  private Optional<TransferAttempt> transferAttempt = Optional.empty();
  private int askedToStand;
  private long nextOfferNanos;

  /**
   * Nothing is handed over yet.
   *
   * @param answers whether a voter has answered lately
   * @param stepDown ends the leadership at once, and says why
   */
  LeadershipTransfer(
      Replica replica,
      long term,
      FollowerTable followers,
      Predicate<Voter> answers,
      Consumer<String> stepDown) {
    this.replica = replica;
    this.term = term;
    this.followers = followers;
    this.answers = answers;
    this.stepDown = stepDown;
    this.nextOfferNanos = replica.clock().nanos();
  }

  boolean isUnderWay() {
    return transferAttempt.isPresent();
  }

  /** Whether what is under way ends the leadership even if nobody can be asked to stand. */
  boolean stepsDown() {
    return transferAttempt.filter(TransferAttempt::stepsDown).isPresent();
  }

  /** From now on no write is taken; what was, the others are to have first. */
  void begin(
      ActorRef<RaftReplica.LeadershipTransferred> replyTo,
      boolean stepsDown,
      Optional<Voter> successor) {
    end();
    long until = replica.clock().nanos() + replica.timing().electionMax().toNanos();
    transferAttempt = Optional.of(new TransferAttempt(replyTo, until, stepsDown, successor));
  }

  /** Others may have room, or a state; if nobody stands, this replica goes on. */
  boolean isOfferDue(long now) {
    if (replica.candidacy().isFitToLead() || isUnderWay() || now - nextOfferNanos < 0) return false;
    nextOfferNanos = now + OFFER.toNanos();
    return true;
  }

  /** The leadership is over, however that came. */
  void end() {
    transferAttempt.ifPresent(TransferAttempt::done);
    transferAttempt = Optional.empty();
  }

  /**
   * Asks a voter that answers and whose log is complete to stand, each time another; gives up when
   * its time is over.
   */
  void goOn() {
    if (transferAttempt.isEmpty()) return;
    SortedSet<Voter> voters = replica.configuration().voters();
    TransferAttempt asked = transferAttempt.get();
    if (asked.isOver(replica.clock().nanos()) || voters.stream().allMatch(replica.self()::equals)) {
      end();
      if (asked.stepsDown()) stepDown.accept("nobody could be asked to lead");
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
            .mayStand(followers.durable(voter), replica.log().lastIndex(), answers.test(voter));
  }

  /** Tells whether a voter could take over after a short wait. */
  boolean isClose(Voter voter) {
    return answers.test(voter)
        && followers.durable(voter) > Math.max(0, replica.commitIndex() - MAX_LAG);
  }
}
