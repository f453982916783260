package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.backup.BackupFile;
import folkmoot.deploy.backup.ClusterAccess;
import folkmoot.deploy.backup.Manifest;
import folkmoot.deploy.backup.Restore;
import folkmoot.deploy.backup.TypeConflicts;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.catalog.Keyspace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restore",
    description = "Writes a backup into a running cluster of any size.",
    footer = {
      "",
      "It checks the whole file first, and never replaces a value. Repeat the command after an interruption."
    })
final class RestoreCommand extends BackupFileCommand {
  /** The tokens above this one must still have at most 18 digits. */
  private static final long HIGHEST_TOKEN = 900_000_000_000_000_000L;

  @Parameters(paramLabel = "FILE", description = "From moot backup; - for standard input.")
  String file;

  @Option(
      names = "--keyspace",
      split = ",",
      paramLabel = "NAME[=NEW]",
      description = "Only these keyspaces, perhaps under new names (all).")
  List<String> keyspaces = List.of();

  @Option(names = "--check", description = "Check only the file; this needs no cluster.")
  boolean checksOnly;

  @Option(names = "--dry-run", description = "Check the file and the cluster, and change nothing.")
  boolean isDryRun;

  @Option(
      names = "--above-token",
      paramLabel = "N",
      description = "Make new fencing tokens higher than this one, too.")
  long aboveToken;

  @Option(names = "--paused", description = "Leave entities and sagas paused (the default).")
  boolean isPaused;

  @Option(
      names = "--resume",
      description = "Let entities and sagas go on at once, and call other systems.")
  boolean resumes;

  @Option(names = "--keep-positions", description = "Give new events the positions of lost ones.")
  boolean keepsPositions;

  RestoreCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    if (aboveToken < 0 || aboveToken > HIGHEST_TOKEN)
      throw Failure.usage("--above-token " + aboveToken + ": from 0 to " + HIGHEST_TOKEN);
    requireOneViewOfGaps();
    if (isPaused && resumes) throw Failure.usage("--paused, --resume: one or the other");
    try (BackupFile backup = open()) {
      restore(backup, terminal);
      return ExitCode.OK;
    } catch (IOException failed) {
      throw Failure.unavailable("cannot read " + file + ": " + FileProblem.reason(failed));
    }
  }

  private BackupFile open() throws IOException {
    if (!file.equals("-")) {
      Path path = Path.of(file);
      FileProblem.requireReadable(path);
      if (Files.isRegularFile(path)) return BackupFile.open(path, file);
      throw Failure.usage(
          "'" + file + "' cannot be read: a plain file is allowed, or - for standard input");
    }
    return BackupFile.open(copyOfInput(), "standard input");
  }

  private Path copyOfInput() {
    try {
      Path copy = temporaryFile(temporaryFolder());
      try (OutputStream out = Files.newOutputStream(copy)) {
        surroundings.in().transferTo(out);
      }
      return copy;
    } catch (IOException failed) {
      throw noTemporaryFile(failed);
    }
  }

  private void restore(BackupFile backup, Terminal terminal) {
    Manifest manifest = backup.manifest();
    SortedMap<String, Manifest.Entry> chosen = chosen(byName(manifest));
    if (aboveToken > 0 && !chosen.containsKey(Keyspace.SERVICES))
      throw Failure.usage("--above-token is allowed only if _services is restored");
    List<String> gaps = gaps(backup, chosen.values());
    if (!gaps.isEmpty() && !allowsGaps)
      throw Failure.of(
              ExitCode.VIOLATION,
              "the backup has gaps, and nothing was changed: take another one, choose keyspaces with --keyspace, or pass --allow-gaps")
          .because(gaps.stream().map(Terminal::plain).toList());
    List<String> warnings = new ArrayList<>(gaps);
    warnings.addAll(manifest.notes());
    warn(warnings, terminal);
    Outcome outcome = checksOnly ? Outcome.NONE : load(backup, chosen, warnings, terminal);
    ObjectNode result = summary(manifest, chosen, warnings, terminal);
    outcome.paused().forEach(result.putArray("paused")::add);
    result.put("pausedSagas", outcome.pausedSagas());
    terminal.result(result.put("restored", !checksOnly && !isDryRun));
    terminal.say(
        "the backup of " + Terminal.plain(manifest.createdAt()) + " " + state(manifest, gaps));
    if (outcome.mayRepeatTokens() && aboveToken == 0)
      terminal.say(
          "below format 21, fencing tokens can repeat if this file was restored before, or is older than a recovery:"
              + " then pass the highest token that your resources have seen as --above-token");
    outcome.howToResume(isDryRun).ifPresent(terminal::say);
  }

  /** Says what a restore leaves to the operator. */
  private record Outcome(List<String> paused, long pausedSagas, boolean mayRepeatTokens) {
    static final Outcome NONE = new Outcome(List.of(), 0, false);

    Optional<String> howToResume(boolean isDryRun) {
      List<String> commands = new ArrayList<>();
      paused.forEach(name -> commands.add("moot entity resume " + Terminal.plain(name)));
      if (pausedSagas > 0) commands.add("moot saga resume");
      if (commands.isEmpty()) return Optional.empty();
      String state = isDryRun ? "the restored work would be" : "the restored work is";
      return Optional.of(state + " paused until you run `" + String.join(" && ", commands) + "`");
    }
  }

  private List<String> gaps(BackupFile backup, Collection<Manifest.Entry> chosen) {
    Manifest manifest = backup.manifest();
    List<String> gaps =
        new ArrayList<>(keyspaces.isEmpty() ? manifest.allGaps() : manifest.gapsOf(chosen));
    chosen.forEach(keyspace -> TypeConflicts.of(backup, keyspace).ifPresent(gaps::add));
    return gaps;
  }

  private Outcome load(
      BackupFile backup,
      SortedMap<String, Manifest.Entry> chosen,
      List<String> warnings,
      Terminal terminal) {
    try (ClusterAccess cluster = connect();
        Restore restore =
            new Restore(cluster, backup, chosen, resumes, temporaryFolder(), terminal)) {
      warn(restore.warnings(), terminal);
      int shown = restore.warnings().size();
      List<String> tooLarge = isDryRun ? List.of() : restore.run(aboveToken, keepsPositions);
      warn(restore.warnings().stream().skip(shown).toList(), terminal);
      warnings.addAll(restore.warnings());
      Outcome outcome =
          new Outcome(restore.paused(), restore.pausedSagas(), restore.mayRepeatTokens());
      if (tooLarge.isEmpty()) return outcome;
      throw Failure.of(
              ExitCode.VIOLATION,
              "these keys exceed the limits of the cluster and are incomplete; all others are restored")
          .because(Stream.concat(tooLarge.stream(), outcome.howToResume(false).stream()).toList());
    }
  }

  private String state(Manifest manifest, List<String> gaps) {
    if (!checksOnly)
      return isDryRun ? "can be restored; nothing was changed" : "is restored and compared";
    if (!gaps.isEmpty()) return "can be read, and has gaps";
    return manifest.notes().isEmpty() ? "is whole" : "can be read, and lacks what is named above";
  }

  private SortedMap<String, Manifest.Entry> chosen(SortedMap<String, Manifest.Entry> all) {
    if (keyspaces.isEmpty()) return all;
    SortedMap<String, Manifest.Entry> chosen = new TreeMap<>();
    for (String word : keyspaces) {
      String[] names = word.split("=", 2);
      String from = names[0];
      String to = names[names.length - 1];
      requireName("--keyspace", from);
      requireName("--keyspace", to);
      if (!all.containsKey(from))
        throw Failure.usage(
            "--keyspace "
                + from
                + ": the backup has "
                + Terminal.plain(String.join(", ", all.keySet())));
      if (from.equals(Keyspace.SERVICES) != to.equals(Keyspace.SERVICES))
        throw Failure.usage("--keyspace " + word + ": _services keeps its name");
      if (chosen.containsValue(all.get(from)) || chosen.put(to, all.get(from)) != null)
        throw Failure.usage("--keyspace " + word + ": each name is allowed once");
    }
    return chosen;
  }
}
