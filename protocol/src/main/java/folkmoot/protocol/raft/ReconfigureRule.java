package folkmoot.protocol.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Moves the configuration of a group towards the members that the catalog wants, by joint consensus
 * in small steps (Raft §6, thesis §4.3). It has no state: any leader takes the next step from the
 * log and the catalog.
 */
public interface ReconfigureRule {
  /**
   * What a leader knows.
   *
   * @param latest the last configuration in its log
   * @param revision of the group in the catalog of its node
   * @param isReady whether a learner has {@linkplain #isCaughtUp caught up} or {@linkplain
   *     #keepsPace keeps pace}
   * @param answers whether a replica has answered lately
   * @param isWhole whether a replica has shown that its log is not damaged, so it has a vote
   */
  record Facts(
      Voter leader,
      ConfigurationEntry latest,
      long revision,
      SortedSet<Voter> wanted,
      Predicate<Voter> isReady,
      Predicate<Voter> answers,
      Predicate<Voter> isWhole) {}

  /**
   * Tells whether a leader may append a configuration. Until an entry of its own term is committed,
   * another log may have one that it does not know (Ongaro, raft-dev, July 2015).
   */
  default boolean mayChange(boolean isLatestCommitted, boolean isOwnTermCommitted) {
    return isLatestCommitted && isOwnTermCommitted;
  }

  /** Tells whether a leader obeys its catalog. An old catalog would take a change back. */
  default boolean obeys(long catalogRevision, long logRevision) {
    return catalogRevision >= logRevision;
  }

  /**
   * Tells whether a learner can vote without holding up commits (thesis §4.2.1).
   *
   * @param recentCommit the commit index of a short time ago
   */
  default boolean isCaughtUp(long durable, long recentCommit, boolean answers) {
    return answers && durable >= recentCommit;
  }

  /** Returns how far behind the commits a learner may stay, and still count as keeping pace. */
  default Duration steadyLag() {
    return Duration.ofSeconds(5);
  }

  /**
   * Tells whether a learner becomes a voter although it has not caught up. Under load, one with a
   * slow disk never does. One that has stopped leaves the {@link #steadyLag} sooner than this.
   *
   * @param steadyFor for so long it has answered, and has been within that lag
   */
  default boolean keepsPace(Duration steadyFor) {
    return steadyFor.compareTo(steadyLag().multipliedBy(2)) >= 0;
  }

  /**
   * Tells whether a copy keeps as much of its log as the journal allows. Only the leader knows of
   * the snapshot that a new copy fetches, but that is in vain unless the next leader's log
   * continues it, too.
   */
  default boolean keepsLog(SortedSet<Voter> wanted, Configuration present) {
    return !wanted.stream().allMatch(present::isVoter);
  }

  /**
   * Returns how many voters one step may change. From three voters on, those that stay are a
   * majority of the old and of the new set, so the group survives the loss of all new copies.
   *
   * @param smaller the present or the wanted number of voters, whichever is less
   */
  default int stepSize(boolean isExchange, int smaller) {
    return isExchange || smaller < 3 ? 1 : 2;
  }

  /**
   * Tells whether all voters that leave do so in one step, once none is left to add. On the way
   * from three voters to one, two would need a node that neither end needs.
   */
  default boolean shrinksAtOnce(int wanted) {
    return wanted < 3;
  }

  /** Returns the configuration to append, for a leader that {@linkplain #mayChange may}. */
  default Optional<ConfigurationEntry> next(Facts facts) {
    ConfigurationEntry latest = facts.latest();
    Configuration present = latest.configuration();
    if (present.isJoint())
      return Optional.of(
          new ConfigurationEntry(latest.revision(), Configuration.of(present.majorities().get(1))));
    if (!obeys(facts.revision(), latest.revision())) return Optional.empty();
    SortedSet<Voter> voters = present.voters();
    if (voters.equals(facts.wanted())) {
      // A move was undone. Its revision must be in the log, or a later leader could still begin it.
      boolean isRecorded = latest.revision() >= facts.revision();
      return isRecorded
          ? Optional.empty()
          : Optional.of(new ConfigurationEntry(facts.revision(), present));
    }
    SortedSet<Voter> next = step(voters, facts);
    if (!Configuration.of(next).isQuorum(facts.answers())) return Optional.empty();
    // A damaged replica gets its vote back only from a leader. So this one stays until then.
    if (!next.contains(facts.leader()) && !canElect(next, facts)) {
      next.add(facts.leader());
      if (!canElect(next, facts)) return Optional.empty();
    }
    return next.equals(voters)
        ? Optional.empty()
        : Optional.of(
            new ConfigurationEntry(facts.revision(), new Configuration(List.of(voters, next))));
  }

  /** Tells whether these voters could elect one of them now. */
  default boolean canElect(SortedSet<Voter> voters, Facts facts) {
    return Configuration.of(voters).isQuorum(facts.answers().and(facts.isWhole()));
  }

  private SortedSet<Voter> step(SortedSet<Voter> voters, Facts facts) {
    List<Voter> joining = facts.wanted().stream().filter(each -> !voters.contains(each)).toList();
    if (joining.isEmpty() && shrinksAtOnce(facts.wanted().size()))
      return new TreeSet<>(facts.wanted());
    List<Voter> leaving = new ArrayList<>(voters);
    leaving.removeAll(facts.wanted());
    int size =
        stepSize(
            !joining.isEmpty() && !leaving.isEmpty(),
            Math.min(voters.size(), facts.wanted().size()));
    List<Voter> added = joining.stream().filter(facts.isReady()).limit(size).toList();
    // Four voters need three, which is more than three or five need of the same nodes.
    if (leaving.isEmpty() && added.size() < Math.min(size, joining.size())) return voters;
    // The former copy of a node goes first, or that node would count twice for a majority. Voters
    // that do not answer follow, and the leader goes last.
    List<String> replacing = added.stream().map(Voter::nodeId).toList();
    leaving.sort(
        Comparator.comparing((Voter each) -> !replacing.contains(each.nodeId()))
            .thenComparing(facts.answers()::test)
            .thenComparing(facts.leader()::equals));
    SortedSet<Voter> next = new TreeSet<>(voters);
    next.addAll(added);
    leaving.stream().limit(joining.isEmpty() ? size : added.size()).forEach(next::remove);
    return next;
  }
}
