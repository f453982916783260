package folkmoot.node.raft;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses whom a leader asks to stand: the fittest voter that has the whole log, and the next one
 * if that one does not stand in its turn. Two that were asked at once would split the vote, and the
 * disk of the leader may be too slow to break the tie.
 */
final class Successors {
  /** An attempt has time for so many voters. */
  private static final int TURNS = 4;

  /** A follower that lacks more entries would hold up writes for too long. */
  private static final int MAX_LAG = 1000;

  private final Replica replica;
  private final FollowerTable followers;
  private final QuorumContact contact;
  private final Set<Voter> tried = new HashSet<>();
  private Optional<Voter> asked = Optional.empty();
  private long turnNanos;

  Successors(Replica replica, FollowerTable followers, QuorumContact contact) {
    this.replica = replica;
    this.followers = followers;
    this.contact = contact;
  }

  /**
   * Returns the other voters that answer and are no worse than a rank, the fittest first. The order
   * of equal ones differs from group to group, so that they share the groups of a node.
   */
  List<Voter> upTo(int worstRank) {
    List<Voter> voters = new ArrayList<>(replica.configuration().voters());
    voters.remove(replica.self());
    Collections.rotate(voters, replica.settings().group().hashCode());
    return voters.stream()
        .filter(voter -> rankOf(voter) <= worstRank && contact.answers(voter))
        .sorted(Comparator.comparingInt(this::rankOf))
        .toList();
  }

  private int rankOf(Voter voter) {
    return replica.facts().fitnessOf(voter.nodeId()).rank();
  }

  /** Returns true if this voter can have the whole log after a short wait. */
  boolean isClose(Voter voter) {
    return followers.durable(voter) > Math.max(0, replica.commitIndex() - MAX_LAG);
  }

  /** Returns true if the voters that answer are a majority without this one. */
  boolean canElectWithout(Voter absent) {
    return replica
        .countedConfiguration()
        .isQuorum(voter -> !voter.equals(absent) && contact.answers(voter));
  }

  /**
   * Returns true if the others could elect one of them. If the log of this node hangs, so may that
   * of a node with late calls. That node gets one more {@code slow-disk-timeout} to say so.
   */
  boolean canElectWithoutLeader() {
    Optional<Duration> hung = replica.facts().health().logHangsFor();
    boolean isRecent =
        hung.filter(time -> time.compareTo(replica.settings().timing().diskPatience()) < 0)
            .isPresent();
    Predicate<DiskUse> mayHang =
        disk -> hung.isPresent() && (isRecent ? disk.wasLate() : disk.hangs());
    return replica
        .countedConfiguration()
        .isQuorum(voter ->
            !voter.equals(replica.self())
                && contact.answers(voter)
                && !mayHang.test(replica.facts().diskOf(voter.nodeId())));
  }

  void beginAttempt() {
    asked = Optional.empty();
    turnNanos = replica.clock().nanos();
  }

  /** Returns the voter to ask now. In the first turn, it waits for one of the best rank. */
  Optional<Voter> next(TransferAttempt attempt) {
    long now = replica.clock().nanos();
    boolean isInTurn = now - turnNanos < replica.timing().electionMax().toNanos() / TURNS;
    if (isInTurn && asked.isPresent()) return asked.filter(this::mayStand);
    List<Voter> candidates =
        attempt.successor().map(List::of).orElseGet(() -> upTo(attempt.worstRank()));
    List<Voter> ready =
        candidates.stream()
            .filter(this::mayStand)
            .filter(voter -> !isInTurn || rankOf(voter) <= rankOf(candidates.get(0)))
            .toList();
    if (ready.isEmpty()) return Optional.empty();
    if (tried.containsAll(ready)) tried.clear();
    asked = ready.stream().filter(voter -> !tried.contains(voter)).findFirst();
    asked.ifPresent(tried::add);
    turnNanos = now;
    return asked;
  }

  private boolean mayStand(Voter voter) {
    return !voter.equals(replica.self())
        && replica
            .rules()
            .handOver()
            .mayStand(followers.durable(voter), replica.log().lastIndex(), contact.answers(voter));
  }
}
