package folkmoot.protocol.raft;

import folkmoot.protocol.Invariants;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Who decides: one set of voters, or two while the membership changes (joint consensus, Raft §6),
 * and then a majority of each is needed for everything.
 *
 * @param majorities the sets of voters, one or two, none of them empty
 */
public record Configuration(List<SortedSet<Voter>> majorities) {
  public Configuration {
    majorities =
        majorities.stream()
            .<SortedSet<Voter>>map(set -> Collections.unmodifiableSortedSet(new TreeSet<>(set)))
            .toList();
    Invariants.check(
        majorities.size() == 1 || majorities.size() == 2,
        "a configuration is one set of voters or two, not %s",
        majorities.size());
    Invariants.check(
        majorities.stream().noneMatch(SortedSet::isEmpty), "there are voters in %s", majorities);
  }

  public static Configuration of(SortedSet<Voter> voters) {
    return new Configuration(List.of(voters));
  }

  /** Everyone who votes, in either set. */
  public SortedSet<Voter> voters() {
    SortedSet<Voter> all = new TreeSet<>();
    majorities.forEach(all::addAll);
    return all;
  }

  /** Returns the voters after the present change. */
  public SortedSet<Voter> staying() {
    return majorities.getLast();
  }

  public boolean isJoint() {
    return majorities.size() == 2;
  }

  /**
   * Returns the number of voters by which write concerns are counted; in joint mode the smaller.
   */
  public int size() {
    return Math.min(majorities.get(0).size(), staying().size());
  }

  public boolean isVoter(Voter voter) {
    return majorities.get(0).contains(voter) || isJoint() && staying().contains(voter);
  }

  /** True if those who agree are a majority, in joint mode of both sets. */
  public boolean isQuorum(Predicate<Voter> agrees) {
    for (SortedSet<Voter> set : majorities) {
      int agreeing = 0;
      for (Voter voter : set) if (agrees.test(voter)) agreeing++;
      if (agreeing < majority(set.size())) return false;
    }
    return true;
  }

  /**
   * The highest number that a majority has reached: the order statistic over the voters, in joint
   * mode the smaller of both (Raft §5.3, §6).
   */
  public long reachedByQuorum(ToLongFunction<Voter> reached) {
    long quorum = Long.MAX_VALUE;
    for (SortedSet<Voter> set : majorities) {
      long[] sorted = new long[set.size()];
      int next = 0;
      for (Voter voter : set) sorted[next++] = reached.applyAsLong(voter);
      Arrays.sort(sorted);
      quorum = Math.min(quorum, sorted[sorted.length - majority(sorted.length)]);
    }
    return quorum;
  }

  /** How many of {@code size} are a majority. */
  public static int majority(int size) {
    return size / 2 + 1;
  }
}
