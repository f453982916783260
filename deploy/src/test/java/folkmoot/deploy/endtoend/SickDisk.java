package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Makes the disks of nodes ill, through the library {@code bench/illness/sick_disk.c}. */
final class SickDisk {
  private final Path library;
  private final Path control;

  /** Compiles the library into the folder of the nodes. */
  SickDisk(Path home) throws IOException, InterruptedException {
    library = Files.createDirectories(home).resolve("sick_disk.so");
    control = home.resolve("illness");
    ProcessBuilder compiler =
        new ProcessBuilder(
            "cc",
            "-shared",
            "-fPIC",
            "-o",
            library.toString(),
            "bench/illness/sick_disk.c",
            "-ldl");
    try {
      assertThat(compiler.start().waitFor()).as("the exit code of cc").isZero();
    } catch (IOException missing) {
      assumeTrue(System.getenv("REQUIRE_TOOLS") != null, "cc is not installed");
      throw missing;
    }
  }

  /** Returns the settings of a node that can fall ill. */
  Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library.toString(), "SICK_DISK", control.toString());
  }

  /** Takes a line as the first comment of the library describes it. */
  void infect(String illness) throws IOException {
    Files.writeString(control, illness);
  }

  /** Returns how many calls have met an illness so far. */
  long hits() {
    return control.resolveSibling("illness.hits").toFile().length();
  }

  void cure() throws IOException {
    Files.deleteIfExists(control);
  }
}
