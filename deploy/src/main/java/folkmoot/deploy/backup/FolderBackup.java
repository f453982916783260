package folkmoot.deploy.backup;

import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.node.StoppedNode;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.EngineType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Writes the keyspaces in the data folder of a stopped node to a file. */
public final class FolderBackup {
  private FolderBackup() {}

  /** Makes a backup, and reads it back. */
  public static Manifest write(Path dataDir, Backup.Options options, Path file, Terminal terminal)
      throws IOException {
    Path scratch = Files.createTempDirectory(file.toAbsolutePath().getParent(), "moot-");
    try (StoppedNode node = reading(dataDir, () -> new StoppedNode(dataDir, scratch));
        BackupWriter writer = new BackupWriter(file, options.compresses())) {
      Catalog catalog = reading(dataDir, node::catalog);
      all(catalog, options, new CatalogBackup(node::export, false, writer, terminal));
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    } catch (StoreFailedException failed) {
      throw new IOException(failed.getMessage(), failed);
    } finally {
      Folders.remove(scratch);
    }
    return Backup.readBack(file, terminal);
  }

  private interface Read<T> {
    T get() throws IOException;
  }

  private static <T> T reading(Path dataDir, Read<T> read) {
    try {
      return read.get();
    } catch (IOException failed) {
      throw Failure.usage(
          Terminal.plain("--data-dir " + dataDir + ": " + FileProblem.reason(failed)));
    }
  }

  private static void all(Catalog catalog, Backup.Options options, CatalogBackup backup)
      throws IOException {
    options.requireWithoutAmong(catalog.keyspaces().keySet());
    List<String> chosen = options.keyspaces();
    Instant began = Instant.ofEpochMilli(System.currentTimeMillis());
    SortedSet<String> names = new TreeSet<>(chosen);
    if (chosen.isEmpty()) {
      names.add(Keyspace.SERVICES);
      names.addAll(catalog.keyspaces().keySet());
    }
    List<String> leftOut = new ArrayList<>();
    for (String name : names) {
      Optional<Keyspace> keyspace = Optional.ofNullable(catalog.keyspaces().get(name));
      Optional<ExportKind> kind =
          keyspace.flatMap(StoppedNode::typeOf).flatMap(EngineType::exportKind);
      if (options.without().contains(name)) leftOut.add(name);
      else if (kind.isPresent()) backup.add(keyspace.get(), kind.get());
      else if (name.equals(Keyspace.SERVICES)) backup.addUnusedServices();
      else if (chosen.isEmpty()) leftOut.add(name);
      else
        throw Failure.usage(
            "--keyspace " + name + ": the folder has no such keyspace, or it has no export");
    }
    backup.finish(began, leftOut, options);
  }
}
