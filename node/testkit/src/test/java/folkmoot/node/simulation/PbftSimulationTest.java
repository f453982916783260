package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.PbftMutants.PbftMutant;
import folkmoot.node.simulation.machine.SimulatedNetwork.Weather;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * PBFT groups with members that lie, under crashes, partitions and lost messages. The simulation
 * must find each of the {@link PbftMutants}, too: one that does not proves nothing.
 */
@Tag("slow")
@Tag("long")
class PbftSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.simulation.pbft.seeds", 30);

  /** Under random faults, a group orders too few batches for the start of its log to move. */
  private static final PbftSimulation.Plan BUSY =
      PbftSimulation.Plan.usual().only(Selection.ALL.withFaults(List.of()));

  private static SortedMap<Long, Simulation.Report> reports;

  @BeforeAll
  static void simulate() throws InterruptedException {
    SeedRunner.Run run = (seed, trace) -> PbftSimulation.run(seed, PbftSimulation.Plan.usual());
    int cores = Runtime.getRuntime().availableProcessors();
    reports = SeedRunner.start(1, SEEDS, run, cores, report -> {}).await();
  }

  @Test
  void noPromiseIsBrokenAndEveryUserIsServed() {
    assertThat(reports).hasSize(SEEDS);
    assertThat(reports.values())
        .allSatisfy(report ->
            assertThat(report.violations())
                .as("deploy/moot simulate --strategy pbft --seeds %d --trace", report.seed())
                .isEmpty());
  }

  /** A gateway that heard too few members has sent writes to the primary, and has repeated them. */
  @Test
  void aNodeAsksTheGroupItself() {
    for (long seed : new long[] {100_068, 100_182})
      assertThat(PbftSimulation.run(seed, PbftSimulation.Plan.usual()).violations()).isEmpty();
  }

  /** No client is waiting. In the second seed, the others need the vote of that member. */
  @Test
  void aMemberThatHadNoRoomForABatchSoonAsksForIt() {
    for (long seed : new long[] {41_147, 41_662})
      assertThat(PbftSimulation.run(seed, PbftSimulation.Plan.usual()).violations()).isEmpty();
  }

  /**
   * The member gave up first, and then asked for a state that its empty batches had left behind.
   */
  @Test
  void aMemberWaitsForTheStateWhileASlowGroupComesCloserToIt() {
    assertThat(PbftSimulation.run(115, PbftSimulation.Plan.usual()).violations()).isEmpty();
  }

  @Test
  void membersRestartAndChangeViewsWhileTheStartOfTheirLogMoves() {
    int viewChanges = 0;
    for (long seed = 1; seed <= SEEDS / 5; seed++) {
      Simulation.Report report = PbftSimulation.runWithRestarts(seed, BUSY);
      assertThat(report.violations()).as("seed %d", seed).isEmpty();
      viewChanges += report.termsLed();
    }
    assertThat(viewChanges).isGreaterThan(SEEDS / 5);
  }

  /**
   * A restatement repeats the proposals of a NEW-VIEW that is not durable yet, and a node joins
   * again with a new copy. The judge took both for mistakes.
   */
  @Test
  void aLogMayRepeatOldProposalsAndThatOfAJoiningNodeMayBeDeleted() {
    assertThat(PbftSimulation.runWithRestarts(52, BUSY).violations()).isEmpty();
    for (long seed : new long[] {54, 56})
      assertThat(PbftSimulation.run(seed, PbftSimulation.Plan.usual()).violations()).isEmpty();
  }

  /** A fault that never comes about tests nothing. */
  @Test
  void everyKindOfFaultComesAbout() {
    SortedMap<String, Integer> faults = new TreeMap<>();
    for (Simulation.Report report : reports.values())
      report.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
    assertThat(faults)
        .containsKeys("crash", "crash_of_all", "crash_between_views", "process_kill", "pause")
        .containsKeys("slow_disk", "hanging_disk", "failed_sync", "torn_write", "graceful_stop")
        .containsKeys("partition", "loss", "duplication", "reordering", "convicted")
        .containsKeys(
            "exchange_done", "exchange_redirected", "exchange_undone", "crash_in_exchange")
        .containsKeys("member_dies", "joining_node_dies", "lost_disk", "long_sleep");
    assertThat(reports.values()).anySatisfy(each -> assertThat(each.termsLed()).isGreaterThan(3));
  }

  @Test
  void theSameSeedTakesTheSameSteps() {
    for (long seed = 1; seed <= 2; seed++)
      assertThat(PbftSimulation.run(seed, PbftSimulation.Plan.usual()))
          .isEqualTo(reports.get(seed));
  }

  static Stream<MutantHunt> hunts() {
    PbftSimulation.Plan usual = PbftSimulation.Plan.usual();
    PbftMutant impatient = PbftMutants.ofSlowNetworks();
    MutationTarget<PbftSimulation.Plan> slow =
        new MutationTarget<>(
            PbftSimulation.Plan.of(Duration.ofSeconds(50)).withNodes(4).withFixedMembers(),
            (seed, plan) ->
                PbftSimulation.runWith(seed, plan, new Weather(0, 0, 0, 100)).violations());
    // Under random faults a group orders too few batches for a member to miss a checkpoint.
    PbftMutant gullible = PbftMutants.ofStateTransfers();
    MutationTarget<PbftSimulation.Plan> forgetful =
        new MutationTarget<>(
                usual.withNodes(4).withFixedMembers().only(Selection.ALL.withFaults(List.of())),
                (seed, plan) -> PbftSimulation.runWithAbsences(seed, plan).violations())
            .on(PbftSimulation::keepsNoBatches);
    MutationTarget<PbftSimulation.Plan> restarting =
        new MutationTarget<>(
            BUSY, (seed, plan) -> PbftSimulation.runWithRestarts(seed, plan).violations());
    return Stream.of(
            PbftMutants.ofLogStarts().stream()
                .map(mutant -> restarting.hunt(mutant.toString(), mutant.rules())),
            hunts(usual.withFixedMembers(), PbftMutants.all()),
            Stream.of(slow.hunt(impatient.toString(), impatient.rules())),
            Stream.of(forgetful.hunt(gullible.toString(), gullible.rules())),
            hunts(usual, PbftMutants.ofExchanges()))
        .flatMap(all -> all);
  }

  private static Stream<MutantHunt> hunts(PbftSimulation.Plan sound, List<PbftMutant> mutants) {
    MutationTarget<PbftSimulation.Plan> simulation =
        new MutationTarget<>(sound, (seed, plan) -> PbftSimulation.run(seed, plan).violations());
    return mutants.stream().map(mutant -> simulation.hunt(mutant.toString(), mutant.rules()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
