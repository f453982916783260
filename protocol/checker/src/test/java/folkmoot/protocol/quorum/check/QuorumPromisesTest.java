package folkmoot.protocol.quorum.check;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.checker.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Small histories that keep a promise of quorum keyspaces or break it. */
class QuorumPromisesTest {
  private final HistoryRecorder recorder = new HistoryRecorder();
  private long now = 10;

  private void add(
      String client, Action action, Outcome outcome, String level, long version, String key) {
    Served served = new Served(Optional.of(level), version, Optional.of("node-1"));
    recorder.invoke(client, Target.of(key), action, now, served).end(now + 1, outcome, served);
    now += 10;
  }

  private void write(String client, String level, String value, long version) {
    add(client, new Action.Write(value), Outcome.DONE, level, version, "k");
  }

  private void read(String client, String level, String shown, long version) {
    Outcome outcome = shown.isEmpty() ? Outcome.ABSENT : Outcome.saw(shown);
    add(client, Action.READ, outcome, level, version, "k");
  }

  private Verdict judged(Checker checker) {
    return checker.check(recorder.history(), Budget.unlimited());
  }

  @Test
  void aMajorityReadShowsWhatAMajorityHas() {
    write("a", "quorum", "1", 1);
    read("b", "quorum", "[1]", 1);
    read("b", "one", "", 0);
    assertThat(judged(new MajorityReads())).isEqualTo(new Verdict.Pass("majority_reads", 1));
    read("b", "quorum", "", 0);
    assertThat(judged(new MajorityReads())).matches(Verdict::isViolation);
  }

  @Test
  void oneCopyIsNotEnoughToBeSeen() {
    write("a", "one", "1", 1);
    read("b", "quorum", "", 0);
    assertThat(judged(new MajorityReads())).matches(Verdict::isPass);
  }

  /** Once a majority read has shown a value, later ones show it, too. */
  @Test
  void majorityReadsDoNotGoBack() {
    write("a", "one", "1", 1);
    read("b", "quorum", "[1]", 1);
    read("c", "quorum", "", 0);
    assertThat(judged(new MajorityReads())).matches(Verdict::isViolation);
  }

  @Test
  void aWriteReplacesOnlyWhatItsClientHasRead() {
    write("a", "quorum", "1", 1);
    read("b", "quorum", "[1]", 1);
    write("b", "quorum", "2", 2);
    write("b", "quorum", "3", 3);
    long quiet = now;
    read("c", "quorum", "[2,3]", 0);
    assertThat(judged(new MajorityReads())).matches(Verdict::isPass);
    assertThat(judged(new NothingLost(quiet))).matches(Verdict::isPass);
    read("c", "quorum", "[3]", 3);
    assertThat(judged(new NothingLost(quiet)))
        .isInstanceOfSatisfying(
            Verdict.Violation.class,
            lost ->
                assertThat(lost.explanation())
                    .endsWith("does not show the write #2, which nobody has replaced"));
  }

  @Test
  void whatWasReplacedDoesNotComeBack() {
    write("a", "quorum", "1", 1);
    read("a", "quorum", "[1]", 1);
    write("a", "quorum", "2", 2);
    long quiet = now;
    read("b", "one", "[1,2]", 0);
    assertThat(judged(new NothingLost(quiet)))
        .isInstanceOfSatisfying(
            Verdict.Violation.class,
            back ->
                assertThat(back.explanation())
                    .endsWith("shows the value of #0, which was replaced"));
  }

  /** A keyspace that keeps the latest value shows no lists. */
  @Test
  void theLatestValueIsKept() {
    write("a", "quorum", "1", 5);
    write("b", "quorum", "2", 4);
    long quiet = now;
    read("c", "quorum", "1", 5);
    assertThat(judged(new NothingLost(quiet))).matches(Verdict::isPass);
    read("c", "quorum", "2", 4);
    assertThat(judged(new NothingLost(quiet))).matches(Verdict::isViolation);
  }

  @Test
  void aValueThatNobodyWroteIsAViolation() {
    write("a", "one", "1", 1);
    read("b", "one", "[7]", 1);
    assertThat(judged(new MajorityReads())).matches(Verdict::isViolation);
  }

  @Test
  void aWriteOfUnknownOutcomeMayBeThereOrNot() {
    add("a", new Action.Write("1"), new Outcome.Unknown("late"), "quorum", 0, "k");
    long quiet = now;
    read("b", "one", "[1]", 1);
    read("b", "one", "", 0);
    assertThat(judged(new NothingLost(quiet))).matches(Verdict::isPass);
  }
}
