package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.backup.ArchivedPoints;
import folkmoot.deploy.backup.OpenArchive;
import folkmoot.deploy.backup.StoredBackups;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.archive.PointName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "archive", description = "Lists and checks the backups and points in an archive.")
final class ArchiveCommand extends MootCommand {
  @Parameters(paramLabel = "TARGET", description = "A folder, or s3://bucket/prefix.")
  String target;

  @Option(names = "--cluster", paramLabel = "ID", description = "If the archive has several.")
  String clusterId;

  @Option(names = "--check", description = "Reads every byte that a restore may need.")
  boolean checks;

  @Option(
      names = "--max-age",
      paramLabel = "AGE",
      description = "Fails if the newest whole backup or point is older, such as 2h.")
  String maxAge;

  @Option(names = "--stored", description = "Looks only at the backups, and not at the points.")
  boolean isOnlyStored;

  @Option(names = "--history", paramLabel = "NUMBER", description = "If the archive is forked.")
  Long history;

  @Option(
      names = "--end-fork",
      description = "Deletes the points of all histories but that of --history.")
  boolean endsFork;

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try when the target is busy (60).")
  int patienceSeconds = 60;

  private final Table table = new Table("KIND", "FROM", "TO", "CONTENT");
  private final ObjectNode result = object();
  private final List<String> warnings = new ArrayList<>();

  /** Has the times of the last whole backup and of the last point of all archived keyspaces. */
  private final NavigableSet<Instant> latest = new TreeSet<>();

  ArchiveCommand(Dependencies dependencies) {
    super(dependencies);
  }

  /** Reads an option that may be absent. */
  static Optional<Duration> age(String option, String text) {
    if (text == null) return Optional.empty();
    if (!text.matches("[1-9]\\d{0,8}[smhd]"))
      throw Failure.usage(
          option + " " + Terminal.plain(text) + ": a time such as 90s, 30m, 2h or 7d");
    return Optional.of(Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
  }

  @Override
  ExitCode run(Terminal terminal) throws IOException {
    Optional<Duration> limit = age("--max-age", maxAge);
    Instant began = Instant.now();
    requireBetween("--retry-for", patienceSeconds, 1, 86_400);
    if (endsFork && history == null)
      throw Failure.usage("--end-fork needs --history NUMBER, which names the history to keep");
    try (OpenArchive archive = new OpenArchive(target, Duration.ofSeconds(patienceSeconds))) {
      String id = archive.choose(clusterId);
      result.put("cluster", id).put("checked", checks);
      Optional<Long> chosen = Optional.ofNullable(history);
      StoredBackups backups = new StoredBackups(archive, id, terminal);
      if (endsFork) {
        endFork(new ArchivedPoints(archive, id, chosen, terminal), backups, terminal);
        chosen = Optional.empty();
      }
      if (!isOnlyStored) addPoints(new ArchivedPoints(archive, id, chosen, terminal));
      if (isOnlyStored && limit.isPresent()) requireNoFork(backups);
      BackupFileCommand.warn(warnings, terminal);
      warnings.forEach(result.putArray("warnings")::add);
      addBackups(backups);
      terminal.say("cluster " + id + (checks ? "; all files are intact" : ""));
    }
    table.lines().forEach(terminal::say);
    String newest = latest.isEmpty() ? null : latest.last().toString();
    if (limit.isPresent()
        && latest.subSet(began.minus(limit.get()), Instant.now().plus(limit.get())).isEmpty())
      throw Failure.of(
          ExitCode.NOT_FOUND,
          "no whole backup or point is within "
              + maxAge
              + " of now"
              + (newest == null ? "" : ": the newest is of " + newest));
    terminal.result(result.put("latest", newest));
    return ExitCode.OK;
  }

  private static void requireNoFork(StoredBackups backups) {
    Optional<String> fork = backups.signOfFork();
    if (fork.isPresent())
      throw Failure.usage(
          fork.get()
              + ", so --max-age cannot tell the backups of this cluster from those of a copy");
  }

  /** A scheduled backup does not say which side has written it, so only the user can decide. */
  private void endFork(ArchivedPoints points, StoredBackups backups, Terminal terminal) {
    List<PointName> deleted = points.endFork(foreign -> markBackups(foreign, backups));
    result.put("deletedPoints", deleted.size());
    terminal.say("the fork has ended; points of other histories deleted: " + deleted.size());
  }

  private void markBackups(List<PointName> foreign, StoredBackups backups) {
    Instant began =
        foreign.stream().map(PointName::time).min(Instant::compareTo).orElse(Instant.MAX);
    for (StoredBackups.Stored one : backups.markFork(began))
      warnings.add(
          one.file().name()
              + " may be a backup of the other cluster, so only --at fetches it: take a newer one");
  }

  private void addPoints(ArchivedPoints points) {
    if (checks) points.check();
    ArrayNode listed = result.putArray("periods");
    for (ArchivedPoints.Period one : points.periods()) {
      String content =
          one.points() + (one.hasAllKeyspaces() ? " of all" : " of some") + " Raft keyspaces";
      table.row("points", one.from(), one.to(), content);
      ObjectNode row = listed.addObject().put("from", one.from().toString());
      row.put("to", one.to().toString()).put("points", one.points());
      row.put("allKeyspaces", one.hasAllKeyspaces());
    }
    points.latest(warnings).ifPresent(latest::add);
  }

  private void check(StoredBackups backups, StoredBackups.Stored one) throws IOException {
    Path file = BackupFileCommand.temporaryFile(BackupFileCommand.temporaryFolder(surroundings));
    try {
      backups.fetch(one, file);
    } catch (Failure failure) {
      // It may have expired during the check.
      if (backups.list().stream().anyMatch(listed -> listed.number() == one.number()))
        throw failure;
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void addBackups(StoredBackups backups) throws IOException {
    ArrayNode listed = result.putArray("backups");
    List<StoredBackups.Stored> all = backups.list();
    all.stream()
        .filter(StoredBackups.Stored::isWhole)
        .limit(1)
        .forEach(one -> latest.add(one.time()));
    for (StoredBackups.Stored one : all) {
      if (checks || one.isMissing()) check(backups, one);
      table.row(
          "backup",
          one.time(),
          "",
          one.file().bytes()
              + (one.hasGaps() ? " bytes, with gaps" : " bytes")
              + (one.isOfFork() ? ", perhaps of a copy" : ""));
      ObjectNode row = listed.addObject().put("createdAt", one.time().toString());
      row.put("file", one.file().name()).put("bytes", one.file().bytes());
      row.put("hasGaps", one.hasGaps()).put("ofFork", one.isOfFork());
    }
  }
}
