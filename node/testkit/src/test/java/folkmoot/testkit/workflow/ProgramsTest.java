package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random programs under faults and a restore, and compares them with a plain interpreter. The
 * properties {@code folkmoot.first-seed} and {@code folkmoot.seeds} choose other seeds.
 */
@Tag("slow")
@Tag("long")
class ProgramsTest extends Flows {
  static LongStream seeds() {
    long first = Long.getLong("folkmoot.first-seed", 1);
    return LongStream.range(first, first + Long.getLong("folkmoot.seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachStepHasOneEffectInItsOrder(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Program> programs =
        IntStream.range(0, 4)
            .mapToObj(number -> new Program(random.nextLong(), "p" + number, 4))
            .toList();
    cluster = builder(Program.TYPE).seed(seed).activities(worker()).start();
    cluster.pauseEntities();
    for (Program program : programs) cluster.await(runOf(program).start(program));
    cluster.resumeEntities();
    cluster.run(Duration.ofMillis(random.nextInt(500)));
    boolean restores = random.nextBoolean();
    if (restores) cluster.backup();
    runWithFaults(random);
    if (restores) {
      cluster.restore();
      runWithFaults(random);
    }
    cluster.verify();
    cluster.skip(DAY);

    PlainInterpreter plain = new PlainInterpreter();
    for (Program program : programs)
      assertThat(outcome(runOf(program))).isEqualTo(plain.outcome(program));
    List<String> effects = effects();
    assertThat(effects).containsExactlyInAnyOrderElementsOf(plain.effects.keySet());
    plain.effects.forEach((effect, earlier) ->
        assertThat(earlier)
            .as("before %s", effect)
            .allMatch(each -> effects.indexOf(each) < effects.indexOf(effect)));
    assertThat(cluster.parked()).isEmpty();
    cluster.verify();
  }

  private WorkflowRef<Program, String> runOf(Program program) {
    return cluster.workflow(Program.TYPE, "run-" + program.place());
  }

  private void runWithFaults(SplittableRandom random) {
    cluster.startFaults();
    cluster.run(Duration.ofSeconds(5 + random.nextInt(15)));
    cluster.heal();
  }

  private String outcome(WorkflowRef<Program, String> run) {
    RunInfo info = info(run);
    assertThat(info.phase()).as("%s", info).isIn(RunInfo.Phase.COMPLETED, RunInfo.Phase.FAILED);
    return info.problem().map(problem -> "failed: " + problem.text()).orElseGet(() -> result(run));
  }
}
