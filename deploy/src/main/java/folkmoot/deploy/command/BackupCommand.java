package folkmoot.deploy.command;

import folkmoot.deploy.backup.Backup;
import folkmoot.deploy.backup.ClusterAccess;
import folkmoot.deploy.backup.FolderBackup;
import folkmoot.deploy.backup.Manifest;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Writes all keyspaces and the services to a zip file.")
final class BackupCommand extends BackupFileCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "It is replaced when the new backup is whole; - for standard output.")
  String file;

  @Option(
      names = "--keyspace",
      split = ",",
      paramLabel = "NAME",
      description = "Only these keyspaces; _services names the services (all).")
  List<String> keyspaces = List.of();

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

  BackupCommand(Dependencies dependencies) {
    super(dependencies);
  }

  @Override
  ExitCode run(Terminal terminal) {
    keyspaces.forEach(BackupFileCommand::requireName);
    try {
      return file.equals("-")
          ? write(
              temporaryFolder(),
              new Terminal(surroundings.err(), surroundings.err(), terminal.live(), json))
          : write(destination().getParent(), terminal);
    } catch (IOException failed) {
      if (file.equals("-")) throw noTemporaryFile(failed);
      throw Failure.unavailable("cannot write " + file + ": " + FileProblem.reason(failed));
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
      boolean hasGaps = !manifest.gaps().isEmpty();
      String written = publish(part, hasGaps);
      warn(manifest.warnings(), terminal);
      terminal.result(
          summary(manifest, byName(manifest), manifest.warnings(), terminal)
              .put("bytes", bytes)
              .put("file", written));
      terminal.say("wrote and checked " + bytes + " bytes");
      if (!hasGaps) return ExitCode.OK;
      terminal.complain("the backup has gaps, and was written to " + Terminal.plain(written));
      return ExitCode.VIOLATION;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private Manifest read(Path into, Terminal terminal) throws IOException {
    if (dataDir != null) return FolderBackup.write(dataDir, keyspaces, into, compresses, terminal);
    try (ClusterAccess cluster = connect()) {
      return Backup.write(
          cluster, new Backup.Options(keyspaces, compresses, !hasNoCut), into, terminal);
    }
  }

  /** Returns the name of the file. A backup with gaps never replaces another file. */
  private String publish(Path part, boolean hasGaps) throws IOException {
    if (file.equals("-")) {
      Files.copy(part, surroundings.out());
      if (surroundings.out().checkError())
        throw Failure.unavailable("cannot write -: standard output is closed or full");
      return file;
    }
    Path target = destination();
    for (int number = 1; hasGaps && Files.exists(target); number++)
      target = Path.of(destination() + ".gaps-" + number);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel folder = FileChannel.open(part.getParent())) {
      folder.force(true);
    }
    return target.toString();
  }
}
