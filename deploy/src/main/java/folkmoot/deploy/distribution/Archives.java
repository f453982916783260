package folkmoot.deploy.distribution;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import folkmoot.deploy.cluster.Installation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Writes the AOT caches of the command and of a node. One JVM records what it uses in a training,
 * and another one makes the cache from that record. The training of {@code bin/folkmoot --train} is
 * long enough for method profiles. That after the first {@code moot up} is short.
 *
 * <p>A cache fits exactly this Java and these jars. Without it, everything works and starts more
 * slowly.
 */
public final class Archives {
  private static final int PATIENCE_SECONDS = 600;
  private static final Duration FULL_LOAD = Duration.ofSeconds(30);
  private static final Duration SHORT_LOAD = Duration.ofSeconds(1);

  /** The process that writes locks this byte of the lock file. */
  private static final long WRITER = 0;

  /** The short training that is next locks this one. */
  private static final long NEXT_WRITER = 1;

  private final Installation installation;

  private Archives(Installation installation) {
    this.installation = installation;
  }

  /**
   * Writes both caches, and ends with exit code 1 if it cannot.
   *
   * @param arguments the folder of the installation; then {@code --short} to write only those that
   *     are missing, from a short training
   */
  public static void main(String[] arguments) throws InterruptedException {
    Archives archives = new Archives(new Installation(Path.of(arguments[0])));
    boolean isShort = arguments.length > 1;
    // The nodes of a training would otherwise run for ever after a signal to this process.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() ->
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
    boolean written;
    // Another process may be writing the same files. The locks end with the channel.
    Path lockFile = archives.installation.folder().resolve("archives.lock");
    try (FileChannel lock = FileChannel.open(lockFile, CREATE, WRITE)) {
      written = isShort ? archives.trainShortly(lock) : archives.train(lock);
    } catch (IOException failed) {
      System.err.println("folkmoot: the AOT caches cannot be made: " + failed);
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
    Changed.lines(key, fingerprint);
  }

  private void remove() throws IOException {
    Files.deleteIfExists(trainedMarker());
    Files.deleteIfExists(installation.commandCache());
    Files.deleteIfExists(installation.nodeCache());
  }

  /** {@code deploy/moot} reads from this file that the caches come from a full training. */
  private Path trainedMarker() {
    return installation.folder().resolve("trained");
  }

  private boolean train(FileChannel lock) throws IOException, InterruptedException {
    lock.lock(WRITER, 1, false);
    remove();
    boolean written = writeMissing(FULL_LOAD);
    if (written) Files.writeString(trainedMarker(), "");
    return written;
  }

  /** One process waits for the writer, whose jars may be outdated. More have nothing to do. */
  private boolean trainShortly(FileChannel lock) throws IOException, InterruptedException {
    try (FileLock next = lock.tryLock(NEXT_WRITER, 1, false)) {
      if (next == null) return true;
      lock.lock(WRITER, 1, false);
    }
    return writeMissing(SHORT_LOAD);
  }

  /** A cache fits only the options with which it was made, so the launcher makes that of nodes. */
  private boolean writeMissing(Duration load) throws IOException, InterruptedException {
    boolean command =
        make(
            "the command",
            installation.commandCache(),
            recorded -> Training.command(installation, recorded),
            options -> Training.commandJvm(installation, options));
    boolean node =
        make(
            "nodes",
            installation.nodeCache(),
            recorded -> Training.node(installation, recorded, load),
            installation::nodeCommand);
    return command && node;
  }

  /** A recorder leaves the record of a training at a path. */
  private interface Recorder {
    void record(Path configuration) throws IOException, InterruptedException, TrainingFailed;
  }

  private boolean make(String what, Path cache, Recorder recorder, UnaryOperator<List<String>> jvm)
      throws IOException, InterruptedException {
    if (Files.exists(cache)) return true;
    Path configuration = cache.resolveSibling(cache.getFileName() + ".record");
    Path next = Changed.next(cache);
    List<String> fingerprint = fingerprint();
    try {
      writeJarSums(cache);
      recorder.record(configuration);
      List<String> creating =
          List.of(
              "-XX:AOTMode=create",
              "-XX:AOTConfiguration=" + configuration,
              "-XX:AOTCache=" + next);
      write(jvm.apply(creating), next);
      // A JVM crashes on a cache that a power failure has cut short.
      try (FileChannel written = FileChannel.open(next)) {
        written.force(true);
      }
      publish(next, cache, fingerprint);
      return true;
    } catch (TrainingFailed e) {
      System.out.println(
          "WARNING: no AOT cache for " + what + ", so a start takes longer: " + e.getMessage());
      return false;
    } finally {
      Files.deleteIfExists(configuration);
      Files.deleteIfExists(next);
    }
  }

  /** The launchers compare these sums, so their own function makes them. */
  private void writeJarSums(Path cache) throws IOException, InterruptedException, TrainingFailed {
    Path sums = Installation.jarSums(cache);
    String script = "home=$0; . \"$home/lib/launcher.sh\" && sum_jars >\"$1\"";
    write(
        List.of("/bin/sh", "-c", script, installation.folder().toString(), sums.toString()), sums);
  }

  /** A build takes no lock, so it may have removed the outdated caches just before the rename. */
  private void publish(Path next, Path cache, List<String> fingerprint)
      throws IOException, TrainingFailed {
    boolean fits = false;
    try {
      if (fingerprint().equals(fingerprint)) {
        Changed.replace(next, cache);
        fits = fingerprint().equals(fingerprint);
      }
    } finally {
      if (!fits) Files.deleteIfExists(cache);
    }
    if (!fits) throw new TrainingFailed("a build changed the jars");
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
      throw new TrainingFailed(archive.getFileName() + " cannot be written: " + lastLine(log));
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
