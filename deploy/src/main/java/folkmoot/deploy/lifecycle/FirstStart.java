package folkmoot.deploy.lifecycle;

import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Gets the AOT caches after the first start of a build, so that nobody waits for a training. A
 * process in the background trains with nodes of its own, and ends by itself.
 */
public final class FirstStart {
  /** A name instead of the class, because its package depends on this one. */
  private static final String ARCHIVES = "folkmoot.deploy.distribution.Archives";

  private FirstStart() {}

  /** Call it when the nodes serve. A failure to get the caches fails no start. */
  public static void trainIfFirst(Installation installation, Terminal terminal) {
    boolean isBuild = Files.exists(installation.buildMarker());
    boolean hasCaches =
        Files.exists(installation.nodeCache()) && Files.exists(installation.commandCache());
    if (!isBuild || hasCaches || !Files.isWritable(installation.folder())) return;
    try {
      trainInBackground(installation);
    } catch (IOException failed) {
      terminal.complain("no AOT caches, so nodes start more slowly: " + failed);
    }
  }

  private static void trainInBackground(Installation installation) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            "nice",
            Installation.java().toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            installation.classPath(installation.commandClassPath()),
            ARCHIVES,
            installation.folder().toString(),
            "--short");
    // It belongs to the installation, so it gets no settings, plug-ins or agents of a cluster.
    builder.environment().keySet().retainAll(Set.of("PATH", "LC_ALL"));
    builder
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(installation.folder().resolve("archives.log").toFile())
        .start();
  }
}
