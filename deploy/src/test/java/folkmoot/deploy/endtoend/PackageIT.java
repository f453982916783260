package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The archive as people install it: unpacked into a folder that its user cannot write to, on a
 * machine with Java and without Maven or a compiler on the path. Where the tests run as root,
 * another user runs it.
 */
@Tag("long")
class PackageIT {
  private static final int NOBODY = 65534;
  private static final List<String> BUILD_TOOLS = List.of("mvn", "mvnDebug", "javac");

  @RegisterExtension static final LocalClusterExtension ground = LocalClusterExtension.forNodes(1);

  private static Path installed;
  private static boolean isRoot;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    isRoot = Files.getAttribute(ground.file("."), "unix:uid").equals(0);
    Path opt = Files.createDirectory(ground.file("some programs"));
    run("tar", "-xzf", System.getProperty("moot.archive"), "-C", opt.toString());
    try (Stream<Path> folders = Files.list(opt)) {
      installed = folders.findFirst().orElseThrow();
    }
    assertThat(installed.getFileName().toString()).startsWith("folkmoot-");
    run("chmod", "-R", "a-w", opt.toString());
    Files.createDirectory(ground.home());
    if (isRoot) {
      run("chmod", "755", ground.file(".").toString());
      run("chown", "" + NOBODY, ground.home().toString());
    }
    linkTools();
  }

  /** The extension removes the folders. */
  @AfterAll
  static void allowToRemove() throws IOException, InterruptedException {
    run("chmod", "-R", "u+w", ground.file("some programs").toString());
  }

  /** A folder with every program of this machine but those that build. */
  private static void linkTools() throws IOException {
    Path tools = Files.createDirectory(ground.file("tools"));
    for (String folder : System.getenv("PATH").split(":")) {
      if (!Files.isDirectory(Path.of(folder))) continue;
      try (Stream<Path> programs = Files.list(Path.of(folder))) {
        for (Path program : programs.toList()) {
          if (BUILD_TOOLS.contains(program.getFileName().toString())) continue;
          try {
            Files.createSymbolicLink(tools.resolve(program.getFileName()), program);
          } catch (FileAlreadyExistsException earlierOnThePath) {
            continue;
          }
        }
      }
    }
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).inheritIO().start();
    assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
  }

  /** A program of the archive, started in another folder, by another user if that is possible. */
  private static Path launcher(String program) throws IOException {
    String user = "setpriv --reuid=" + NOBODY + " --regid=" + NOBODY + " --clear-groups ";
    Path launcher = ground.file("run-" + program);
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        cd /
        PATH='%s' exec %s'%s' "$@"
        """
            .formatted(
                ground.file("tools"), isRoot ? user : "", installed.resolve("bin/" + program)));
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
    return launcher;
  }

  private static Said moot(String... words) throws IOException {
    Said said = ground.mootOfVersion(launcher("moot"), words);
    assertThat(said.code()).as(Arrays.toString(words) + said).isZero();
    return said;
  }

  @Test
  void theManualComesWithIt() {
    for (String page : List.of("README.md", "docs/tutorial.md"))
      assertThat(installed.resolve(page)).hasSameBinaryContentAs(Path.of("..", page));
  }

  @Test
  void theJavadocHasOnlyPublishedTypes() {
    Path pages = installed.resolve("docs/javadoc/folkmoot");
    for (String type : List.of("client/FolkmootClient", "pekko/FolkmootSetup", "testkit/Moot"))
      assertThat(pages.resolve(type + ".html")).isNotEmptyFile();
    assertThat(pages.resolve("node/raft/WriteLoad.html")).doesNotExist();
  }

  @Test
  void ourJarsHaveTheirLicense() throws IOException {
    try (Stream<Path> files = Files.walk(installed)) {
      assertThat(files.filter(file -> file.getFileName().toString().matches("folkmoot-.*\\.jar")))
          .isNotEmpty()
          .allSatisfy(jar -> {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
              assertThat(zip.getEntry("META-INF/LICENSE")).isNotNull();
            }
          });
    }
  }

  @Test
  void everyLibraryHasItsLicense() throws IOException {
    LicenseTable.verify(installed);
    assertThat(installed.resolve("licenses/jars"))
        .isDirectoryRecursivelyContaining("glob:**/pekko-actor_*/META-INF/NOTICE");
  }

  @Test
  void mootRunsAClusterAndSimulatesOne() throws IOException {
    moot("up", "-n", "1");
    moot("put", "greeting", "\"hello\"");
    moot("restart", "n1");
    Poll.until("node-1 is ready", () -> Http.ready(ground.port(1)));
    assertThat(moot("get", "greeting").out()).isEqualTo("\"hello\"\n");
    runTheEntityOfTheTutorial();
    moot("simulate", "--seeds", "1..1", "--seconds", "20");
    moot("down", "--wipe");
  }

  private static void runTheEntityOfTheTutorial() throws IOException {
    List<Readme.Line> lines =
        Readme.lines("docs/tutorial.md").stream()
            .filter(line -> line.words().contains("accounts"))
            .toList();
    assertThat(lines).hasSizeGreaterThan(2);
    for (Readme.Line line : lines) {
      new TutorialReader(ground).awaitEntity(line.words());
      String printed = moot(line.words().stream().skip(1).toArray(String[]::new)).out();
      // The keyspace has fewer replicas here than in the tutorial.
      if (line.words().contains("entity")) line.requireIn(printed);
    }
  }

  @Test
  void aNodeRunsByItsEnvironment() throws IOException, InterruptedException {
    Path data = ground.home().resolve("data");
    Path log = ground.file("node.log");
    ProcessBuilder builder = new ProcessBuilder(launcher("folkmoot").toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_OPTS", String.join(" ", ground.nodeOptions()));
    builder.environment().put("MOOT_HOME", ground.home().toString());
    builder.environment().put("PORT", "" + ground.port(1));
    builder.environment().put("DATA_DIR", data.toString());
    Process node = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Poll.until("ready; see " + log, () -> Http.ready(ground.port(1)));
    assertThat(Http.put(ground.port(1), "/key/a", "1").status()).isEqualTo(200);
    assertThat(data.resolve("journal")).isDirectory();
    node.destroy();
    assertThat(node.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(node.exitValue()).as(Files.readString(log)).isZero();
  }
}
