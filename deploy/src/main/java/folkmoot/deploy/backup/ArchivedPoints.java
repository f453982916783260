package folkmoot.deploy.backup;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.ArchiveReplay;
import folkmoot.node.archive.PointName;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.store.StateRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Reads the log archive of one cluster, and turns a point into a backup. */
public final class ArchivedPoints {
  /** Even an idle cluster stores a point each minute. */
  private static final long LONGEST_PAUSE_MILLIS = 180_000;

  /** Describes points that follow each other closely. */
  public record Period(Instant from, Instant to, int points, boolean hasAllKeyspaces) {}

  private final ArchiveFiles files;
  private final ArchiveReader reader;
  private final Terminal terminal;
  private final Executor readers;

  /**
   * @param history chooses one side of a fork
   */
  public ArchivedPoints(
      OpenArchive archive, String clusterId, Optional<Long> history, Terminal terminal) {
    this.readers = archive.readers;
    this.files = new ArchiveFiles(archive.target, clusterId);
    this.terminal = terminal;
    terminal.progress("listing the points", "");
    try {
      this.reader = new ArchiveReader(files, ArchiveRule.STANDARD, history, readers);
    } catch (IOException failed) {
      throw OpenArchive.failure(failed);
    }
  }

  /** Returns the newest first. It reads the last point, whose name may outlive its file. */
  public List<Period> periods() {
    List<PointName> points = reader.points();
    if (!points.isEmpty()) OpenArchive.asking(() -> files.read(points.getLast()));
    List<Period> periods = new ArrayList<>();
    for (int first = 0, next = 1; next <= points.size(); next++) {
      PointName last = points.get(next - 1);
      if (next < points.size() && follows(points.get(next), last)) continue;
      periods.add(
          0, new Period(points.get(first).time(), last.time(), next - first, last.isComplete()));
      first = next;
    }
    return periods;
  }

  private static boolean follows(PointName next, PointName last) {
    return next.isComplete() == last.isComplete()
        && next.id().index() <= last.id().index() + 1
        && Math.abs(next.timeMillis() - last.timeMillis()) <= LONGEST_PAUSE_MILLIS;
  }

  public void check() {
    String stage = "checking " + reader.points().size() + " points";
    try {
      reader.check(done -> terminal.progress(stage, done + " done"));
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  /** Returns the time of the point that a restore of all keyspaces would take. */
  public Optional<Instant> latest(List<String> warnings) {
    try {
      return reader
          .choose(Optional.empty(), List.of(), warnings::add)
          .map(point -> point.name().time());
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  /**
   * Deletes the other histories, and returns their points.
   *
   * @param before gets these points before anything is deleted
   */
  public List<PointName> endFork(Consumer<List<PointName>> before) {
    try {
      before.accept(reader.pointsOfStoppedCopies(Instant.now()));
      return reader.endFork(Instant.now());
    } catch (IOException failed) {
      throw failure(failed);
    }
  }

  private Failure failure(IOException failed) {
    Optional<PointName> good =
        failed instanceof ArchiveFiles.Damaged damaged
            ? reader.lastBefore(damaged)
            : Optional.empty();
    Failure failure = OpenArchive.failure(failed);
    return good.map(point ->
            Failure.of(
                failure.exitCode(),
                failure.getMessage() + "; the last point before this file is --at " + point.time()))
        .orElse(failure);
  }

  /** Writes the last point up to a time, reads the file back, and adds to the warnings. */
  public Manifest write(
      Optional<Instant> upTo, Backup.Options options, Path file, List<String> warnings)
      throws IOException {
    Path scratch = Files.createTempDirectory(file.toAbsolutePath().getParent(), "moot-");
    try (RocksStores stores = RocksStores.open(scratch, RocksSettings.DEFAULT, new SecureRandom());
        BackupWriter writer = new BackupWriter(file, options.compresses())) {
      Optional<ArchivePoint> point = reader.choose(upTo, options.keyspaces(), warnings::add);
      if (point.isEmpty()) throw OpenArchive.nothing("point", upTo).because(warnings);
      replay(point.get(), options, stores.with(StateRules.paper()), writer);
    } catch (IOException failed) {
      throw failure(failed);
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    } catch (StoreFailedException failed) {
      throw new IOException(failed.getMessage(), failed);
    } finally {
      Folders.remove(scratch);
    }
    return Backup.readBack(file, terminal);
  }

  private void replay(
      ArchivePoint point, Backup.Options options, StateStores stores, BackupWriter writer)
      throws IOException {
    options.requireWithoutAmong(point.catalog().keyspaces().keySet());
    List<String> chosen = options.keyspaces();
    Map<String, Keyspace> wanted = new TreeMap<>(point.catalog().keyspaces());
    if (!chosen.isEmpty()) wanted.keySet().retainAll(chosen);
    List<String> leftOut =
        wanted.keySet().stream()
            .filter(name -> !point.whole().contains(name) || options.without().contains(name))
            .toList();
    leftOut.forEach(wanted::remove);
    Consumer<String> progress = detail -> terminal.progress("replaying the log", detail);
    var dependencies =
        new ArchiveReplay.Dependencies(files, ArchiveRule.STANDARD, stores, progress, readers);
    var groups = wanted.values().stream().flatMap(each -> each.groups().stream()).toList();
    try (ArchiveReplay replay = new ArchiveReplay(dependencies, point, groups)) {
      CatalogBackup.Source source = (keyspace, group, records) -> replay.export(group, records);
      var backup = new CatalogBackup(source, /* isConsistent= */ true, writer, terminal);
      if (chosen.isEmpty() && point.catalog().find(Keyspace.SERVICES).isEmpty())
        backup.addUnusedServices();
      for (Keyspace keyspace : wanted.values()) backup.add(keyspace, ExportKind.SNAPSHOT);
      backup.finish(point.name().time(), leftOut, options);
    }
  }
}
