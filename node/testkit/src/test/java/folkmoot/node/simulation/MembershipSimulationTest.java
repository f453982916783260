package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes are added, removed and wiped under all other faults. {@code -Dfolkmoot.membership.seeds=N}
 * runs the first so many.
 */
@Tag("slow")
@Tag("long")
class MembershipSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.membership.seeds", 10);
  private static final GroupsSimulation.Plan PLAN = GroupsSimulation.Plan.withMembershipChanges();
  private static final MutationTarget<GroupsSimulation.Plan> SIMULATION =
      new MutationTarget<>(PLAN, (seed, plan) -> GroupsSimulation.run(seed, plan).violations());

  @Test
  void nothingIsLostAndEveryMoveEnds() {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(seed -> GroupsSimulation.run(seed, PLAN))
            .toList();
    SortedMap<String, Integer> events = new TreeMap<>();
    for (Simulation.Report report : reports) {
      assertThat(report.violations()).as("seed %d", report.seed()).isEmpty();
      report.faults().forEach((kind, count) -> events.merge(kind, count, Integer::sum));
    }
    assertThat(events)
        .containsKeys(
            "node_added",
            "node_removed",
            "node_replaced",
            "disk_lost",
            "step_hit",
            "crash",
            "snapshot");
    assertThat(events.get("configuration")).isGreaterThan(5 * SEEDS);
    assertThat(GroupsSimulation.run(1, PLAN)).as("the same seed").isEqualTo(reports.get(0));
  }

  static Stream<MutantHunt> hunts() {
    return MembershipMutants.all().entrySet().stream()
        .map(each -> SIMULATION.hunt("membership: " + each.getKey(), each.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
