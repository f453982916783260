package folkmoot.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.quorum.QuorumMessage.Have;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Each letter is a node. The copy of {@code l} leaves, and {@code j} joins. */
class HandoverRuleTest {
  private static final long EPOCH = 7;
  private static final SeenWrites WRITE =
      SeenWrites.NONE.with(List.of(new Dot(new Writer("l", 0), 1)));

  private Handover handover;

  private static SortedSet<String> nodes(String letters) {
    return new TreeSet<>(letters.chars().mapToObj(Character::toString).toList());
  }

  private void move(String from, String to, String lost) {
    SortedMap<String, Writer> members = new TreeMap<>();
    nodes(from + to).forEach(node -> members.put(node, new Writer(node, 0)));
    Transition move = new Transition(2, true, nodes(from), nodes(to), nodes(lost));
    handover = Handover.of(new Roster(EPOCH, members, Optional.of(move)));
  }

  private void report(String letters, SeenWrites seen, long epoch, boolean isComplete) {
    for (String node : nodes(letters))
      handover =
          handover.with(
              new Have(
                  new Report(new Writer(node, 0), 0, 0, seen, epoch),
                  handover.roster(),
                  isComplete,
                  0));
  }

  private void report(String letters, SeenWrites seen) {
    report(letters, seen, EPOCH, true);
  }

  private boolean isDone() {
    return HandoverRule.toMajority().isDone(handover, node -> "here");
  }

  @Test
  void theJoiningCopyMustBeInTheMajority() {
    move("abl", "abj", "");
    report("abl", WRITE);
    report("j", SeenWrites.NONE);
    assertThat(isDone()).isFalse();
    assertThat(handover.lag()).isEqualTo(1);
    report("j", WRITE);
    assertThat(isDone()).isTrue();
    assertThat(handover.lag()).isZero();
  }

  @Test
  void aReportOfAnEarlierEpochProvesNothing() {
    move("abl", "abj", "");
    report("abj", WRITE);
    report("l", WRITE, EPOCH - 1, true);
    assertThat(isDone()).isFalse();
  }

  @Test
  void laterWritesDoNotHoldUpTheMove() {
    move("abl", "abj", "");
    report("ablj", SeenWrites.NONE);
    report("l", WRITE);
    assertThat(isDone()).isTrue();
  }

  @Test
  void aMemberOnANewDiskCountsWithWhatItHasOnceItIsFilled() {
    move("abl", "abj", "");
    report("lj", SeenWrites.NONE);
    report("a", SeenWrites.NONE, EPOCH, false);
    assertThat(isDone()).isFalse();
    report("a", WRITE);
    assertThat(isDone()).isFalse();
    report("j", WRITE);
    assertThat(isDone()).isTrue();
  }

  @Test
  void theOnlyCopyDoesNotMoveToALostNode() {
    move("l", "j", "j");
    report("lj", WRITE);
    assertThat(isDone()).isFalse();
  }

  @Test
  void theDatacenterThatLosesACopyNeedsItsOwnMajority() {
    UnaryOperator<String> datacenters = node -> "dl".contains(node) ? "east" : "west";
    move("abcdl", "abcd", "");
    report("abcl", WRITE);
    assertThat(isDone()).isTrue();
    assertThat(HandoverRule.toMajority().isDone(handover, datacenters)).isFalse();
    report("d", WRITE);
    assertThat(HandoverRule.toMajority().isDone(handover, datacenters)).isTrue();
  }

  private boolean isFilled(String node, String compared) {
    return FillRule.fromSettledMembers().isComplete(handover.roster(), node, nodes(compared));
  }

  @Test
  void aNewcomerIsFilledByAMajorityWithTheLeavingMember() {
    move("abl", "abj", "");
    assertThat(isFilled("j", "l")).isFalse();
    assertThat(isFilled("j", "ab")).isFalse();
    assertThat(isFilled("j", "al")).isTrue();
  }

  @Test
  void aNewDiskIsFilledByAllOldMembersThatAreNotLost() {
    move("abcdl", "abcdj", "");
    assertThat(isFilled("a", "bcl")).isFalse();
    move("abcdl", "abcdj", "d");
    assertThat(isFilled("a", "bcl")).isTrue();
  }
}
