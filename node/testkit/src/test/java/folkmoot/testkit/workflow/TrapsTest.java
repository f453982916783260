package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Activity;
import folkmoot.testkit.PromiseBroken;
import folkmoot.testkit.RunOperator;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrapsTest extends Flows {
  record Narrow(String name) {}

  record Wide(String name, int count, Set<String> tags) {}

  private static final Activity<Narrow, Void> NARROW =
      Activity.of("note", Narrow.class, Void.class);
  private static final Activity<Wide, Void> WIDE = Activity.of("note", Wide.class, Void.class);

  private static WorkflowType<String, String> steps(int version, String... inputs) {
    return type(
            (flow, _) -> {
              for (String input : inputs)
                if (input.equals("wait")) flow.receive(Go.class);
                else flow.run(WORK, input);
              return "v" + version;
            })
        .version(version);
  }

  @Test
  void aStepKeepsItsKeyIfAnotherBranchEndsLastAfterARestore() {
    broken.addAll(List.of("a", "b"));
    var run =
        start(
            type((flow, _) -> {
              flow.parallel(List.of("a", "b"), step -> flow.run(WORK, step));
              return flow.run(WORK, "charge");
            }));
    cluster.backup();
    for (List<String> order : List.of(List.of("a", "b"), List.of("b", "a"))) {
      for (String step : order) {
        broken.remove(step);
        cluster.run(Duration.ofMinutes(1));
      }
      assertThat(result(run)).isEqualTo("CHARGE");
      broken.addAll(order);
      cluster.restore();
    }
    assertThat(effects()).containsExactly("a", "b", "charge");
  }

  @Test
  void aStepKeepsItsKeyIfNewerCodeMakesACallBeforeItAfterARestore() {
    var run =
        start(
            type((flow, _) -> {
              flow.sleep("trial", DAY);
              return flow.run(WORK, "charge") + flow.run(WORK, "charge");
            }));
    cluster.backup();
    cluster.skip(DAY);
    result(run);
    var newer =
        type(
                (flow, _) -> {
                  flow.sleep("trial", DAY);
                  if (flow.since(2)) flow.run(WORK, "check");
                  return flow.run(WORK, "charge") + flow.run(WORK, "charge");
                })
            .version(2);
    cluster.deploy(newer);
    cluster.restore();

    result(cluster.workflow(newer, "r"));
    assertThat(effects()).containsExactly("charge", "charge", "check");
  }

  @Test
  void aLostStartGetsItsFirstKeysUnlessItsInputDiffers() {
    var type = type((flow, _) -> flow.run(WORK, "charge"));
    cluster = builder(type).activities(worker()).start();
    cluster.backup();
    for (String input : List.of("in", "in", "other")) {
      cluster.await(cluster.workflow(type, "r").start(input));
      result(cluster.workflow(type, "r"));
      cluster.restore();
    }
    assertThat(effects()).hasSize(2);
  }

  @Test
  void aRoundMustNotCaptureWhatCanChange() {
    var run =
        start(
            type((flow, input) -> {
              List<String> fixed = List.of(input);
              Instant began = flow.now();
              flow.loop(
                  "fine",
                  Integer.class,
                  0,
                  round -> round < 2,
                  round -> round + fixed.size() + (began == null ? 1 : 0));
              List<String> seen = new ArrayList<>();
              flow.loop(
                  "lossy",
                  Integer.class,
                  0,
                  round -> round < 2,
                  round -> seen.add(flow.run(WORK, input)) ? round + 1 : 0);
              return seen.toString();
            }));
    assertThat(stuck(run, "code_failed").text()).contains("lossy", "java.util.ArrayList");
    assertThat(effects()).isEmpty();
  }

  @Test
  void anAddedFieldAndTheOrderOfASetChangeNoInput() {
    var first =
        type((flow, _) -> {
          flow.run(NARROW, new Narrow("a"));
          flow.run(WIDE, new Wide("b", 1, new LinkedHashSet<>(List.of("x", "y"))));
          return "" + flow.receive(Stop.class);
        });
    var second =
        type(
                (flow, _) -> {
                  flow.run(WIDE, new Wide("a", 0, null));
                  flow.run(WIDE, new Wide("b", 1, new LinkedHashSet<>(List.of("y", "x"))));
                  return "" + flow.receive(Stop.class);
                })
            .version(2);
    cluster = builder(first).activities(WIDE.with((_, _) -> null)).start();
    assertThat(info(start(first, "r")).waits()).extracting(RunInfo.Wait::path).containsExactly("3");
    assertThat(cluster.await(cluster.check(second))).isEmpty();
  }

  @Test
  void changedCodeIsStuckDoesNothingAndGoesOnAfterARollback() {
    var first = steps(1, "a", "wait", "b");
    var second = steps(2, "other", "wait", "b");
    var run = start(first);
    assertThat(cluster.await(cluster.check(second))).extracting(RunInfo::id).containsExactly("r");
    assertThat(info(run).phase()).isEqualTo(RunInfo.Phase.RUNNING);

    cluster.deploy(second);
    cluster.await(run.signal(new Go(1)));
    settle();
    assertThat(stuck(run, "changed_code"))
        .isEqualTo(
            new RunInfo.Problem(
                "changed_code",
                "1",
                "Version 1 has recorded run work at 1, but version 2 has another input for it"));
    assertThat(effects()).containsExactly("a");

    cluster.deploy(first);
    assertThat(result(run)).isEqualTo("v1");
    assertThat(effects()).containsExactly("a", "b");
    cluster.verify();
  }

  @Test
  void aReplayMustReachEachEntryAndReadEachResultWhole() {
    Activity<String, Wide> wide = Activity.of("get", String.class, Wide.class);
    var first = type((flow, input) -> flow.run(wide, input) + "" + flow.receive(Go.class));
    cluster = builder(first).activities(wide.with((_, name) -> new Wide(name, 5, null))).start();
    start(first, "r");
    Activity<String, Narrow> narrow = Activity.of("get", String.class, Narrow.class);

    assertThat(problemUnder((flow, input) -> flow.run(wide, input).name()))
        .contains("receive Go at 2", "does not get there");
    assertThat(problemUnder((flow, input) -> flow.run(narrow, input) + "" + flow.receive(Go.class)))
        .contains("cannot read its result", "count");
    assertThat(problemUnder((flow, input) -> flow.run(WORK, input)))
        .contains("run get at 1", "has run work there");
  }

  private String problemUnder(WorkflowType.Code<String, String> code) {
    return cluster
        .await(cluster.check(type(code).version(2)))
        .getFirst()
        .problem()
        .orElseThrow()
        .text();
  }

  @Test
  void sinceTellsOldRunsFromThoseThatHaveNotComeSoFar() {
    var ahead = start(steps(1, "wait", "old", "wait"));
    var behind = start(steps(1), "behind");
    cluster.await(ahead.signal(new Go(1)));
    settle();
    cluster.deploy(
        type(
                (flow, _) -> {
                  flow.receive(Go.class);
                  String added = flow.since(2) ? flow.run(WORK, "new") : "";
                  flow.run(WORK, "old");
                  flow.receive(Go.class);
                  return added;
                })
            .version(2));
    for (var run : List.of(ahead, behind, behind)) cluster.await(run.signal(new Go(2)));

    assertThat(result(ahead)).isEmpty();
    assertThat(result(behind)).isEqualTo("NEW");
  }

  @Test
  void aBugDropsWhatItsReplayHasAskedFor() {
    var run =
        start(
            type((flow, _) ->
                ""
                    + flow.parallel(
                        List.of("a", ""), step -> flow.run(WORK, step.substring(0, 1)))));
    assertThat(stuck(run, "code_failed").text())
        .contains("StringIndexOutOfBounds", "TrapsTest.java");
    assertThat(effects()).isEmpty();

    cluster.deploy(steps(2, "mended"));
    assertThat(result(run)).isEqualTo("v2");
    assertThat(history(run))
        .extracting(HistoryEntry::kind)
        .containsSubsequence(HistoryEntry.Kind.STUCK, HistoryEntry.Kind.RESUMED);
  }

  @Test
  void codeOfAnyVersionReadsTheWholeHistory() {
    WorkflowType<Go, String> older =
        WorkflowType.of("flow", Go.class, String.class, (flow, _) -> "" + flow.receive(Go.class))
            .signals(Order.class);
    WorkflowType<Go, String> newer = older.version(2);
    cluster = builder(older).start();
    cluster.await(cluster.workflow(older, "r").start(new Go(1)));
    cluster.deploy(newer);
    cluster.await(cluster.workflow(newer, "r").signal(new Go(2)));

    for (WorkflowType<Go, String> reader : List.of(older, newer))
      assertThat(history(cluster.workflow(reader, "r")))
          .extracting(HistoryEntry::json)
          .containsSubsequence("{\"number\":1}", "{\"number\":2}");
  }

  private static WorkflowType<String, String> withFinally(int version) {
    return type(
            (flow, _) -> {
              try {
                flow.run(WORK, "share " + 6 / (version - 1));
              } finally {
                flow.run(WORK, "release " + flow.receive(Go.class).number());
              }
              return "done";
            })
        .version(version);
  }

  @Test
  void aRewindDropsTheStepsOfAFinallyAndKeepsItsSignal() {
    var run = start(withFinally(1));
    cluster.await(run.signal(new Go(4)));
    settle();
    stuck(run, "code_failed");
    cluster.deploy(withFinally(2));
    assertThat(stuck(run, "changed_code").path()).isEqualTo("1");

    assertThatThrownBy(() -> cluster.operate(run).rewind("9")).hasMessageContaining("no entry");
    cluster.operate(run).rewind("1");
    assertThat(result(run)).isEqualTo("done");
    assertThat(history(run))
        .filteredOn(entry ->
            entry.kind() == HistoryEntry.Kind.CALL_BEGAN && entry.name().equals("run work"))
        .extracting(HistoryEntry::json)
        .containsExactly("\"release 4\"", "\"share 6\"", "\"release 4\"");
    assertThat(effects()).as("one for each key").containsExactly("release 4", "share 6");
  }

  @Test
  void aReplaySetsNoEarlierStatus() {
    var run =
        start(
            type((flow, _) ->
                    ""
                        + flow.parallel(
                            List.of(0, 1),
                            branch -> {
                              if (branch == 0) flow.receive(Go.class);
                              flow.status(new Narrow("branch " + branch));
                              return flow.receive(Stop.class);
                            }))
                .status(Narrow.class));
    cluster.await(run.signal(new Go(1)));
    cluster.await(run.signal(new Go(2)));
    assertThat(cluster.await(run.status(Narrow.class))).contains(new Narrow("branch 0"));
  }

  @Test
  void theKitFailsCodeThatCatchesAWait() {
    var type =
        type((flow, input) -> {
          try {
            return flow.run(WORK, input);
          } catch (Throwable all) {
            return "wrong";
          }
        });
    assertThatThrownBy(() -> start(type))
        .isInstanceOf(PromiseBroken.class)
        .hasMessageContaining("flow/r")
        .hasMessageContaining("not Throwable");
  }

  @Test
  void theKitFailsAtHalfOfTheGreatestSize() {
    var type =
        type((flow, _) -> {
          while (true) flow.sleep("none", Duration.ZERO);
        });
    assertThatThrownBy(() -> start(type))
        .isInstanceOf(PromiseBroken.class)
        .hasMessageContaining("use loop");
  }

  /** As an entity type, the code runs without the checks of the kit. */
  private WorkflowRef<String, String> startUnchecked(WorkflowType<String, String> type) {
    cluster = builder().types(type.runs()).activities(worker()).start();
    return start(type, "r");
  }

  @Test
  void whatCodeReturnsAfterCatchingAWaitIsIgnored() {
    var run =
        startUnchecked(
            type((flow, input) -> {
              try {
                return flow.run(WORK, input);
              } catch (Throwable all) {
                return "wrong";
              }
            }));
    assertThat(result(run)).isEqualTo("IN");
  }

  @Test
  void aRunThatIsTooLargeBeginsNothingAndLosesNothing() {
    String large = "x".repeat(31_990);
    var run =
        startUnchecked(
            type((flow, _) -> {
              for (int step = 0; step < 4; step++) flow.run(WORK, step + large);
              return "";
            }));
    assertThat(stuck(run, "too_large").text()).contains("92160");
    assertThat(effects()).hasSize(3);
    assertThat(cluster.parked()).isEmpty();
    cluster.await(run.signal(new Go(1)));
    int taken = 1;
    while (!cluster.await(run.signal(new Go(1)).handle((_, failed) -> failed != null))) taken++;
    assertThat(taken).isLessThan(20);
    assertThat(failure(run.signal(new Go(1))).status()).isEqualTo(429);
  }

  @Test
  void signalsWaitUpToTheirLimit() {
    var run = startUnchecked(type((flow, _) -> "" + flow.receive(Stop.class)));
    int taken = 0;
    for (; !cluster.await(run.signal(new Go(taken)).handle((_, failed) -> failed != null)); taken++)
      assertThat(taken).isLessThan(1000);

    assertThat(taken).isGreaterThan(400);
    assertThat(failure(run.signal(new Go(0))))
        .returns("too_many_signals", FolkmootException::code)
        .hasMessageContaining("32000");
    cluster.await(run.signal(new Stop()));
    assertThat(result(run)).isEqualTo("Stop[]");
  }

  @Test
  void anOperatorSaysWhatAStepHasGiven() {
    broken.addAll(List.of("a", "b"));
    var run =
        start(
            type((flow, _) -> {
              String first = flow.run(WORK, "a");
              try {
                return flow.run(WORK, "b");
              } catch (StepRejected rejected) {
                return first + rejected.reason();
              }
            }));
    RunOperator operator = cluster.operate(run);
    assertThatThrownBy(() -> operator.rewind("1")).hasMessageContaining("is open");
    assertThatThrownBy(() -> operator.resolve("1", "{\"wrong\":1}"))
        .hasMessageContaining("cannot read its result");
    operator.resolve("1", "\"by hand \"");
    operator.reject("2");

    assertThat(result(run)).isEqualTo("by hand operator");
    settle();
    broken.clear();
    cluster.verify();
    assertThat(effects()).isEmpty();
  }

  @Test
  void aRejectedUndoWaitsForAnOperator() {
    var run =
        start(
            type((flow, _) -> {
              flow.onFailure(WORK, "first");
              flow.onFailure(WORK, "no undo");
              throw new StepRejected("own", "");
            }));
    assertThat(stuck(run, "undo_rejected").path()).isEqualTo("1");
    cluster.operate(run).retry();
    settle();
    stuck(run, "undo_rejected");
    assertThat(effects()).isEmpty();

    cluster.operate(run).resolve("1", "null");
    assertThat(failure(run.result(SOON)).reason()).isEqualTo("own");
    assertThat(effects()).containsExactly("first");
  }

  @Test
  void aTerminatedRunAttemptsNothingMore() {
    broken.add("in");
    var run =
        start(
            type((flow, input) -> {
              flow.onFailure(WORK, "undo");
              return flow.run(WORK, input);
            }));
    cluster.operate(run).terminate();
    broken.clear();
    assertThat(failure(run.result(SOON)).reason()).isEqualTo("terminated");
    cluster.verify();
    assertThat(effects()).isEmpty();
    assertThat(cluster.parked()).isEmpty();
  }
}
