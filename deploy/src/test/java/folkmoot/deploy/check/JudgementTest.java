package folkmoot.deploy.check;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.protocol.checker.Action;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Outcome;
import folkmoot.protocol.checker.Served;
import folkmoot.protocol.checker.Target;
import folkmoot.protocol.checker.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each level is held to its own promise, and to that of no other. */
class JudgementTest {
  private static final Duration BOUND = Duration.ofMillis(500);
  private static final long SECOND = 1_000_000_000;

  private final HistoryRecorder recorder = new HistoryRecorder();
  private long now;

  private void write(String client, String key, String value, long version) {
    add(client, key, new Action.Write(value), Outcome.DONE, Optional.empty(), version);
  }

  private void read(String client, String key, String level, String value, long version) {
    Outcome outcome = value.isEmpty() ? Outcome.ABSENT : Outcome.saw(value);
    add(client, key, Action.READ, outcome, Optional.of(level), version);
  }

  /** Each a second after the one before. A key may name its partition, as in {@code x in 1}. */
  private void add(
      String client,
      String key,
      Action action,
      Outcome outcome,
      Optional<String> level,
      long version) {
    Served served = new Served(level, version, Optional.of("node-1"));
    String[] parts = key.split(" in ", 2);
    Target target = parts.length == 1 ? Target.of(key) : new Target(parts[1], parts[0]);
    recorder.invoke(client, target, action, now, served).end(now + 1000, outcome, served);
    now += SECOND;
  }

  private List<String> broken() {
    CheckReport checkReport = CheckReport.of(recorder.history(), PATIENCE, BOUND);
    assertThat(checkReport.unknown()).as("%s", checkReport.lines()).isZero();
    return checkReport.verdicts().stream()
        .filter(Verdict::isViolation)
        .map(Verdict::promise)
        .toList();
  }

  /** Another client reads what was overwritten a second before. */
  @ParameterizedTest
  @CsvSource({
    "strong, linearizable bounded_staleness",
    "bounded_staleness, bounded_staleness",
    "sequential, ''",
    "causal, ''",
    "session, ''",
    "read_your_writes, ''",
    "eventual, ''"
  })
  void anOldValueIsAViolationOnlyWhereThatIsPromised(String level, String promises) {
    write("a", "x", "1", 1);
    write("a", "x", "2", 2);
    read("b", "x", "bounded_staleness", "2", 2);
    read("c", "x", level, "1", 1);
    assertThat(String.join(" ", broken())).isEqualTo(promises);
  }

  /** The same client reads what it has seen overwritten. */
  @ParameterizedTest
  @CsvSource({
    "sequential, sequential monotonic_reads",
    "causal, causal monotonic_reads",
    "session, monotonic_reads",
    "monotonic_reads, monotonic_reads",
    "read_your_writes, ''",
    "consistent_prefix, ''"
  })
  void toGoBackIsAViolationOnlyWhereThatIsPromised(String level, String promises) {
    write("a", "x", "1", 1);
    write("a", "x", "2", 2);
    read("b", "x", level, "2", 2);
    read("b", "x", level, "1", 1);
    assertThat(String.join(" ", broken())).isEqualTo(promises);
  }

  /** The reply is seen, and the question is not: a matter of two keys. */
  @Test
  void aReplyBeforeItsQuestionIsNotCausal() {
    write("a", "question", "1", 1);
    read("b", "question", "causal", "1", 1);
    write("b", "reply", "2", 2);
    read("c", "reply", "causal", "2", 2);
    read("c", "question", "causal", "", 0);
    assertThat(broken()).containsExactly("causal");
  }

  /** Only causal reads carry the question to another partition. */
  @ParameterizedTest
  @CsvSource({
    "1, strong, causal",
    "1, causal, causal",
    "2, strong, ''",
    "2, causal, causal",
  })
  void aReplyInAnotherPartitionNeedsCausalReads(int partition, String level, String promises) {
    write("a", "question in 1", "1", 1);
    read("b", "question in 1", "causal", "1", 1);
    write("b", "reply in " + partition, "2", 2);
    read("c", "reply in " + partition, level, "2", 2);
    read("c", "question in 1", "causal", "", 0);
    assertThat(String.join(" ", broken())).isEqualTo(promises);
  }

  /** The writer never reads at a level that needs a token, so it may have sent none. */
  @ParameterizedTest
  @CsvSource({
    "1, sequential, sequential",
    "1, causal, causal",
    "2, sequential, ''",
    "2, causal, ''"
  })
  void onlyOneLogOrdersWritesWithoutAToken(int partition, String level, String promises) {
    write("a", "x in 1", "1", 1);
    write("a", "y in " + partition, "2", 2);
    read("b", "y in " + partition, level, "2", 2);
    read("b", "x in 1", level, "", 0);
    assertThat(String.join(" ", broken())).isEqualTo(promises);
  }

  @ParameterizedTest
  @CsvSource({"2, ''", "3, convergence"})
  void theMembersOfEachPartitionMustAgree(String value, String promises) {
    write("a", "x in 1", "1", 1);
    write("a", "y in 2", "3", 1);
    write("a", "y in 2", "2", 2);
    readLast("node-1", new Target("1", "x"), "1");
    readLast("node-2", new Target("1", "x"), "1");
    readLast("node-2", new Target("2", "y"), "2");
    readLast("node-3", new Target("2", "y"), value);
    assertThat(String.join(" ", broken())).isEqualTo(promises);
  }

  private void readLast(String node, Target target, String value) {
    Served served = Served.by(node, "eventual");
    recorder
        .invoke("last-" + node, target, Action.READ, now++, served)
        .end(now++, Outcome.saw(value), served);
  }

  @Test
  void halfOfWhatWasWrittenAtOnceIsWhatNobodyWrote() {
    write("a", "pair", "1", 1);
    read("b", "pair", "consistent_prefix", "mixed: 1 and 2", 1);
    assertThat(broken()).contains("written");
  }

  @Test
  void aCheckWhoseWritesAreAllInvalidDoesNotPass() {
    add("a", "x", Action.DELETE, new Outcome.Failed("400 Too many copies"), Optional.empty(), 0);
    read("b", "x", "strong", "", 0);
    assertThatThrownBy(() -> CheckRun.requireValidWrites(recorder.history()))
        .hasMessage("every write was refused, so there is nothing to judge: 400 Too many copies");
    write("a", "x", "1", 1);
    CheckRun.requireValidWrites(recorder.history());
  }

  @Test
  void readsAreCountedByTheirLevel() {
    write("a", "x", "1", 1);
    read("b", "x", "strong", "1", 1);
    read("b", "x", "causal", "1", 1);
    add("c", "x", Action.READ, new Outcome.Failed("503"), Optional.of("strong"), 0);
    CheckReport checkReport = CheckReport.of(recorder.history(), PATIENCE, BOUND);
    assertThat(checkReport.readsByLevel().get("strong")).isEqualTo(new CheckReport.Reads(2, 1));
    assertThat(checkReport.readsByLevel().get("causal")).isEqualTo(new CheckReport.Reads(1, 1));
    assertThat(checkReport.lines()).contains("reads     strong: 2 asked, 1 answered");
  }
}
