package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.entity.EntityRules;
import folkmoot.testkit.BrokenRules;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Runs random programs under faults, and compares them with a plain interpreter. The seed decides
 * whether a split, a rollout and a restore come in between.
 */
public final class Programs extends Flows {
  private final SplittableRandom random;
  private final List<Program> programs;
  private WorkflowType<Program, String> type = Program.OLDER;

  private Programs(long seed) {
    random = new SplittableRandom(seed);
    programs =
        IntStream.range(0, 4)
            .mapToObj(number -> new Program(random.nextLong(), "p" + number, 4))
            .toList();
  }

  /** Runs one seed, and throws an {@link AssertionError} at the first violation. */
  public static void judge(long seed, EntityRules rules) {
    Programs run = new Programs(seed);
    try {
      run.cluster =
          BrokenRules.start(run.builder(Program.OLDER).seed(seed).activities(run.worker()), rules);
      run.play();
      run.compare();
    } finally {
      run.close();
    }
  }

  private void play() {
    cluster.pauseEntities();
    for (Program program : programs) cluster.await(runOf(program).start(program));
    cluster.resumeEntities();
    cluster.run(Duration.ofMillis(random.nextInt(500)));
    boolean restores = random.nextBoolean();
    if (restores) cluster.backup();
    runWithFaults();
    if (restores) {
      cluster.restore();
      runWithFaults();
    }
    cluster.verify();
    cluster.skip(DAY);
  }

  private void runWithFaults() {
    int millis = 5000 + 1000 * random.nextInt(15);
    if (random.nextInt(3) == 0) cluster.split(4);
    cluster.startFaults();
    if (type.equals(Program.OLDER) && random.nextInt(3) == 0) {
      cluster.run(Duration.ofMillis(random.nextInt(3000)));
      type = Program.NEWER;
      cluster.deploy(type);
    } else cluster.run(Duration.ofMillis(millis));
    cluster.heal();
  }

  private void compare() {
    PlainInterpreter plain = new PlainInterpreter();
    for (Program program : programs)
      assertThat(outcome(runOf(program))).isEqualTo(plain.outcome(program));
    List<String> effects = effects();
    assertThat(effects).as("effects").containsExactlyInAnyOrderElementsOf(plain.effects.keySet());
    plain.effects.forEach((effect, earlier) ->
        assertThat(earlier)
            .as("before %s", effect)
            .allMatch(each -> effects.indexOf(each) < effects.indexOf(effect)));
    assertThat(cluster.parked()).isEmpty();
    cluster.verify();
  }

  private WorkflowRef<Program, String> runOf(Program program) {
    return cluster.workflow(type, "run-" + program.place());
  }

  private String outcome(WorkflowRef<Program, String> run) {
    RunInfo info = info(run);
    assertThat(info.phase()).as("%s", info).isIn(RunInfo.Phase.COMPLETED, RunInfo.Phase.FAILED);
    return info.problem().map(problem -> "failed: " + problem.text()).orElseGet(() -> result(run));
  }
}
