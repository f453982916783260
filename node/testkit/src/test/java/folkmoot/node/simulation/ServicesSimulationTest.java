package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Locks, streams and sagas are used under all faults. */
@Tag("slow")
@Tag("long")
class ServicesSimulationTest {
  private static final int SEEDS = 6;
  private static final GroupsSimulation.Plan PLAN = GroupsSimulation.Plan.withServices();
  private static final MutationTarget<GroupsSimulation.Plan> SIMULATION =
      new MutationTarget<>(PLAN, (seed, plan) -> GroupsSimulation.run(seed, plan).violations());

  @Test
  void everyServiceKeepsItsGuarantees() {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(seed -> GroupsSimulation.run(seed, PLAN))
            .toList();
    assertThat(reports)
        .allSatisfy(
            report -> assertThat(report.violations()).as("seed %d", report.seed()).isEmpty());
    assertThat(reports)
        .flatMap(report -> report.faults().keySet())
        .contains(
            "saga_completed",
            "saga_compensated",
            "saga_stuck",
            "cancelled_too_late",
            "lock_acquired",
            "write_fenced",
            "append",
            "crash");
    assertThat(GroupsSimulation.run(1, PLAN)).as("the same seed").isEqualTo(reports.get(0));
  }

  static Stream<MutantHunt> hunts() {
    return ServiceMutants.all().entrySet().stream()
        .map(each -> SIMULATION.hunt("services: " + each.getKey(), each.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
