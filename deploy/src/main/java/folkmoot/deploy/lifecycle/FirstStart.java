package folkmoot.deploy.lifecycle;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.terminal.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Gets the class-data archives from the first start after a build, so that nobody waits for a
 * training. The nodes list the classes that they load. When they serve, a process in the background
 * archives those classes, and ends by itself.
 */
public final class FirstStart {
  /** A name instead of the class, because its package depends on this one. */
  private static final String ARCHIVES = "folkmoot.deploy.distribution.Archives";

  private FirstStart() {}

  /**
   * Runs a start of nodes. A failure to get the archives never fails it.
   *
   * @param start returns when the nodes serve
   */
  public static <T> T around(Installation installation, Terminal terminal, Supplier<T> start) {
    boolean isFirst = Files.exists(installation.buildMarker()) && !installation.hasNodeArchive();
    File lists = installation.classLists().toFile();
    if (!isFirst || !(lists.mkdir() || lists.canWrite())) return start.get();
    boolean serves = false;
    try {
      T result = start.get();
      serves = true;
      return result;
    } finally {
      finish(installation, terminal, serves);
    }
  }

  /** The lists of nodes that never served lack most classes. */
  private static void finish(Installation installation, Terminal terminal, boolean serves) {
    try {
      if (serves) archiveInBackground(installation);
      else Folders.remove(installation.classLists());
    } catch (IOException failed) {
      terminal.complain("no class-data archives, so nodes start more slowly: " + failed);
    }
  }

  private static void archiveInBackground(Installation installation) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            "nice",
            Installation.java().toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            installation.classPath(installation.commandClassPath()),
            ARCHIVES,
            installation.folder().toString(),
            "--from-lists");
    // It belongs to the installation, and not to a cluster.
    builder.environment().remove("MOOT_HOME");
    builder
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(installation.folder().resolve("archives.log").toFile())
        .start();
  }
}
