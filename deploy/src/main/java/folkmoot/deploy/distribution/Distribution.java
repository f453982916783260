package folkmoot.deploy.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Installation;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lays out the distribution: the jars come from the class path of the process that makes it, and
 * launchers, settings and files for other tools from {@code src/main/dist}.
 */
public final class Distribution {
  /** The command needs these, and starts faster the fewer it sees; a node needs all. */
  private static final List<String> COMMAND_JARS =
      List.of(
          "folkmoot-deploy",
          "folkmoot-protocol",
          "folkmoot-checker",
          "folkmoot-http-gateway",
          "folkmoot-client",
          // Only for DurableFiles: most other classes of this jar need further libraries.
          "folkmoot-runtime",
          "picocli",
          "snakeyaml",
          "jackson-databind",
          "jackson-core",
          "jackson-annotations");

  /** The jars that a node runs without. */
  private static final List<String> TOOL_JARS =
      List.of("folkmoot-deploy", "folkmoot-testkit", "folkmoot-checker", "picocli");

  private final Installation installation;
  private final Set<String> wanted = new TreeSet<>();

  private Distribution(Installation installation) {
    this.installation = installation;
  }

  /**
   * Called by the build.
   *
   * @param arguments the folder to fill; the folder {@code src/main/dist}; the license; the
   *     module's class folder on this class path; the jar to put in its place; when the build
   *     began, in ISO 8601; the jar of the example plug-in; that of the example bank
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length != 8) throw new IllegalArgumentException("8 arguments are needed");
    Path classes = Path.of(arguments[3]);
    List<Path> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      jars.add(Path.of(entry).equals(classes) ? Path.of(arguments[4]) : Path.of(entry));
    }
    // Few nodes need these many jars, so the search for a class comes to them last.
    jars.sort(Comparator.comparing(jar -> jar.toString().contains("/awssdk/")));
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    // The launchers find their folder without links, and an archive holds for one class path.
    Distribution distribution = new Distribution(new Installation(folder.toRealPath()));
    distribution.texts(Path.of(arguments[1]));
    Changed.copy(Path.of(arguments[2]), folder.resolve("LICENSE"));
    Changed.lines(
        folder.resolve("lib/commit"), List.of(commitOf(Path.of(arguments[2]).getParent())));
    Path examples = Files.createDirectories(folder.resolve("share/plugins"));
    Changed.copy(Path.of(arguments[6]), examples.resolve("folkmoot-proof-of-work.jar"));
    Changed.copy(Path.of(arguments[7]), distribution.installation.exampleBank());
    distribution.make(jars, Instant.parse(arguments[5]));
  }

  /** Asks git. Sources without a history of their own may lie inside another repository. */
  private static String commitOf(Path sources) throws InterruptedException {
    try {
      Process git =
          new ProcessBuilder(
                  "git", "--git-dir", sources.resolve(".git").toString(), "rev-parse", "HEAD")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String commit = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
      return git.waitFor() == 0 ? commit : "unknown";
    } catch (IOException noGit) {
      return "unknown";
    }
  }

  /** Copies the folder, and makes the launchers in {@code bin} executable. */
  private void texts(Path source) throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = installation.folder().resolve(source.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Changed.copy(file, target);
        if (target.getParent().endsWith("bin") && !target.toFile().setExecutable(true, false)) {
          throw new IOException(target + " cannot be made executable");
        }
      }
    }
  }

  private void make(List<Path> jars, Instant began) throws IOException {
    Files.createDirectories(installation.nativeLibraries());
    for (Path jar : jars) library(jar);
    removeOthers();
    LicenseFiles.extract(jars, installation.folder().resolve("licenses/jars"));
    List<String> names = jars.stream().map(jar -> jar.getFileName().toString()).toList();
    Changed.lines(installation.libraries().resolve("tools.classpath"), names);
    Changed.lines(
        installation.nodeClassPath(), names.stream().filter(jar -> !isOf(TOOL_JARS, jar)).toList());
    Changed.lines(
        installation.commandClassPath(),
        names.stream().filter(jar -> isOf(COMMAND_JARS, jar)).toList());
    Archives.removeIfOutdated(installation);
    Path built = installation.buildMarker();
    Files.writeString(built, began + "\n");
    // The launcher compares the sources with it: what was changed during the build is newer.
    Files.setLastModifiedTime(built, FileTime.from(began));
  }

  private void library(Path jar) throws IOException {
    if (!Files.isRegularFile(jar)) {
      throw new IOException(jar + " is no jar: make the distribution in the package phase");
    }
    String name = jar.getFileName().toString();
    wanted.add(name);
    Path target = installation.libraries().resolve(name);
    if (name.startsWith("rocksdbjni-")) {
      RocksLibrary.split(jar, target, installation.nativeLibraries());
    } else if (name.startsWith("bcprov-")) {
      UnsignedJar.copy(jar, target);
    } else {
      Changed.copy(jar, target);
    }
  }

  private void removeOthers() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(installation.libraries())) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (name.endsWith(".jar") && !wanted.contains(name)) Folders.remove(file);
      }
    }
  }

  private static boolean isOf(List<String> artifacts, String jar) {
    return artifacts.stream().anyMatch(name -> jar.matches(name + "-\\d.*"));
  }
}
