package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Nodes that keep many groups, as the seed draws what befalls them. {@code
 * -Dfolkmoot.groups.seeds=N} runs the first so many.
 */
@Tag("slow")
@Tag("long")
class GroupsSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.groups.seeds", 28);

  private static List<Simulation.Report> reports;

  @BeforeAll
  static void simulate() {
    reports =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .mapToObj(seed -> GroupsSimulation.run(seed, GroupsSimulation.Plan.usual()))
            .toList();
  }

  @Test
  void nothingIsBrokenAndNothingIsLeftUndone() {
    String failures =
        reports.stream()
            .filter(report -> !report.violations().isEmpty())
            .map(GroupsSimulationTest::readable)
            .collect(Collectors.joining("%n%n".formatted()));
    assertThat(failures).as("what was found wrong").isEmpty();
    assertThat(reports).allSatisfy(report -> assertThat(report.undecided()).isEmpty());
    assertThat(reports).allSatisfy(report -> assertThat(report.acknowledged()).isPositive());
  }

  /** What never comes about tests nothing. */
  @Test
  void groupsComeAndGoWhileFaultsRage() {
    assertThat(
            reports.stream()
                .mapToInt(report -> report.faults().getOrDefault("keyspace_created", 0))
                .sum())
        .isGreaterThan(SEEDS);
    assertThat(
            reports.stream()
                .mapToInt(report -> report.faults().getOrDefault("keyspace_dropped", 0))
                .sum())
        .isGreaterThan(SEEDS / 2);
    assertThat(
            reports.stream()
                .mapToInt(report -> report.faults().getOrDefault("copy_deleted", 0))
                .sum())
        .isGreaterThan(SEEDS);
    SortedMap<String, Integer> faults = new TreeMap<>();
    for (Simulation.Report report : reports) {
      report.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
    }
    assertThat(faults)
        .containsKeys("crash", "failed_sync", "bit_rot", "repaired", "damaged_state", "rebuilt")
        .containsKeys("partition", "pause", "graceful_stop", "closed", "snapshot", "compaction");
  }

  @Test
  void theSameSeedTakesTheSameSteps() {
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(GroupsSimulation.run(seed, GroupsSimulation.Plan.usual()))
          .isEqualTo(reports.get((int) seed - 1));
    }
  }

  /** {@code -Dfolkmoot.groups.seed=N} tells all that happens in one seed. */
  @Test
  @EnabledIfSystemProperty(named = "folkmoot.groups.seed", matches = "[0-9]+")
  void tellsOneSeed() {
    long seed = Long.getLong("folkmoot.groups.seed");
    Simulation.Report told =
        GroupsSimulation.run(seed, GroupsSimulation.Plan.usual(), Optional.of(System.out::println));
    assertThat(told.violations()).isEmpty();
  }

  private static String readable(Simulation.Report report) {
    return "seed %d: %s%n%s, faults %s%n%s%nto see it again: -Dfolkmoot.groups.seed=%d"
        .formatted(
            report.seed(),
            report.violations(),
            report.conditions(),
            report.faults(),
            String.join(System.lineSeparator(), report.trace()),
            report.seed());
  }
}
