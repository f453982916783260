package folkmoot.deploy.backup;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.archive.ArchiveTargets;
import folkmoot.node.archive.Histories;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.LongSummaryStatistics;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Gives a command the target of an archive, and turns its failures into exit codes. */
public final class OpenArchive implements AutoCloseable {
  static final String CLUSTER_ID = "[0-9a-f]{16}";

  /** A folder on a server that is down has no timeout of its own. */
  private static final int FIRST_ANSWER_SECONDS = 90;

  /** A replay and a check read so many small files at a time. */
  private static final int READERS = 32;

  final ArchiveTarget target;
  final ExecutorService readers = Executors.newFixedThreadPool(READERS, OpenArchive::daemon);
  private final NavigableSet<String> clusters = new TreeSet<>();

  interface Work {
    void run() throws IOException;
  }

  /**
   * @param patience for so long a call is repeated while the target is busy or cut off
   */
  public OpenArchive(String text, Duration patience) {
    // The JDK keeps only five idle connections, so the other readers would shake hands again.
    System.getProperties().putIfAbsent("http.maxConnections", Integer.toString(READERS));
    long firstAnswerSeconds = FIRST_ANSWER_SECONDS + patience.toSeconds();
    try {
      target = new PatientTarget(ArchiveTargets.open(text), patience);
    } catch (IllegalArgumentException malformed) {
      throw Failure.usage(malformed.getMessage());
    }
    try {
      CompletableFuture.runAsync(() -> asking(() -> target.folders(clusters::add)))
          .orTimeout(firstAnswerSeconds, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException failed) {
      close();
      if (failed.getCause() instanceof TimeoutException)
        throw Failure.unavailable("the target has not answered in " + firstAnswerSeconds + " s");
      throw failed.getCause() instanceof Failure known ? known : failed;
    }
    clusters.removeIf(name -> !name.matches(CLUSTER_ID));
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "archive-reader");
    thread.setDaemon(true);
    return thread;
  }

  /** Returns the cluster that the user has named, or for null the only one. */
  public String choose(String named) {
    if (clusters.isEmpty())
      throw Failure.of(
          ExitCode.NOT_FOUND,
          "no cluster has stored anything in this target: give the value of ARCHIVE, without the id of a cluster");
    if (named == null && clusters.size() == 1) return clusters.first();
    if (named != null && clusters.contains(named)) return named;
    throw Failure.of(
        named == null ? ExitCode.USAGE : ExitCode.NOT_FOUND,
        "--cluster must name one of the clusters in this target: "
            + String.join(", ", clusters.stream().map(this::describe).toList()));
  }

  /** After a loss, the times tell the old cluster from the new one. */
  private String describe(String cluster) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    asking(() -> target.list(cluster + "/", file -> times.accept(file.modifiedMillis())));
    return times.getCount() == 0
        ? cluster
        : cluster
            + " (written from "
            + Instant.ofEpochMilli(times.getMin())
            + " to "
            + Instant.ofEpochMilli(times.getMax())
            + ")";
  }

  static Failure nothing(String what, Optional<Instant> upTo) {
    String when = upTo.map(time -> " up to " + time).orElse("");
    return Failure.of(
        ExitCode.NOT_FOUND, "there is no " + what + when + ": see `moot archive TARGET`");
  }

  static void asking(Work work) {
    try {
      work.run();
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  static Failure failure(IOException failed) {
    String message = Terminal.plain(String.valueOf(failed.getMessage()));
    if (failed instanceof NoSuchFileException)
      return Failure.of(ExitCode.VIOLATION, message + " is missing");
    if (failed instanceof ArchiveFiles.Damaged) return Failure.of(ExitCode.VIOLATION, message);
    if (failed instanceof ArchiveFiles.NewerFormat || failed instanceof Histories.Ambiguous)
      return Failure.usage(message);
    return Failure.unavailable(message);
  }

  @Override
  public void close() {
    readers.shutdownNow();
    target.close();
  }
}
