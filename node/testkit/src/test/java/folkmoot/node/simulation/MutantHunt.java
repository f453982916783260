package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The search for a seed with which a simulation finds a mutant.
 *
 * @param mutant its name
 * @param broken runs a seed with the mutant, and returns the violations
 * @param sound runs the same seed without it
 */
record MutantHunt(
    String mutant, LongFunction<List<String>> broken, LongFunction<List<String>> sound) {
  /** A build tries so many seeds when the recorded one does not find the mutant. */
  private static final int SPARE = 50;

  /** So many seeds run side by side; the lowest of them that finds the mutant counts. */
  private static final int BATCH = 2 * Runtime.getRuntime().availableProcessors();

  /** A seed that finds the mutant, and the first violation. */
  record Found(long seed, String violation) {}

  /**
   * Finds the mutant by its recorded seed, or by one of the first few.
   *
   * @throws AssertionError if none of them finds it; the message names the command that searches on
   */
  void run() {
    long recorded = MutantSeeds.of(mutant);
    Found found = find(recorded, SPARE).orElseThrow(() -> new AssertionError(notFound(recorded)));
    System.out.printf(
        "| %s | %d%s | %s |%n",
        mutant,
        found.seed(),
        found.seed() == recorded ? "" : " (recorded: %d)".formatted(recorded),
        found.violation());
  }

  private String notFound(long recorded) {
    return "neither the recorded seed %d nor the first %d seeds find the mutant \"%s\"; to search more of them and to record one, run:%n  %s"
        .formatted(recorded, SPARE, mutant, MutantSeeds.REFRESH);
  }

  /**
   * Searches for a seed that finds the mutant, and proves that without the mutant it finds nothing.
   *
   * @param first the seed that is tried before all others
   * @param others the number of other seeds, from 1 on
   */
  Optional<Found> find(long first, int others) {
    Optional<Found> found = violation(first);
    for (long from = 1; from <= others && found.isEmpty(); from += BATCH) {
      found =
          LongStream.range(from, from + BATCH)
              .parallel()
              .mapToObj(this::violation)
              .flatMap(Optional::stream)
              .findFirst();
    }
    found.ifPresent(
        by -> assertThat(sound.apply(by.seed())).as("seed %d, no mutant", by.seed()).isEmpty());
    return found;
  }

  @Override
  public String toString() {
    return mutant;
  }

  private Optional<Found> violation(long seed) {
    return broken.apply(seed).stream().findFirst().map(violation -> new Found(seed, violation));
  }
}
