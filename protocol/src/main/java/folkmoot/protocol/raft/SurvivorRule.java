package folkmoot.protocol.raft;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the copy from which a group goes on after it has lost a majority of its voters for good.
 * This is outside of Raft: entries that only the lost disks had are gone.
 */
public final class SurvivorRule {
  /** Terms and revisions leap by so much, past all that a lost disk may have seen. */
  public static final long LEAP = 1_000_000;

  private SurvivorRule() {}

  public sealed interface Decision {}

  /** The voters that are left can elect a leader. */
  public record HasMajority(LogStatus best) implements Decision {}

  /** This copy becomes the only voter, in this term. */
  public record TakeOver(LogStatus survivor, long term) implements Decision {}

  /** No copy with any entry is left, or the most complete one is damaged. */
  public record NothingLeft() implements Decision {}

  /** It is not safe to choose now. */
  public record Refuse(String reason) implements Decision {}

  /**
   * Tells whether a leader shows that a recovery has given up an entry which a copy knows to be
   * committed. That can happen only to a copy that the recovery has not inspected.
   */
  public static boolean hasLost(LogPosition committed, RaftMessage.AppendEntries message) {
    return message.term() - committed.term() > LEAP / 2
        && (excludes(committed, message.previousIndex(), message.previousTerm())
            || message.entries().stream()
                .anyMatch(entry -> excludes(committed, entry.index(), entry.term())));
  }

  /** The terms in one log never fall. */
  private static boolean excludes(LogPosition committed, long index, long term) {
    return (index <= committed.index() && term > committed.term())
        || (index >= committed.index() && term < committed.term());
  }

  /**
   * @param copies of all nodes that run, learners included
   * @param isGone whether the disk of a voter is lost
   */
  public static Decision decide(List<LogStatus> copies, Predicate<Voter> isGone) {
    if (copies.stream()
        .allMatch(
            copy -> copy.log().lastIndex() == 0 && !copy.configuration().isVoter(copy.replica())))
      return new NothingLeft();
    LogPosition committed = Collections.max(copies.stream().map(LogStatus::committed).toList());
    // Within a minority, the most up-to-date log may lack an entry that another copy has applied.
    Optional<LogStatus> best =
        copies.stream()
            .filter(LogStatus::isSound)
            .filter(copy -> copy.log().has(committed))
            .max(
                Comparator.comparing((LogStatus copy) -> copy.log().end())
                    .thenComparing(copy -> copy.configuration().isVoter(copy.replica()))
                    .thenComparing(LogStatus::replica));
    if (best.isEmpty()) return new NothingLeft();
    Configuration voters = best.get().configuration();
    boolean hasLeader = copies.stream().anyMatch(LogStatus::hearsLeader);
    List<Voter> mute =
        copies.stream()
            .filter(copy -> !hasLeader && !copy.votes())
            .map(LogStatus::replica)
            .toList();
    Predicate<Voter> mayVote = voter -> !isGone.test(voter) && !mute.contains(voter);
    // A learner does not stand, and the voters may lack its configuration.
    boolean hasCandidate =
        voters.isVoter(best.get().replica())
            || copies.stream().anyMatch(copy -> canWin(copy, copies, mayVote));
    if (voters.isQuorum(mayVote) && (hasLeader || hasCandidate)) return new HasMajority(best.get());
    Optional<String> objection = objection(copies, voters.voters(), isGone);
    if (objection.isPresent()) return new Refuse(objection.get());
    return new TakeOver(
        best.get(), copies.stream().mapToLong(LogStatus::term).max().orElseThrow() + LEAP);
  }

  /** Returns why a voter that was not inspected may still be going on. */
  public static Optional<String> objection(
      List<LogStatus> copies, Collection<Voter> voters, Predicate<Voter> isGone) {
    if (copies.stream().anyMatch(LogStatus::hearsLeader))
      return Optional.of(
          "it has a leader; if that node has just been lost, try again in a few seconds");
    return voters.stream()
        .filter(isGone.negate())
        .filter(voter -> copies.stream().noneMatch(copy -> copy.replica().equals(voter)))
        .findFirst()
        .map(voter -> "its copy on " + voter.nodeId() + " does not answer");
  }

  /** A voter refuses a candidate whose log is behind its own (Raft §5.4.1). */
  private static boolean canWin(
      LogStatus candidate, List<LogStatus> copies, Predicate<Voter> mayVote) {
    List<Voter> ahead =
        copies.stream()
            .filter(copy -> copy.log().end().compareTo(candidate.log().end()) > 0)
            .map(LogStatus::replica)
            .toList();
    return candidate.votes()
        && candidate.configuration().isVoter(candidate.replica())
        && candidate
            .configuration()
            .isQuorum(voter -> mayVote.test(voter) && !ahead.contains(voter));
  }
}
