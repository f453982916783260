package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.QuorumMutants.QuorumMutant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The engine of quorum keyspaces keeps its promises in the simulation, and broken rules do not. */
@Tag("slow")
@Tag("long")
class QuorumSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.simulation.quorum.seeds", 25);

  private static SortedMap<Long, Simulation.Report> reports;

  @BeforeAll
  static void simulate() throws InterruptedException {
    SeedRunner.Run run = (seed, trace) -> QuorumSimulation.run(seed, QuorumSimulation.Plan.usual());
    int cores = Runtime.getRuntime().availableProcessors();
    reports = SeedRunner.start(1, SEEDS, run, cores, report -> {}).await();
  }

  @Test
  void noWriteIsLostAndNothingComesBack() {
    assertThat(reports).hasSize(SEEDS);
    assertThat(reports.values())
        .allSatisfy(report ->
            assertThat(report.violations())
                .as("deploy/moot simulate --strategy quorum --seeds %d --trace", report.seed())
                .isEmpty());
  }

  @Test
  void aReportTellsWritesFromReadsAndUnknownOutcomes() {
    assertThat(reports.values())
        .anyMatch(report -> report.unknown() > 0)
        .allMatch(report -> report.acknowledged() + report.unknown() < report.operations());
  }

  /** A fault that never comes about tests nothing. */
  @Test
  void everyKindOfFaultComesAbout() {
    SortedMap<String, Integer> faults = new TreeMap<>();
    for (Simulation.Report report : reports.values())
      report.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
    assertThat(faults)
        .containsKeys("crash", "crash_of_all", "process_kill", "pause", "lost_disk", "late_frame")
        .containsKeys("slow_disk", "hanging_disk", "full_disk", "graceful_stop", "clock_jump")
        .containsKeys("copy_added", "copy_removed", "copy_exchanged", "lost_node")
        .containsKeys("move_ended", "move_undone", "move_redirected")
        .containsKeys("partition", "loss", "duplication", "reordering");
  }

  @Test
  void theSameSeedTakesTheSameSteps() {
    for (long seed = 1; seed <= 2; seed++)
      assertThat(QuorumSimulation.run(seed, QuorumSimulation.Plan.usual()))
          .isEqualTo(reports.get(seed));
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
            hunts(QuorumMutants.all(), false, seed -> true),
            hunts(QuorumMutants.ofClocks(), false, QuorumSimulation::hasClockJumps),
            hunts(QuorumMoveMutants.all(), true, seed -> true))
        .flatMap(all -> all);
  }

  private static Stream<MutantHunt> hunts(
      List<QuorumMutant> mutants, boolean moves, LongPredicate seeds) {
    QuorumSimulation.Plan sound = QuorumSimulation.Plan.usual().withMoves(moves);
    MutationTarget<QuorumSimulation.Plan> target =
        new MutationTarget<>(sound, (seed, plan) -> QuorumSimulation.run(seed, plan).violations());
    return mutants.stream().map(mutant -> target.on(seeds).hunt(mutant.toString(), mutant.rules()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
