package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import folkmoot.node.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A released version: its sources from the history of this repository, built by its launcher. */
final class Release {
  private static final long UNPACKING_SECONDS = Poll.PATIENCE.toSeconds();

  /** Longer than a command may take: on a busy machine the build takes minutes. */
  private static final long BUILD_SECONDS = 900;

  private Release() {}

  /** Returns the launcher of the latest release, which is the only one that tests run. */
  static Path previous() throws IOException, InterruptedException {
    return launcher(previousCommit());
  }

  /** Returns the variables with which a launcher runs the previous release on {@link Java17}. */
  static Map<String, String> javaOf(Path launcher) {
    return launcher.endsWith(Path.of("releases", previousCommit(), "deploy/moot"))
        ? Map.of("JAVA_HOME", Java17.home().toString())
        : Map.of();
  }

  static String previousCommit() {
    try (InputStream file = Release.class.getResourceAsStream("/previous-release")) {
      return new String(file.readAllBytes(), UTF_8).strip();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Unpacks and builds the sources of a commit, unless an earlier run has done so.
   *
   * @return its {@code deploy/moot}
   */
  static Path launcher(String commit) throws IOException, InterruptedException {
    Path root = Path.of(System.getProperty("moot.launcher")).getParent().getParent();
    Path folder = root.resolve("deploy/target/releases").resolve(commit);
    Path launcher = folder.resolve("deploy/moot");
    Path archive = folder.resolve("sources.tar");
    // The archive goes last: while it is there, the sources may be incomplete.
    if (!Files.exists(launcher) || Files.exists(archive)) unpack(commit, root, folder, archive);
    if (!Files.exists(folder.resolve("deploy/target/folkmoot/built"))) allowWarnings(folder);
    // The launcher builds what is not built yet, whatever the command.
    if (!succeeds(BUILD_SECONDS, folder, launcher.toString(), "help"))
      throw new AssertionError("commit " + commit + " is not built by " + launcher);
    return launcher;
  }

  /** Returns the newest format of the release that this launcher has built. */
  static int format(Path launcher) throws IOException, ReflectiveOperationException {
    try (URLClassLoader released = classes(launcher, "folkmoot-protocol-*.jar")) {
      return released.loadClass("folkmoot.protocol.Release").getField("LEVEL").getInt(null);
    }
  }

  /** Returns the {@code java.library.path} of the nodes of a launcher, which tells them apart. */
  static String nativeLibraries(Path launcher) throws IOException {
    return launcher.resolveSibling("target/folkmoot/lib/native").toRealPath().toString();
  }

  /** Loads those jars of a release that match a glob, and the classes of the tests. */
  static URLClassLoader classes(Path launcher, String glob) throws IOException {
    List<URL> classes = new ArrayList<>();
    Path libraries = launcher.resolveSibling("target/folkmoot/lib");
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, glob)) {
      for (Path jar : jars) classes.add(jar.toUri().toURL());
    }
    classes.add(Release.class.getProtectionDomain().getCodeSource().getLocation());
    return new URLClassLoader(classes.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static void unpack(String commit, Path root, Path folder, Path archive)
      throws IOException, InterruptedException {
    Files.createDirectories(folder);
    boolean isUnpacked =
        succeeds(UNPACKING_SECONDS, root, "git", "archive", "-o", archive.toString(), commit)
            && succeeds(UNPACKING_SECONDS, folder, "tar", "-xf", archive.toString());
    String needed = "git and tar are here, and the history has commit " + commit;
    assumeTrue(isUnpacked || System.getenv("REQUIRE_TOOLS") != null, needed);
    if (!isUnpacked) throw new AssertionError(needed);
    Files.delete(archive);
  }

  /** The releases up to 1.0.0 end their build at a warning, and later JDKs have new ones. */
  private static void allowWarnings(Path folder) throws IOException {
    Path pom = folder.resolve("pom.xml");
    String text = Files.readString(pom);
    if (text.contains("-Werror")) Files.writeString(pom, text.replace("<arg>-Werror</arg>", ""));
  }

  /** False also if there is no such command. */
  private static boolean succeeds(long seconds, Path folder, String... command)
      throws InterruptedException {
    Process process;
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try {
      process = builder.start();
    } catch (IOException noSuchCommand) {
      return false;
    }
    if (process.waitFor(seconds, TimeUnit.SECONDS)) return process.exitValue() == 0;
    process.destroyForcibly();
    return false;
  }
}
