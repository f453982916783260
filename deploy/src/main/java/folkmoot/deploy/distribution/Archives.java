package folkmoot.deploy.distribution;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Writes the class-data archives of the command and of a node. One JVM lists the classes that it
 * loads, and another one archives them. The nodes that list their classes are either started for
 * that purpose ({@code bin/folkmoot --train}), or they are the first ones of {@code moot up}.
 *
 * <p>Static archives, not those that a JVM writes at its exit: on Java 17 only static ones take
 * classes as old as picocli's, which saves a third of the command's start.
 *
 * <p>An archive fits exactly this Java and these jars. Without it, everything works and starts more
 * slowly.
 */
public final class Archives {
  private static final int PATIENCE_SECONDS = 180;

  private final Installation installation;

  private Archives(Installation installation) {
    this.installation = installation;
  }

  /**
   * Writes both archives, and ends with exit code 1 if it cannot.
   *
   * @param arguments the folder of the installation; then {@code --from-lists} to use the lists of
   *     running nodes instead of a training
   */
  public static void main(String[] arguments) throws InterruptedException {
    Archives archives = new Archives(new Installation(Path.of(arguments[0])));
    boolean fromLists = arguments.length > 1;
    boolean written;
    // Another process may be writing the same files. The lock ends with the channel.
    Path lockFile = archives.installation.folder().resolve("archives.lock");
    try (FileChannel lock = FileChannel.open(lockFile, CREATE, WRITE)) {
      lock.lock();
      written = fromLists ? archives.writeFromLists() : archives.train();
    } catch (IOException failed) {
      System.err.println("folkmoot: the archives cannot be made: " + failed);
      written = false;
    }
    System.exit(written ? 0 : 1);
  }

  /** Removes the archives if a build has changed the jars, the folder or the Java that they fit. */
  static void removeIfOutdated(Installation installation) throws IOException {
    Archives archives = new Archives(installation);
    Path key = installation.folder().resolve("archives.key");
    List<String> fingerprint = archives.fingerprint();
    if (Files.exists(key) && Files.readAllLines(key).equals(fingerprint)) return;
    archives.remove();
    Folders.remove(installation.classLists());
    Changed.lines(key, fingerprint);
  }

  private void remove() throws IOException {
    Files.deleteIfExists(trainedMarker());
    Files.deleteIfExists(installation.commandArchive());
    Files.deleteIfExists(installation.nodeArchive());
    Files.deleteIfExists(installation.nodeCache());
  }

  /** {@code deploy/moot} reads from this file that the archives come from a training. */
  private Path trainedMarker() {
    return installation.folder().resolve("trained");
  }

  private boolean train() throws IOException, InterruptedException {
    remove();
    boolean command = writeCommandArchive();
    boolean node =
        Installation.HAS_AOT_CACHE
            ? make(
                "nodes",
                installation.nodeCache(),
                recorded -> Training.nodeUnderLoad(installation, recorded),
                this::caching)
            : writeNodeArchive(list -> Training.node(installation, list));
    if (command && node) Files.writeString(trainedMarker(), "");
    return command && node;
  }

  /** The command goes first, so that the lists of the nodes include their first requests. */
  private boolean writeFromLists() throws IOException, InterruptedException {
    try {
      if (installation.hasNodeArchive()) return true;
      boolean command = Files.exists(installation.commandArchive()) || writeCommandArchive();
      return writeNodeArchive(this::mergeLists) && command;
    } finally {
      Folders.remove(installation.classLists());
    }
  }

  private void mergeLists(Path merged) throws IOException, TrainingFailed {
    try (Stream<Path> files = Files.list(installation.classLists())) {
      List<Path> lists = files.toList();
      if (lists.isEmpty()) throw new TrainingFailed("no node has listed its classes");
      ClassLists.merge(lists, merged);
    }
  }

  private boolean writeCommandArchive() throws IOException, InterruptedException {
    return make(
        "the command",
        installation.commandArchive(),
        list -> Training.command(installation, list),
        (list, archive) -> dumping(list, archive, installation.commandClassPath()));
  }

  private boolean writeNodeArchive(Lister lister) throws IOException, InterruptedException {
    return make(
        "nodes",
        installation.nodeArchive(),
        lister,
        (list, archive) -> dumping(list, archive, installation.nodeClassPath()));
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
    List<String> fingerprint = fingerprint();
    try {
      lister.list(classList);
      write(writer.apply(classList, next), next);
      if (!fingerprint().equals(fingerprint)) throw new TrainingFailed("a build changed the jars");
      // A JVM crashes on an archive that a power failure has cut short.
      try (FileChannel written = FileChannel.open(next)) {
        written.force(true);
      }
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

  private List<String> fingerprint() throws IOException {
    List<String> all = new ArrayList<>();
    all.add(System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"));
    all.add(installation.folder().toString());
    for (String jar : Files.readAllLines(installation.libraries().resolve("tools.classpath"))) {
      Path file = installation.libraries().resolve(jar);
      all.add(jar + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return all;
  }
}
