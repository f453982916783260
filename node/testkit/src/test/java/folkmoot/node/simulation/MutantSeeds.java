package folkmoot.node.simulation;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The file that saves a build the search: each line has a seed and the name of the mutant that it
 * found. A line that is missing or out of date costs only time. If a mutant has several lines, the
 * last one counts.
 */
final class MutantSeeds {
  private static final Path FILE = Path.of("src", "test", "resources", "mutant-seeds.txt");

  /** Gets the lines that a build has missed. {@code .ci/reports.py} prints how to add them. */
  private static final Path PROPOSED = Path.of("target", "new-mutant-seeds.txt");

  private MutantSeeds() {}

  static Optional<Long> of(String mutant) {
    return Optional.ofNullable(read().get(mutant));
  }

  /** The seeds by the names of the mutants. */
  private static Map<String, Long> read() {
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

  static synchronized void propose(String mutant, long seed) {
    try {
      Files.writeString(PROPOSED, seed + " " + mutant + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void write(Map<String, Long> seeds) throws IOException {
    Files.writeString(
        FILE,
        seeds.entrySet().stream()
            .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
            .collect(Collectors.joining()));
  }
}
