package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.backup.ArchivedPoints;
import folkmoot.deploy.backup.Backup;
import folkmoot.deploy.backup.ClusterAccess;
import folkmoot.deploy.backup.FolderBackup;
import folkmoot.deploy.backup.Manifest;
import folkmoot.deploy.backup.OpenArchive;
import folkmoot.deploy.backup.StoredBackups;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.journal.DurableFiles;
import folkmoot.protocol.catalog.Keyspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Writes all keyspaces and the services to a zip file.")
final class BackupCommand extends BackupFileCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "It is replaced when the new backup is whole; - for standard output.")
  String file;

  @Option(
      names = "--keyspace",
      split = ",",
      paramLabel = "NAME",
      description = "Only these keyspaces; _services names the services (all).")
  List<String> keyspaces = List.of();

  @Option(
      names = "--without",
      split = ",",
      paramLabel = "NAME",
      description = "Leaves these keyspaces out, and counts them as no gaps (none).")
  List<String> without = List.of();

  @Option(names = "--compress", description = "Compresses the file, which takes much longer.")
  boolean compresses;

  @Option(
      names = "--no-cut",
      description = "Pauses no writes; the partitions are then not of one instant.")
  boolean hasNoCut;

  @Option(
      names = "--data-dir",
      paramLabel = "FOLDER",
      description =
          "Reads what is intact in the data folder of a stopped node, and asks no cluster.")
  Path dataDir;

  @Option(
      names = "--to",
      paramLabel = "TARGET",
      description = "Stores it in a folder or in s3://bucket/prefix, instead of FILE.")
  String to;

  @Option(
      names = "--keep",
      paramLabel = "AGE",
      description = "With --to: then deletes older backups, such as after 7d (none).")
  String keep;

  @Option(
      names = "--archive",
      paramLabel = "TARGET",
      description = "Writes the last point of this archive, and asks no cluster.")
  String archive;

  @Option(names = "--at", paramLabel = "TIME", description = "The last one up to this time.")
  String at;

  @Option(names = "--stored", description = "Fetches a backup of --to instead of a point.")
  boolean fetchesStored;

  @Option(names = "--cluster", paramLabel = "ID", description = "If the archive has several.")
  String clusterId;

  @Option(names = "--history", paramLabel = "NUMBER", description = "If the archive is forked.")
  Long history;

  private final List<String> warnings = new ArrayList<>();

  BackupCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    keyspaces.forEach(name -> requireName("--keyspace", name));
    without.forEach(name -> requireName("--without", name));
    requireOneViewOfGaps();
    requireFittingOptions();
    try {
      if (to != null) return store(terminal);
      return file.equals("-")
          ? write(
              temporaryFolder(),
              new Terminal(surroundings.err(), surroundings.err(), terminal.live(), json))
          : write(destination().getParent(), terminal);
    } catch (IOException failed) {
      if (to != null || file.equals("-")) throw noTemporaryFile(failed);
      throw Failure.unavailable("cannot write " + file + ": " + FileProblem.reason(failed));
    }
  }

  private void requireFittingOptions() {
    if ((file == null) == (to == null)) throw Failure.usage("name either FILE or --to TARGET");
    if (Stream.of(to, archive, dataDir).filter(Objects::nonNull).count() > 1)
      throw Failure.usage("--to, --archive and --data-dir: only one of them is allowed");
    if (!keyspaces.isEmpty() && !without.isEmpty())
      throw Failure.usage("--keyspace, --without: one or the other");
    // Only a token that may read the services is sure to see all keyspaces.
    if (without.contains(Keyspace.SERVICES))
      throw Failure.usage("--without _services is not allowed: name the others in --keyspace");
    if (!without.isEmpty() && fetchesStored)
      throw Failure.usage(
          "--without: --stored fetches a file as it is, so choose keyspaces in `moot restore`");
    if (keep != null && to == null) throw Failure.usage("--keep needs --to TARGET");
    if (archive == null && (at != null || fetchesStored || clusterId != null))
      throw Failure.usage("--at, --stored and --cluster need --archive TARGET");
    if (history != null && (archive == null || fetchesStored))
      throw Failure.usage(
          "--history chooses points, so it needs --archive TARGET without --stored");
    // Otherwise a backup of one keyspace would expire those of all others.
    if (!keyspaces.isEmpty() && (to != null || fetchesStored))
      throw Failure.usage(
          "--keyspace: a stored backup has all keyspaces, so choose them in `moot restore`");
  }

  private Optional<Instant> time() {
    try {
      return Optional.ofNullable(at)
          .map(text -> ZonedDateTime.parse(inIso(text)).toInstant().toEpochMilli())
          .map(Instant::ofEpochMilli);
    } catch (DateTimeParseException | ArithmeticException malformed) {
      throw Failure.usage(
          "--at "
              + Terminal.plain(at)
              + ": a time needs a date and a zone, as in 2027-03-01T09:30:00Z or 2027-03-01T10:30+01:00");
    }
  }

  /**
   * PostgreSQL and {@code date} put a space before the time, and may leave the colon out of the
   * zone.
   */
  private static String inIso(String time) {
    return time.strip()
        .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
        .replaceFirst(" ?(?:UTC|GMT)$", "Z")
        .replaceFirst("(:[\\d.]+) ?([+-]\\d\\d):?(\\d\\d)$", "$1$2:$3")
        .replaceFirst("(:[\\d.]+) ?([+-]\\d\\d)$", "$1$2:00");
  }

  private ExitCode store(Terminal terminal) throws IOException {
    Optional<Duration> kept = ArchiveCommand.age("--keep", keep);
    Path part = temporaryFile(temporaryFolder());
    try (OpenArchive target = new OpenArchive(to, patience());
        ClusterAccess cluster = connect()) {
      StoredBackups backups = new StoredBackups(target, cluster.clusterId(), terminal);
      Manifest manifest = read(part, terminal);
      String name = backups.store(part, manifest);
      List<String> deleted = kept.map(age -> deleteExpired(backups, name, age)).orElse(List.of());
      terminal.say("stored " + name + "; expired backups deleted: " + deleted.size());
      ObjectNode result = object().put("bytes", Files.size(part)).put("file", name);
      deleted.forEach(result.putArray("deleted")::add);
      return finish(manifest, result, terminal);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private List<String> deleteExpired(StoredBackups backups, String newName, Duration age) {
    try {
      Optional<String> fork = backups.signOfFork();
      if (fork.isEmpty()) return backups.deleteExpired(newName, age);
      warnings.add(fork.get() + ", so no backup expires");
      return List.of();
    } catch (Failure failure) {
      throw Failure.of(
          failure.exitCode(),
          "the backup is stored and checked as "
              + newName
              + ", but expired ones remain: "
              + failure.getMessage());
    }
  }

  private Path destination() throws IOException {
    Path path = Path.of(file).toAbsolutePath();
    if (Files.isRegularFile(path)) return path.toRealPath();
    if (Files.exists(path))
      throw Failure.usage("'" + file + "' is not a plain file: name one, or - for standard output");
    if (!Files.isDirectory(path.getParent()))
      throw Failure.usage("'" + file + "': there is no folder " + path.getParent());
    return path;
  }

  private ExitCode write(Path folder, Terminal terminal) throws IOException {
    Path part = temporaryFile(folder);
    try {
      Manifest manifest = read(part, terminal);
      long bytes = Files.size(part);
      String written = publish(part, isRefused(manifest));
      return finish(manifest, object().put("bytes", bytes).put("file", written), terminal);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private boolean isRefused(Manifest manifest) {
    return !allowsGaps && !manifest.allGaps().isEmpty();
  }

  private ExitCode finish(Manifest manifest, ObjectNode written, Terminal terminal) {
    warnings.addAll(manifest.allGaps());
    warnings.addAll(manifest.notes());
    warn(warnings, terminal);
    terminal.result(summary(manifest, byName(manifest), warnings, terminal).setAll(written));
    if (archive != null) terminal.say("as of " + Terminal.plain(manifest.createdAt()));
    terminal.say("wrote and checked " + written.get("bytes") + " bytes");
    if (!isRefused(manifest)) return ExitCode.OK;
    terminal.complain(
        "the backup has gaps, and was written to "
            + Terminal.plain(written.get("file").asText())
            + ": remove their causes and repeat the command, or pass --allow-gaps");
    return ExitCode.VIOLATION;
  }

  private Manifest readArchive(Optional<Instant> upTo, Path into, Terminal terminal)
      throws IOException {
    try (OpenArchive target = new OpenArchive(archive, patience())) {
      String id = target.choose(clusterId);
      StoredBackups backups = new StoredBackups(target, id, terminal);
      if (fetchesStored) return backups.fetch(upTo, into, warnings);
      Manifest point =
          new ArchivedPoints(target, id, Optional.ofNullable(history), terminal)
              .write(upTo, options(), into, warnings);
      backups
          .newerThan(Instant.parse(point.createdAt()), upTo)
          .ifPresent(newer ->
              warnings.add(
                  "the point is of "
                      + point.createdAt()
                      + ", but the backup "
                      + newer.file().name()
                      + " is of "
                      + newer.time()
                      + ": --stored fetches that"));
      return point;
    }
  }

  private Manifest read(Path into, Terminal terminal) throws IOException {
    if (archive != null) return readArchive(time(), into, terminal);
    if (dataDir != null) return FolderBackup.write(dataDir, options(), into, terminal);
    try (ClusterAccess cluster = connect()) {
      return Backup.write(cluster, options(), into, terminal);
    }
  }

  /** A point of an archive and a stopped node are of one instant without a cut. */
  private Backup.Options options() {
    boolean cuts = !hasNoCut && archive == null && dataDir == null;
    return new Backup.Options(keyspaces, without, compresses, cuts);
  }

  /** Returns the name of the file. A refused backup never replaces another file. */
  private String publish(Path part, boolean isRefused) throws IOException {
    if (file.equals("-")) {
      Files.copy(part, surroundings.out());
      if (surroundings.out().checkError())
        throw Failure.unavailable("cannot write -: standard output is closed or full");
      return file;
    }
    Path target = destination();
    for (int number = 1; isRefused && Files.exists(target); number++)
      target = Path.of(destination() + ".gaps-" + number);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(part.getParent());
    return target.toString();
  }
}
