package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each mutant has a recorded seed; {@code -Dfolkmoot.mutants=write} searches and records them. */
class MutantSeedsTest {
  private static final int MOST_SEEDS = 10_000;

  @Test
  void eachMutantHasOne() throws IOException {
    List<MutantHunt> hunts =
        Stream.of(
                MutantsTest.hunts(),
                JournalMutantsTest.hunts(),
                CatalogMutantsTest.hunts(),
                MembershipSimulationTest.hunts(),
                ServicesSimulationTest.hunts(),
                PbftSimulationTest.hunts(),
                QuorumSimulationTest.hunts(),
                FounderSimulationTest.hunts(),
                StoreWorkloadsTest.hunts(),
                EntitySimulationTest.hunts())
            .flatMap(all -> all)
            .toList();
    if (System.getProperty("folkmoot.mutants", "").equals("write")) MutantSeeds.write(find(hunts));
    assertThat(MutantSeeds.read().keySet())
        .as("the mutants that have a seed; to record them, run: %s", MutantSeeds.REFRESH)
        .containsExactlyElementsOf(hunts.stream().map(MutantHunt::mutant).toList());
  }

  /** A recorded seed stays if it still finds its mutant. */
  private static Map<String, Long> find(List<MutantHunt> hunts) {
    Map<String, Long> recorded = MutantSeeds.read();
    List<Optional<MutantHunt.Found>> found =
        hunts.parallelStream()
            .map(hunt -> hunt.find(recorded.getOrDefault(hunt.mutant(), 1L), MOST_SEEDS))
            .toList();
    Map<String, Long> seeds = new LinkedHashMap<>();
    for (int i = 0; i < hunts.size(); i++) {
      String mutant = hunts.get(i).mutant();
      found.get(i).ifPresent(by -> seeds.put(mutant, by.seed()));
    }
    return seeds;
  }
}
