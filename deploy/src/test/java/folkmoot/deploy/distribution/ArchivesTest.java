package folkmoot.deploy.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivesTest {
  @TempDir Path folder;

  @Test
  void aBuildKeepsTheArchivesUntilAJarChanges() throws IOException {
    Installation installation = new Installation(folder);
    Path libraries = Files.createDirectory(installation.libraries());
    Files.writeString(libraries.resolve("tools.classpath"), "a.jar\n");
    Files.writeString(libraries.resolve("a.jar"), "old");
    Archives.removeIfOutdated(installation);
    List<Path> made =
        List.of(installation.commandCache(), installation.nodeCache(), folder.resolve("trained"));
    for (Path file : made) Files.createFile(file);

    Archives.removeIfOutdated(installation);
    assertThat(made).allSatisfy(file -> assertThat(file).exists());

    Files.writeString(libraries.resolve("a.jar"), "changed");
    Archives.removeIfOutdated(installation);
    assertThat(made).allSatisfy(file -> assertThat(file).doesNotExist());
  }
}
