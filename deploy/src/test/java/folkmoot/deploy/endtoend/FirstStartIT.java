package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The first {@code moot up} after a build leaves the class-data archives for later starts. */
@Tag("long")
class FirstStartIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(1, "-Xlog:class+load:file=loaded::filecount=0");

  @Test
  void aStartThatServesLeavesArchivesAndOneThatFailsDoesNot() throws IOException {
    Installation built = copyOfBuild();
    Path moot = built.folder().resolve("bin/moot");

    assertThat(ground.mootOfVersion(moot, "up", "-n", "0").code()).isEqualTo(2);
    assertThat(built.classLists()).doesNotExist();
    assertThat(built.folder().resolve("archives.log")).doesNotExist();

    Said up = ground.mootOfVersion(moot, "up", "-n", "1");
    assertThat(up.code()).as(up.toString()).isZero();
    Poll.until("the lists are used up", () -> !Files.exists(built.classLists()));
    assertThat(built.folder().resolve("archives.log")).isEmptyFile();
    assertThat(built.commandArchive()).exists();

    assertThat(ground.mootOfVersion(moot, "down").code()).isZero();
    Said again = ground.mootOfVersion(moot, "up", "--quick-start");
    assertThat(again.code()).as(again.toString()).isZero();
    assertThat(ground.cluster().nodes().get(0).data().resolve("loaded"))
        .content()
        .contains("folkmoot.node.raft.RaftReplica source: shared objects file");
    // The options of the tests follow, and have it too.
    String pid = Files.readAllLines(ground.cluster().nodes().get(0).pidFile()).get(0);
    if (OS.LINUX.isCurrentOs())
      assertThat(Files.readString(Path.of("/proc", pid, "cmdline")).split("\0", -1))
          .filteredOn("-XX:TieredStopAtLevel=1"::equals)
          .hasSize(2);
    assertThat(built.classLists()).doesNotExist();
  }

  /** Returns the distribution as a build leaves it. */
  private static Installation copyOfBuild() throws IOException {
    Path from = ground.installation().folder();
    Path to = Files.createDirectory(ground.file("build")).toRealPath();
    for (String part : new String[] {"bin", "lib", "share", "built"}) {
      try (Stream<Path> files = Files.walk(from.resolve(part))) {
        for (Path file : files.toList())
          Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    return new Installation(to);
  }
}
