package folkmoot.pekko;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An application that uses no lease and no projection lacks those modules of Pekko. */
class OptionalModulesTest {
  @Test
  void onlyTheLeaseNeedsCoordination() throws IOException {
    assertThat(classesThatName("pekko/coordination/", "folkmoot/pekko/FolkmootLease"))
        .containsExactly("FolkmootLease");
  }

  @Test
  void onlyProjectionsNeedTheirModule() throws IOException {
    assertThat(
            classesThatName(
                "pekko/projection/",
                "folkmoot/pekko/FolkmootProjection",
                "folkmoot/pekko/ProjectionRun",
                "folkmoot/pekko/ScalaProjection"))
        .containsExactly("FolkmootProjection", "ProjectionRun", "ScalaProjection");
  }

  private static Set<String> classesThatName(String... internalNames) throws IOException {
    List<Path> files;
    try (Stream<Path> listed = Files.list(Path.of("target/classes/folkmoot/pekko"))) {
      files = listed.toList();
    }
    Set<String> found = new TreeSet<>();
    for (Path file : files)
      if (Stream.of(internalNames).anyMatch(Files.readString(file, ISO_8859_1)::contains))
        found.add(file.getFileName().toString().replaceAll("[$.].*", ""));
    return found;
  }
}
