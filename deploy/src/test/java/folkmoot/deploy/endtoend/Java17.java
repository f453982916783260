package folkmoot.deploy.endtoend;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the Java on which the nodes of the previous release run. */
final class Java17 {
  private static final Path INSTALLED = Path.of("/usr/lib/jvm");

  private Java17() {}

  /** Returns its folder. Without one, the test is skipped, or fails under {@code REQUIRE_TOOLS}. */
  static Path home() {
    String named = System.getenv("JAVA_HOME_17");
    if (named != null && !named.isEmpty()) {
      if (isJava17(Path.of(named))) return Path.of(named);
      throw new AssertionError("JAVA_HOME_17 must name the folder of a Java 17, not " + named);
    }
    Optional<Path> found = installed();
    String needed = "Java 17 is in " + INSTALLED + ", or JAVA_HOME_17 names it";
    assumeTrue(found.isPresent() || System.getenv("REQUIRE_TOOLS") != null, needed);
    return found.orElseThrow(() -> new AssertionError(needed));
  }

  private static Optional<Path> installed() {
    if (!Files.isDirectory(INSTALLED)) return Optional.empty();
    try (Stream<Path> folders = Files.list(INSTALLED)) {
      return folders.sorted().filter(Java17::isJava17).findFirst();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static boolean isJava17(Path folder) {
    Path release = folder.resolve("release");
    try {
      return Files.isExecutable(folder.resolve("bin/java"))
          && Files.exists(release)
          && Files.readString(release).contains("JAVA_VERSION=\"17");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
