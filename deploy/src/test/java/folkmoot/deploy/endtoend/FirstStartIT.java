package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The first {@code moot up} after a build leaves the AOT caches for later starts. */
@Tag("long")
@Tag("alone")
class FirstStartIT {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.forNodes(1, "-Xlog:class+load:file=loaded::filecount=0");

  @Test
  void aStartThatServesLeavesArchivesAndOneThatFailsDoesNot() throws IOException {
    Installation built = copyOfBuild();
    Path moot = built.folder().resolve("bin/moot");

    assertThat(ground.mootOfVersion(moot, "up", "-n", "0").code()).isEqualTo(2);
    assertThat(built.folder().resolve("archives.log")).doesNotExist();

    Said up = ground.mootOfVersion(moot, "up", "-n", "1");
    assertThat(up.code()).as(up.toString()).isZero();
    // The training needs nothing of this cluster.
    assertThat(ground.mootOfVersion(moot, "down", "--wipe").code()).isZero();
    Path log = built.folder().resolve("archives.log");
    Poll.until(
        "the command has a cache", () -> Files.exists(built.commandCache()) || Files.size(log) > 0);
    Poll.until(
        "the nodes have a cache", () -> Files.exists(built.nodeCache()) || Files.size(log) > 0);
    assertThat(log).isEmptyFile();
    Files.delete(log);

    Said again = ground.mootOfVersion(moot, "up", "-n", "1", "--quick-start");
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
    assertThat(log).doesNotExist();

    assertThat(output(moot, "-Xlog:class+load", "help"))
        .contains("command.Commands source: shared objects file");
    for (String other :
        List.of(
            "-XX:-UseCompactObjectHeaders",
            "-XX:+UseZGC",
            "-Xmx40g",
            "--add-modules=java.instrument",
            "-Xshare:off"))
      assertThat(output(built.nodeLauncher(), other, "--dry-run")).as(other).isEmpty();
  }

  /** Returns what a launcher says whose JVM has this option, apart from the note of that. */
  private static String output(Path launcher, String option, String word) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(launcher.toString(), word).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JDK_JAVA_OPTIONS", option);
    byte[] said = builder.start().getInputStream().readAllBytes();
    return new String(said, StandardCharsets.UTF_8).replaceAll("(?m)^.*Picked up .*\n", "");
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
