package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.workflow.RunInfo;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.WorkflowContext;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CancellationsTest extends Flows {
  private record Lease(WorkflowContext flow) implements AutoCloseable {
    @Override
    public void close() {
      flow.run(WORK, "close");
    }
  }

  private List<String> effectsIfCancelledDuring(
      String step, WorkflowType.Code<String, String> code) {
    broken.add(step);
    var run = start(type(code));
    cluster.await(run.cancel());
    broken.clear();
    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    return effects();
  }

  @ParameterizedTest
  @CsvSource({
    "lock, lock close first second undo",
    "work, lock work close first second undo",
    "close, lock work close first second undo",
    "first, lock work close first second undo",
    "second, lock work close first second undo"
  })
  void aCancellationNeverCutsACleanupShort(String step, String expected) {
    assertThat(
            effectsIfCancelledDuring(
                step,
                (flow, _) -> {
                  flow.run(WORK, "lock");
                  flow.onFailure(WORK, "undo");
                  try (var _ = new Lease(flow)) {
                    flow.run(WORK, "work");
                  } finally {
                    flow.run(WORK, "first");
                    flow.parallel(List.of("second"), name -> flow.run(WORK, name));
                  }
                  return flow.run(WORK, "never");
                }))
        .containsExactly(expected.split(" "));
  }

  /** The compiler protects no range that is empty, such as that before these copies. */
  @ParameterizedTest
  @CsvSource({"work, work first second", "first, work first second", "no, first second"})
  void aCleanupIsWholeOnEachWayOutOfItsBlock(String step, String expected) {
    assertThat(
            effectsIfCancelledDuring(
                step,
                (flow, _) -> {
                  try {
                    if (flow.run(WORK, step.equals("no") ? step : "work") == null) return "";
                  } catch (StepRejected _) {
                    // The run goes on.
                  } finally {
                    flow.run(WORK, "first");
                    flow.run(WORK, "second");
                  }
                  return flow.run(WORK, "second");
                }))
        .containsExactly(expected.split(" "));
  }

  @Test
  @SuppressWarnings({"finally", "Finally"}) // Such a block has no end that throws again.
  void aCleanupMayEndWithAFailureOfItsOwn() {
    broken.add("work");
    var run =
        start(
            type((flow, _) -> {
              try {
                flow.run(WORK, "work");
              } finally {
                throw new StepRejected(flow.run(WORK, "cleanup"), "");
              }
            }));
    cluster.await(run.cancel());
    broken.clear();
    assertThat(failure(run.result(SOON)).reason()).isEqualTo("CLEANUP");
  }

  @Test
  void aResourceMayWaitWhileAFailureLeavesItsBlock() {
    var run =
        start(
            type((flow, _) -> {
              try (var _ = new Lease(flow)) {
                flow.run(WORK, "no");
              } catch (StepRejected _) {
                // The run goes on.
              }
              try (var _ = new Lease(flow)) {
                return "" + flow.receive(Go.class);
              }
            }));
    cluster.await(run.cancel());
    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    assertThat(effects()).containsExactly("close", "close");
  }

  @Test
  void aRunWhoseValueIsTooLargeStillRunsItsUndos() {
    var run =
        start(
            type((flow, _) -> {
              flow.onFailure(WORK, "undo");
              return flow.run(WORK, "x".repeat(40_000));
            }));
    stuck(run, "too_large");
    cluster.await(run.cancel());
    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    assertThat(effects()).containsExactly("undo");
  }

  @Test
  void aRoundUndoesItsLastStep() {
    assertThat(
            effectsIfCancelledDuring(
                "work 1",
                (flow, _) ->
                    ""
                        + flow.loop(
                            "rounds",
                            Integer.class,
                            0,
                            round -> round < 5,
                            round -> {
                              flow.run(WORK, "work " + round);
                              flow.onFailure(WORK, "undo " + round);
                              return round + 1;
                            })))
        .containsExactly("work 0", "work 1", "undo 1");
  }

  @Test
  void aRunThatIsTooLargeStillRunsItsUndos() {
    var type =
        type((flow, _) -> {
          for (int step = 0; ; step++) {
            flow.run(WORK, step + "x".repeat(30_500));
            flow.onFailure(WORK, "undo " + step + "y".repeat(9000));
          }
        });
    // As an entity type, the code runs without the checks of the kit.
    cluster = builder().types(type.runs()).activities(worker()).start();
    var run = start(type, "r");
    stuck(run, "too_large");
    cluster.await(run.cancel());

    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    assertThat(effects().subList(4, effects().size()))
        .extracting(undo -> undo.substring(0, 6))
        .containsExactly("undo 3", "undo 2", "undo 1", "undo 0");
  }

  @Test
  void aTerminationEndsTheAwaitedChildren() {
    var child =
        WorkflowType.of(
            "child",
            String.class,
            String.class,
            (flow, input) -> {
              flow.onFailure(WORK, "undo");
              flow.sleep("long", DAY);
              return input;
            });
    List<String> ids = IntStream.range(0, 70).mapToObj(number -> "a/" + number).toList();
    var run =
        start(
            type((flow, input) -> {
              flow.start(child, "free", input);
              return "" + flow.parallel(ids, id -> flow.child(child, id, input));
            }),
            child);
    cluster.operate(run).terminate();
    cluster.run(Duration.ofSeconds(5));

    assertThat(cluster.await(cluster.runs(child, RunInfo.Phase.RUNNING)))
        .extracting(RunInfo::id)
        .containsExactly("free");
    assertThat(effects()).isEmpty();
    assertThat(info(run).waits()).isEmpty();
    cluster.verify();
  }
}
