package folkmoot.deploy.distribution;

import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * The class-data archives of the command and of a node. A JVM that is used for a moment, as it will
 * be used, lists its classes; another one archives them.
 *
 * <p>Static archives, not those that a JVM writes at its exit: on Java 17 only static ones take
 * classes as old as picocli's, which saves a third of the command's start.
 *
 * <p>An archive holds for exactly this Java and these jars. Without it everything works and starts
 * slower, so that a failure here is told and does not fail the build.
 */
public final class Archives {
  private static final int PATIENCE_SECONDS = 180;

  private final Installation installation;

  private Archives(Installation installation) {
    this.installation = installation;
  }

  /** Makes the archives of the installation in a folder, for {@code bin/folkmoot --train}. */
  public static void main(String[] arguments) throws InterruptedException {
    Installation installation = new Installation(Path.of(arguments[0]));
    try {
      Path jars = installation.libraries().resolve("tools.classpath");
      System.exit(refresh(installation, new TreeSet<>(Files.readAllLines(jars))) ? 0 : 1);
    } catch (IOException failed) {
      System.err.println("folkmoot: the archives cannot be made: " + failed);
      System.exit(1);
    }
  }

  /**
   * Makes both anew, unless nothing they depend on has changed. Returns false if one is missing.
   */
  static boolean refresh(Installation installation, Set<String> jars)
      throws IOException, InterruptedException {
    Path key = installation.folder().resolve("archives.key");
    List<String> dependsOn = dependsOn(installation, jars);
    boolean fresh =
        Files.exists(key)
            && Files.readAllLines(key).equals(dependsOn)
            && Files.exists(installation.commandArchive())
            && Files.exists(installation.nodeArchive());
    if (fresh) return true;
    Files.deleteIfExists(key);
    Archives archives = new Archives(installation);
    boolean command =
        archives.make(
            "the command",
            installation.commandArchive(),
            list -> Training.command(installation, list),
            (list, archive) -> archives.dumping(list, archive, installation.commandClassPath()));
    boolean node =
        Installation.HAS_AOT_CACHE
            ? archives.make(
                "nodes",
                installation.nodeArchive(),
                recorded -> Training.nodeUnderLoad(installation, recorded),
                archives::caching)
            : archives.make(
                "nodes",
                installation.nodeArchive(),
                list -> Training.node(installation, list),
                (list, archive) -> archives.dumping(list, archive, installation.nodeClassPath()));
    if (command && node) Changed.lines(key, dependsOn);
    return command && node;
  }

  /** Something that leaves a list of classes at a path. */
  private interface Lister {
    void list(Path classList) throws IOException, InterruptedException, TrainingFailed;
  }

  private boolean make(
      String what, Path archive, Lister lister, BiFunction<Path, Path, List<String>> writer)
      throws IOException, InterruptedException {
    Path classList = archive.resolveSibling(archive.getFileName() + ".classes");
    Path next = Changed.next(archive);
    // A launcher would use it, and then a JVM lists only classes that are not in it.
    Files.deleteIfExists(archive);
    try {
      lister.list(classList);
      write(writer.apply(classList, next), next);
      Changed.replace(next, archive);
      return true;
    } catch (TrainingFailed e) {
      System.out.println(
          "WARNING: no class-data archive for "
              + what
              + ", it will start slower: "
              + e.getMessage());
      return false;
    } finally {
      Files.deleteIfExists(classList);
      Files.deleteIfExists(next);
    }
  }

  private List<String> dumping(Path classList, Path archive, Path classPath) {
    return List.of(
        Installation.java().toString(),
        "-XX:+UseSerialGC",
        "-Xshare:dump",
        "-XX:SharedClassListFile=" + classList,
        "-XX:SharedArchiveFile=" + archive,
        "-cp",
        installation.classPath(classPath));
  }

  /** A cache fits only the module options with which it was made, so the launcher makes it. */
  private List<String> caching(Path configuration, Path cache) {
    return installation.nodeCommand(
        List.of(
            "-XX:AOTMode=create",
            "-XX:AOTConfiguration=" + configuration,
            "-XX:AOTCache=" + cache));
  }

  private static void write(List<String> command, Path archive)
      throws IOException, InterruptedException, TrainingFailed {
    Path log = Files.createTempFile("folkmoot-archive", ".log");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      boolean ended = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
      if (!ended) process.destroyForcibly().waitFor();
      if (ended && process.exitValue() == 0 && Files.exists(archive)) return;
      throw new TrainingFailed("the JVM could not write it: " + lastLine(log));
    } finally {
      Files.deleteIfExists(log);
    }
  }

  static String lastLine(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log);
    return lines.isEmpty() ? "no word" : lines.get(lines.size() - 1);
  }

  private static List<String> dependsOn(Installation installation, Set<String> jars)
      throws IOException {
    List<String> all = new ArrayList<>();
    all.add(System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"));
    all.add(installation.folder().toString());
    for (String jar : jars) {
      Path file = installation.libraries().resolve(jar);
      all.add(jar + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return all;
  }
}
