package folkmoot.node.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The file that records a seed for each mutant: one a line, the seed and the mutant's name. */
final class MutantSeeds {
  /** The command that writes the file. */
  static final String REFRESH =
      "mvn -pl node/testkit -am test -Dtest=MutantSeedsTest -Dsurefire.failIfNoSpecifiedTests=false -Dfolkmoot.mutants=write";

  private static final Path FILE = Path.of("src", "test", "resources", "mutant-seeds.txt");

  private MutantSeeds() {}

  static long of(String mutant) {
    Long seed = read().get(mutant);
    if (seed != null) return seed;
    throw new AssertionError(
        "%s has no seed for the mutant \"%s\"; to record one, run:%n  %s"
            .formatted(FILE, mutant, REFRESH));
  }

  /** The seeds by the names of the mutants, in the order of the file. */
  static Map<String, Long> read() {
    Map<String, Long> seeds = new LinkedHashMap<>();
    try {
      for (String line : Files.readAllLines(FILE)) {
        String[] parts = line.split(" ", 2);
        seeds.put(parts[1], Long.valueOf(parts[0]));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return seeds;
  }

  static void write(Map<String, Long> seeds) throws IOException {
    Files.writeString(
        FILE,
        seeds.entrySet().stream()
            .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
            .collect(Collectors.joining()));
  }
}
