package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.StepUnknown;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallsTest extends Flows {
  record Add(int amount) {}

  record Bill(String plan, int months) {}

  private static final EntityType<Add, Integer, Integer> COUNTER =
      EntityType.of(
          "counter",
          Add.class,
          Integer.class,
          Integer.class,
          0,
          (_, sum, add) ->
              add.amount() < 0
                  ? Effect.reject("negative", "Too low")
                  : Effect.persist(sum + add.amount(), sum + add.amount()));

  @Test
  void stepsSleepsAndSignalsGoOnThroughACrash() {
    var run =
        start(
            type((flow, input) -> {
              String first = flow.run(WORK, input);
              flow.sleep("pause", DAY);
              return first + flow.receive(Go.class).number() + flow.run(WORK, "last");
            }));
    assertThat(info(run).waits()).extracting(RunInfo.Wait::call).containsExactly("sleep pause");
    cluster.await(run.signal(new Go(7)));
    cluster.crash(cluster.hostOf(run));
    cluster.skip(DAY.plusMinutes(1));

    assertThat(result(run)).isEqualTo("IN7LAST");
    assertThat(effects()).containsExactly("in", "last");
    assertThat(history(run))
        .extracting(
            entry -> (entry.kind() + " " + entry.name() + " " + entry.json()).replace('"', '\''))
        .containsExactly(
            "STARTED  'in'",
            "CALL_BEGAN run work 'in'",
            "CALL_SUCCEEDED run work 'IN'",
            "CALL_BEGAN sleep pause null",
            "SIGNALLED Go {'number':7}",
            "CALL_SUCCEEDED sleep pause null",
            "CALL_BEGAN receive Go null",
            "CALL_SUCCEEDED receive Go null",
            "CALL_BEGAN run work 'last'",
            "CALL_SUCCEEDED run work 'LAST'",
            "COMPLETED  'IN7LAST'");
    cluster.verify();
  }

  @Test
  void aRunRefusesWhatItCannotTake() {
    var type = type((flow, _) -> "" + flow.receive(Order.class));
    var run = start(type);
    cluster.await(run.start("in"));
    assertThat(failure(run.start("other")))
        .returns(409, FolkmootException::status)
        .returns("run_exists", FolkmootException::code);
    assertThat(failure(cluster.workflow(type, "none").signal(new Stop())))
        .returns(404, FolkmootException::status)
        .returns("no_run", FolkmootException::code);
    assertThat(failure(cluster.workflow(type, "none").info()).code()).isEqualTo("no_run");
    assertThat(failure(run.signal(new Add(1))))
        .returns("unknown_signal", FolkmootException::code)
        .hasMessageContaining("Go, Stop");
    assertThat(failure(cluster.workflow(type, "big").start("x".repeat(40_000))))
        .returns("too_large", FolkmootException::code)
        .hasMessageContaining("32000");

    cluster.await(run.signal(new Stop(), "key"));
    cluster.await(run.signal(new Stop(), "key"));
    assertThat(result(run)).isEqualTo("Stop[]");
    assertThat(failure(run.signal(new Stop())).code()).isEqualTo("run_ended");
    assertThat(failure(run.cancel()).code()).isEqualTo("run_ended");
  }

  @Test
  void aReceiveTakesTheOldestSignalOfItsKindOrTimesOut() {
    var run =
        start(
            type((flow, _) -> {
              flow.receive(Stop.class);
              return ""
                  + flow.receive(Go.class, DAY)
                  + flow.receive(Order.class, DAY)
                  + flow.receive(Go.class, DAY);
            }));
    for (Order order : List.of(new Go(1), new Go(2), new Stop())) cluster.await(run.signal(order));
    cluster.skip(DAY.plusMinutes(1));
    assertThat(result(run)).isEqualTo("Optional[Go[number=1]]Optional[Go[number=2]]Optional.empty");
  }

  @Test
  void aRejectionRunsTheUndosInReverseAndFailsTheRun() {
    var run =
        start(
            type((flow, _) -> {
              for (String step : List.of("a", "b", "no")) {
                flow.run(WORK, step);
                flow.onFailure(WORK, "undo " + step);
              }
              return "";
            }));
    assertThat(failure(run.result(SOON)))
        .returns("run_failed", FolkmootException::code)
        .returns("declined", FolkmootException::reason)
        .hasMessageContaining("It says no");
    assertThat(effects()).containsExactly("a", "b", "undo b", "undo a");
  }

  @Test
  void onlyADeadlineGivesAnUnknownOutcome() {
    broken.add("in");
    var run =
        start(
            type((flow, input) -> {
              try {
                return flow.run(WORK, input, Duration.ofMinutes(1));
              } catch (StepUnknown unknown) {
                return unknown.getMessage();
              }
            }));
    cluster.skip(Duration.ofMinutes(2));
    assertThat(result(run)).contains("deadline", "503");
  }

  @Test
  void noUndoOvertakesAStepOfAnotherBranch() {
    broken.add("slow");
    var run =
        start(
            type((flow, _) ->
                ""
                    + flow.parallel(
                        List.of("no", "slow", "quick"),
                        step -> {
                          flow.run(WORK, step);
                          flow.onFailure(WORK, "undo " + step);
                          return step;
                        })));
    assertThat(effects()).containsExactly("quick");
    broken.clear();
    assertThat(failure(run.result(SOON)).reason()).isEqualTo("declined");
    assertThat(effects()).containsExactly("quick", "slow", "undo quick", "undo slow");
  }

  @Test
  void manyBranchesTakeSeveralTurnsAndKeepTheirOrder() {
    List<String> items = IntStream.range(0, 120).mapToObj(number -> "s" + number).toList();
    var run =
        start(
            type((flow, _) -> String.join("", flow.parallel(items, item -> flow.run(WORK, item)))));
    assertThat(result(run)).isEqualTo(String.join("", items).toUpperCase(Locale.ROOT));
    assertThat(effects()).containsExactlyInAnyOrderElementsOf(items);
    cluster.verify();
  }

  @Test
  void aLoopKeepsOnlyItsStateAndUndoesOnlyItsOpenRound() {
    var run =
        start(
            type((flow, _) ->
                ""
                    + flow.loop(
                        "count",
                        Integer.class,
                        0,
                        round -> round < 1000,
                        round -> {
                          flow.onFailure(WORK, "undo " + round);
                          flow.sleep("none", Duration.ZERO);
                          if (round == 700) throw new StepRejected("enough", null);
                          return round + 1;
                        })));
    assertThat(failure(run.result(SOON)).reason()).isEqualTo("enough");
    assertThat(effects()).containsExactly("undo 700");
  }

  @Test
  void aCancellationAwaitsTheRunningStepAndEndsEachWait() {
    broken.add("slow");
    var run =
        start(
            type((flow, _) ->
                ""
                    + flow.parallel(
                        List.of(0, 1, 2),
                        branch -> {
                          try {
                            if (branch == 0) flow.onFailure(WORK, "undo " + flow.run(WORK, "slow"));
                            if (branch == 1) flow.receive(Go.class);
                            flow.sleep("long", DAY);
                          } catch (Exception never) {
                            flow.run(WORK, "caught");
                          } finally {
                            flow.run(WORK, "finally " + branch);
                          }
                          return branch;
                        })));
    assertThat(effects()).isEmpty();
    cluster.await(run.cancel());
    settle();
    assertThat(effects()).containsExactlyInAnyOrder("finally 1", "finally 2");
    broken.clear();
    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    assertThat(effects()).endsWith("slow", "finally 0", "undo SLOW");
    cluster.await(run.cancel());
  }

  @Test
  void aChildGivesItsResultOrItsFailureAndGetsTheCancellation() {
    var child =
        WorkflowType.of(
            "child",
            String.class,
            String.class,
            (flow, input) -> {
              flow.onFailure(WORK, "undo " + input);
              if (input.equals("wait")) flow.sleep("long", DAY);
              return flow.run(WORK, input);
            });
    var run =
        start(
            type((flow, _) -> {
              flow.run(WORK, flow.child(child, "c1", "a"));
              flow.start(child, "c1", "a");
              for (String[] refused : new String[][] {{"c1", "a"}, {"c2", "no"}})
                try {
                  flow.child(child, refused[0], refused[1]);
                } catch (StepRejected rejected) {
                  flow.run(WORK, rejected.reason());
                }
              flow.start(child, "free", "wait");
              return flow.child(child, "c3", "wait");
            }),
            child);
    cluster.await(run.cancel());

    assertThat(failure(run.result(SOON)).code()).isEqualTo("run_cancelled");
    assertThat(effects())
        .containsExactly("a", "A", "run_exists", "undo no", "declined", "undo wait");
    assertThat(cluster.await(cluster.runs(child, RunInfo.Phase.RUNNING)))
        .extracting(RunInfo::id)
        .containsExactly("free");
    assertThat(cluster.parked()).isEmpty();
    cluster.verify();
  }

  @Test
  void aRunCommandsEntities() {
    var type =
        type((flow, _) -> {
          flow.send(COUNTER, "c", new Add(2));
          int sum = flow.ask(COUNTER, "c", new Add(3));
          try {
            return "" + flow.ask(COUNTER, "c", new Add(-1));
          } catch (StepRejected rejected) {
            return sum + rejected.reason() + rejected.getMessage();
          }
        });
    cluster = builder(type).types(COUNTER).start();
    assertThat(result(start(type, "r"))).isEqualTo("5negativeToo low");
    cluster.verify();
  }

  @Test
  void timeAndChanceAreTheSameInEachReplay() {
    Instant noon = Instant.parse("2027-03-01T12:00:00Z");
    var type =
        type((flow, _) -> {
          flow.run(WORK, flow.now() + " " + flow.random().nextLong());
          flow.sleepUntil("noon", noon);
          Instant woken = flow.now();
          flow.run(WORK, "" + flow.random().nextLong());
          return woken.toString();
        });
    cluster = builder(type).startAt(noon.minus(DAY)).activities(worker()).start();
    var run = start(type, "r");
    start(type, "other");
    cluster.skip(DAY.plusHours(1));
    assertThat(result(run)).isEqualTo(noon.toString());
    assertThat(effects())
        .hasSize(4)
        .doesNotHaveDuplicates()
        .first()
        .asString()
        .startsWith("2027-02-28T12:00:0");
    assertThat(cluster.now()).isAfter(noon);
  }

  @Test
  void runsAreFoundByTheirStatus() {
    var type =
        type(
                (flow, input) -> {
                  flow.status(new Bill("trial", 0));
                  flow.status(new Bill("paid", flow.receive(Go.class).number()));
                  return "" + flow.receive(Stop.class);
                })
            .status(Bill.class)
            .index("plan", Bill::plan);
    var run = start(type);
    start(type, "other");
    cluster.await(run.signal(new Go(3)));

    assertThat(cluster.await(run.status(Bill.class))).contains(new Bill("paid", 3));
    assertThat(cluster.await(cluster.find(type, "plan", "trial")))
        .extracting(RunInfo::id)
        .containsExactly("other");
  }

  @Test
  void anEndedRunIsForgottenAndItsSuccessorGetsNewKeys() {
    var type = type((flow, input) -> flow.run(WORK, input)).keep(Duration.ofHours(1));
    var run = start(type);
    cluster.await(run.start("in"));
    cluster.skip(Duration.ofHours(2));
    assertThat(failure(run.info()).code()).isEqualTo("no_run");
    assertThat(history(run)).isEmpty();

    assertThat(result(start(type, "r"))).isEqualTo("IN");
    assertThat(effects()).containsExactly("in", "in");
    cluster.skip(Duration.ofDays(200));
    cluster.skip(Duration.ofDays(166));
    assertThat(result(start(type, "r"))).isEqualTo("IN");
    assertThat(effects()).containsExactly("in", "in", "in");
  }

  @Test
  void aLongPauseAndTheCountOfAttemptsOutlastRestarts() {
    broken.add("in");
    var type = type((flow, input) -> flow.run(WORK, input));
    cluster = builder(type).activities(worker().backoff(DAY, DAY.multipliedBy(4))).start();
    var run = start(type, "r");
    cluster.deploy(type);
    assertThat(failedAttempts).containsExactly(1);

    cluster.skip(DAY.multipliedBy(4).plusHours(1));
    assertThat(failedAttempts).containsExactly(1, 2, 3);
    broken.clear();
    cluster.skip(DAY.multipliedBy(4));
    assertThat(result(run)).isEqualTo("IN");
    cluster.verify();
  }
}
