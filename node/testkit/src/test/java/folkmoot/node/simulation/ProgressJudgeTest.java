package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.ProgressJudge.Job;
import folkmoot.node.simulation.ProgressJudge.State;
import folkmoot.node.simulation.machine.ViolationLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** The judge gives a job 30 s for each step, and a fixed time for all of them. */
class ProgressJudgeTest {
  private long second;
  private final ViolationLog log = new ViolationLog(() -> Duration.ofSeconds(second).toNanos());
  private final ProgressJudge judge = new ProgressJudge(log);
  private LongPredicate hasFault = at -> false;

  private static Job job(String name, State state, long mark) {
    return new Job(name, state, Map.of("mark", mark), "");
  }

  /** Shows the judge the jobs of each second, and returns when it objects, and why. */
  private String verdict(LongFunction<List<Job>> jobs) {
    for (; second < 1000; second++) {
      judge.look(jobs.apply(second), true, hasFault.test(second));
      if (!log.none()) return second + " " + log.violations().get(0);
    }
    return "none";
  }

  @Test
  void aRunningJobMustAdvanceByItself() {
    assertThat(verdict(at -> List.of(job("a", State.RUNNING, 0), job("b", State.RUNNING, at))))
        .startsWith("31 progress: a has not advanced");
  }

  @Test
  void aStepThatIsUndoneAndRepeatedIsNoProgress() {
    assertThat(verdict(at -> List.of(job("a", State.RUNNING, at % 10))))
        .startsWith("40 progress: a has not advanced");
  }

  @Test
  void aJobThatAdvancesMustStillEnd() {
    assertThat(verdict(at -> List.of(job("a", State.RUNNING, at))))
        .startsWith("181 progress: a has not ended");
  }

  @Test
  void aJobMayWaitOnlyWhileAnotherAdvances() {
    assertThat(
            verdict(at ->
                at < 100
                    ? List.of(job("a", State.WAITING, 0), job("b", State.RUNNING, at))
                    : List.of(job("a", State.WAITING, 0))))
        .startsWith("131 progress: a has not advanced");
  }

  @Test
  void noJobWaitsForEver() {
    assertThat(verdict(at -> List.of(job("a", State.WAITING, 0), job("b" + at, State.RUNNING, 0))))
        .startsWith("601 progress: a has not ended");
  }

  @Test
  void faultsExcuseAStallButDoNotLengthenTheFixedTime() {
    hasFault = at -> at % 20 == 0;
    assertThat(verdict(at -> List.of(job("a", State.RUNNING, 0))))
        .startsWith("181 progress: a has not ended");
  }

  @Test
  void theTimesBeginWhenAnExcuseEnds() {
    assertThat(verdict(at -> List.of(job("a", at < 700 ? State.EXCUSED : State.RUNNING, 0))))
        .startsWith("731 progress: a has not advanced");
  }
}
