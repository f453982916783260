package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Knows the mutants of all simulations. {@code -Dfolkmoot.mutants=write} records their seeds, and
 * {@code -Dfolkmoot.mutants=count} prints how many seeds find each.
 */
class MutantSeedsTest {
  private static final int COUNTED = 50;

  /** With so many finds, 200 seeds miss a mutant in about one of a billion builds. */
  private static final int ENOUGH = 5;

  static List<MutantHunt> hunts() {
    return Stream.of(
            MutantsTest.hunts(),
            JournalMutantsTest.hunts(),
            SlowClusterTest.hunts(),
            CatalogMutantsTest.hunts(),
            MembershipSimulationTest.hunts(),
            ServicesSimulationTest.hunts(),
            SkippedPositionsTest.hunts(),
            PbftSimulationTest.hunts(),
            QuorumSimulationTest.hunts(),
            FounderSimulationTest.hunts(),
            SmallLinksTest.hunts(),
            StoreWorkloadsTest.hunts(),
            BundleSimulationTest.hunts(),
            TransactionSimulationTest.hunts(),
            RetryMutantsTest.hunts(),
            LateWritesTest.hunts(),
            KeptPromisesTest.hunts(),
            StagedLoadsTest.hunts(),
            BackupsTest.hunts(),
            ControlMutantsTest.hunts(),
            WorkflowMutantsTest.hunts(),
            SplitSeedsTest.hunts(),
            CombinedSimulationTest.hunts(),
            ProgressMutantsTest.hunts(),
            CatalogWriteSimulationTest.hunts(),
            RepairSimulationTest.hunts(),
            StampSimulationTest.hunts(),
            LateServiceCallsTest.hunts(),
            SplitStoriesTest.hunts(),
            ArchiveStoriesTest.hunts(),
            DamagedCopyStoriesTest.hunts(),
            EntitySimulationTest.hunts())
        .flatMap(all -> all)
        .toList();
  }

  /** The requests are no tests of their own, which every build would report as skipped. */
  @Test
  void eachMutantHasANameOfItsOwn() throws IOException {
    List<MutantHunt> hunts = hunts();
    assertThat(hunts).extracting(MutantHunt::mutant).doesNotHaveDuplicates();
    String request = System.getProperty("folkmoot.mutants", "");
    if (request.equals("write")) write(hunts);
    if (request.equals("count")) count(hunts);
  }

  private static void write(List<MutantHunt> hunts) throws IOException {
    MutantSeeds.write(
        hunts.parallelStream()
            .collect(
                Collectors.toMap(
                    MutantHunt::mutant,
                    hunt -> hunt.run().seed(),
                    (first, second) -> first,
                    LinkedHashMap::new)));
  }

  /** {@code -Dfolkmoot.mutant=TEXT} counts only those whose names have that text. */
  private static void count(List<MutantHunt> hunts) {
    String part = System.getProperty("folkmoot.mutant", "");
    List<MutantHunt> named = hunts.stream().filter(hunt -> hunt.mutant().contains(part)).toList();
    assertThat(named).as("the mutants with \"%s\" in their names", part).isNotEmpty();
    assertThat(named.parallelStream().filter(MutantSeedsTest::isRare).toList())
        .as("the mutants that fewer than %d of %d seeds find", ENOUGH, COUNTED)
        .isEmpty();
  }

  private static boolean isRare(MutantHunt hunt) {
    long finds = hunt.finds(COUNTED);
    System.out.printf("| %s | %d of %d |%n", hunt, finds, COUNTED);
    return finds < ENOUGH;
  }
}
