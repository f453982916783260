package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.backup.ClusterAccess;
import folkmoot.deploy.backup.Manifest;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.catalog.InvalidSetting;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Holds what {@code moot backup} and {@code moot restore} share. */
abstract class BackupFileCommand extends MootCommand {
  @Mixin private Target target;

  @Option(
      names = "--retry-for",
      paramLabel = "SECONDS",
      description = "How long to try when no node or target answers (60).")
  int patienceSeconds = 60;

  @Option(names = "--strict", description = "Ends with 7 if the backup has gaps (the default).")
  boolean isStrict;

  @Option(names = "--allow-gaps", description = "Takes a backup with gaps for a whole one.")
  boolean allowsGaps;

  BackupFileCommand(Dependencies dependencies) {
    super(dependencies);
  }

  final ClusterAccess connect() {
    Duration patience = patience();
    return new ClusterAccess(target.nodes(surroundings), patience);
  }

  final Duration patience() {
    requireBetween("--retry-for", patienceSeconds, 1, 86_400);
    return Duration.ofSeconds(patienceSeconds);
  }

  final void requireOneViewOfGaps() {
    if (isStrict && allowsGaps) throw Failure.usage("--strict, --allow-gaps: one or the other");
  }

  static void requireName(String option, String name) {
    if (name.equals(Keyspace.SERVICES)) return;
    Optional<InvalidSetting> wrong = KeyspaceRule.checkName(name);
    if (wrong.isPresent())
      throw Failure.usage(
          option + " '" + Terminal.plain(name) + "': the name " + wrong.get().reason());
  }

  /** Returns a new file that only its owner can read. It is deleted also after Ctrl-C. */
  static Path temporaryFile(Path folder) throws IOException {
    Path file = Files.createTempFile(folder, "moot-", ".part");
    file.toFile().deleteOnExit();
    return file;
  }

  final Path temporaryFolder() {
    return temporaryFolder(surroundings);
  }

  static Path temporaryFolder(Dependencies surroundings) {
    return Path.of(
        surroundings.environment().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));
  }

  final Failure noTemporaryFile(IOException failed) {
    return Failure.unavailable(
        "cannot write a temporary file in "
            + temporaryFolder()
            + ": "
            + FileProblem.reason(failed)
            + "; name another folder in TMPDIR");
  }

  static SortedMap<String, Manifest.Entry> byName(Manifest manifest) {
    SortedMap<String, Manifest.Entry> all = new TreeMap<>();
    manifest.keyspaces().forEach(entry -> all.put(entry.name(), entry));
    return all;
  }

  static void warn(List<String> warnings, Terminal terminal) {
    warnings.forEach(warning -> terminal.complain(Terminal.plain(warning)));
  }

  /** Shows a line for each keyspace, and returns the result for {@code --json}. */
  static ObjectNode summary(
      Manifest manifest,
      SortedMap<String, Manifest.Entry> keyspaces,
      List<String> warnings,
      Terminal terminal) {
    ObjectNode result = object().put("createdAt", manifest.createdAt());
    ObjectNode records = result.putObject("records");
    ArrayNode listed = result.putArray("keyspaces");
    keyspaces.forEach((name, entry) -> {
      records.put(name, entry.records());
      listed.addObject().put("name", name).put("consistent", entry.consistent());
      terminal.say(
          Terminal.plain(name)
              + ": "
              + entry.records()
              + (entry.records() == 1 ? " record" : " records"));
    });
    manifest.leftOut().forEach(result.putArray("leftOut")::add);
    manifest.allGaps().forEach(result.putArray("gaps")::add);
    warnings.forEach(result.putArray("warnings")::add);
    return result;
  }
}
