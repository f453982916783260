package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The search for a seed with which a simulation finds a mutant.
 *
 * <p>The mutants of each subject are in these classes:
 *
 * <ul>
 *   <li><b>Raft:</b> {@code CommitMutants}, {@code ReadMutants}, …
 *   <li><b>membership, services, PBFT:</b> {@code MembershipMutants}, {@code ServiceMutants},
 *       {@code PbftMutants}.
 *   <li><b>quorum keyspaces:</b> {@code QuorumMutants}, {@code QuorumMoveMutants}.
 *   <li><b>{@code locks}, {@code merge}:</b> {@code StoreWorkloadsTest}.
 *   <li><b>bundles, transactions, entities:</b> {@code BundleSimulationTest}, {@code
 *       TransactionSimulationTest}, {@code EntitySimulationTest}.
 *   <li><b>the retries of clients:</b> {@code RetryMutantsTest}.
 *   <li><b>restores, rollouts, events and erasures of entities:</b> {@code ControlMutantsTest}.
 *   <li><b>workflows:</b> {@code WorkflowMutantsTest}.
 *   <li><b>late attempts, played step by step:</b> {@code LateWritesTest}, {@code
 *       StampSimulationTest}, {@code LateServiceCallsTest}.
 *   <li><b>loads beside the log, played step by step:</b> {@code StagedLoadsTest}.
 *   <li><b>a damaged copy that is ahead, played step by step:</b> {@code DamagedCopyStoriesTest}.
 *   <li><b>competing changes of the catalog, played step by step:</b> {@code
 *       CatalogWriteSimulationTest}.
 *   <li><b>repairs, played step by step:</b> {@code RepairSimulationTest}.
 *   <li><b>splits: the copying and the switch:</b> {@code SplitSeedsTest}.
 *   <li><b>splits: tokens, watches, sagas and repeated requests, played step by step:</b> {@code
 *       SplitStoriesTest}.
 *   <li><b>the log archive, played step by step:</b> {@code ArchiveStoriesTest}.
 *   <li><b>lists in the heartbeats of nodes:</b> {@code HeartbeatStoriesTest}.
 *   <li><b>sick nodes, played step by step:</b> {@code SickNodeMutantsTest}, {@code
 *       HangingDiskStoriesTest}, {@code FarNodeTest}.
 *   <li><b>wrong clocks, played step by step:</b> {@code ClockStoriesTest}.
 *   <li><b>faults that need several workloads:</b> {@code CombinedSimulationTest}.
 *   <li><b>splits and moves that do not get on:</b> {@code ProgressMutantsTest}.
 *   <li><b>flow control and late answers:</b> {@code FlowMutantsTest}, {@code SmallLinksTest}.
 *   <li><b>a wiped founder, which must rejoin its former cluster:</b> {@code
 *       FounderSimulationTest}.
 * </ul>
 *
 * <p>CRDT types have mutants of their own in {@code crdt/src/test/java/folkmoot/crdt}.
 *
 * @param mutant its name
 * @param suits chooses the seeds that are tried
 * @param broken runs a seed with the mutant, and returns the violations
 * @param sound runs the same seed without it
 */
record MutantHunt(
    String mutant,
    LongPredicate suits,
    LongFunction<List<String>> broken,
    LongFunction<List<String>> sound) {
  private static final int MOST_SEEDS = 200;

  /** The search ends here, also if no seed suits. */
  private static final long LAST_SEED = 1_000_000;

  /** A seed that finds the mutant, and the first violation. */
  record Found(long seed, String violation) {}

  /**
   * Finds the mutant by its recorded seed, or else by one of the first that suit.
   *
   * @throws AssertionError if none finds it, or if that seed also fails without the mutant
   */
  Found run() {
    Found found =
        MutantSeeds.of(mutant)
            .flatMap(this::tryOn)
            .or(() -> seeds(MOST_SEEDS).mapToObj(this::tryOn).flatMap(Optional::stream).findFirst())
            .orElseThrow(() ->
                new AssertionError(
                    "none of %d seeds finds the mutant \"%s\"; see \"Add a mutant\" in docs/simulator.md"
                        .formatted(MOST_SEEDS, mutant)));
    System.out.printf("| %s | %d | %s |%n", mutant, found.seed(), found.violation());
    if (!MutantSeeds.of(mutant).equals(Optional.of(found.seed())))
      MutantSeeds.propose(mutant, found.seed());
    return found;
  }

  /** Returns how many of the first seeds that suit find the mutant. */
  long finds(int seeds) {
    return seeds(seeds).filter(seed -> tryOn(seed).isPresent()).count();
  }

  @Override
  public String toString() {
    return mutant;
  }

  private LongStream seeds(int count) {
    return LongStream.rangeClosed(1, LAST_SEED).filter(suits).limit(count);
  }

  private Optional<Found> tryOn(long seed) {
    List<String> violations = broken.apply(seed);
    if (violations.isEmpty()) return Optional.empty();
    assertThat(sound.apply(seed)).as("seed %d, without the mutant \"%s\"", seed, mutant).isEmpty();
    return Optional.of(new Found(seed, violations.get(0)));
  }
}
