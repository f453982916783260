package folkmoot.protocol.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.merge.Breadth;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A letter is a node; in upper case it is that node on a new disk. */
class CopyRuleTest {
  @Test
  void allQuorumsOverlapThatMustInEveryMoveAmongFiveNodes() {
    for (SortedSet<Voter> from : subsets()) {
      for (SortedSet<Voter> to : subsets()) {
        Keyspace.Group before = new Keyspace.Group("g", from);
        Keyspace.Group moving = before.movingTo(to);
        var sources = subsets().stream().filter(rule(moving)::isFilledBy).toList();
        var filled = subsets().stream().filter(rule(moving)::isMoved).toList();
        assertOverlap(moving, majorities(before), majorities(moving));
        assertOverlap(moving, majorities(moving), majorities(moving.moved()));
        assertOverlap(moving, majorities(before), sources);
        assertOverlap(moving, filled, majorities(moving.moved()));
      }
    }
  }

  @Test
  void aMoveWaitsForLeavingNodesAndNewDisksButNotForABystander() {
    CopyRule rule = rule(move("abcd", "abce"));
    assertThat(rule.isFilledBy(disks("abc"))).isFalse();
    assertThat(rule.isFilledBy(disks("ad"))).isTrue();
    assertThat(rule.isMoved(disks("abc"))).isFalse();
    assertThat(rule.isMoved(disks("abe"))).isTrue();
  }

  @Test
  void aNewDiskDoesNotStandForTheOneItReplaces() {
    CopyRule rule = rule(move("abc", "abC"));
    assertThat(rule.isLeaving("c")).isFalse();
    assertThat(rule.isQuorum(new Copies(2, true), disks("bC"))).isFalse();
    assertThat(rule.isFilledBy(disks("bC"))).isFalse();
    assertThat(rule.isFilledBy(disks("ab"))).isTrue();
  }

  @Test
  void allSurvivorsStandForALostMajority() {
    CopyRule rule = rule(move("abcde", "ab").withLost(new TreeSet<>(List.of("c", "d", "e"))));
    assertThat(rule.sources()).containsExactly("a", "b");
    assertThat(rule.isFilledBy(disks("a"))).isFalse();
    assertThat(rule.isFilledBy(disks("ab"))).isTrue();
  }

  @Test
  void aNodeThatIsRemovedWhileItJoinsHandsOverItsUpdates() {
    CopyRule rule = rule(move("abc", "abcd").movingTo(disks("abc")));
    assertThat(rule.isLeaving("d")).isTrue();
    assertThat(rule.isFilledBy(disks("abc"))).isFalse();
  }

  private static void assertOverlap(
      Keyspace.Group group, List<SortedSet<Voter>> some, List<SortedSet<Voter>> others) {
    assertThat(others).isNotEmpty();
    assertThat(some)
        .as("%s", group)
        .isNotEmpty()
        .allMatch(one -> others.stream().noneMatch(other -> Collections.disjoint(one, other)));
  }

  private static List<SortedSet<Voter>> majorities(Keyspace.Group group) {
    Copies majority = rule(group).copies(new Breadth.Majority());
    return subsets().stream().filter(some -> rule(group).isQuorum(majority, some)).toList();
  }

  private static List<SortedSet<Voter>> subsets() {
    List<SortedSet<Voter>> all = new ArrayList<>();
    for (Voter disk : disks("abcde")) {
      for (SortedSet<Voter> smaller : List.copyOf(all)) {
        SortedSet<Voter> larger = new TreeSet<>(smaller);
        larger.add(disk);
        all.add(larger);
      }
      all.add(new TreeSet<>(List.of(disk)));
    }
    return all;
  }

  private static CopyRule rule(Keyspace.Group group) {
    return new CopyRule(group, DiskAssignments.NONE);
  }

  private static Keyspace.Group move(String from, String to) {
    return new Keyspace.Group("g", disks(from)).movingTo(disks(to));
  }

  private static SortedSet<Voter> disks(String letters) {
    SortedSet<Voter> disks = new TreeSet<>();
    for (String letter : letters.split(""))
      disks.add(new Voter(letter.toLowerCase(Locale.ROOT), letter));
    return disks;
  }
}
