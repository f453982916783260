package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.BackupLine;
import folkmoot.node.StoppedNode;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.EngineType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/** Writes the keyspaces in the data folder of a stopped node to a file. */
public final class FolderBackup {
  private final Gaps gaps = new Gaps();
  private final StoppedNode node;
  private final BackupWriter writer;
  private final Terminal terminal;

  private FolderBackup(StoppedNode node, BackupWriter writer, Terminal terminal) {
    this.node = node;
    this.writer = writer;
    this.terminal = terminal;
  }

  /**
   * Makes a backup, and reads it back.
   *
   * @param chosen the names of keyspaces; none stands for all
   */
  public static Manifest write(
      Path dataDir, List<String> chosen, Path file, boolean compresses, Terminal terminal)
      throws IOException {
    Path scratch = Files.createTempDirectory(file.toAbsolutePath().getParent(), "moot-");
    try (StoppedNode node = reading(dataDir, () -> new StoppedNode(dataDir, scratch));
        BackupWriter writer = new BackupWriter(file, compresses)) {
      Catalog catalog = reading(dataDir, node::catalog);
      writer.finish(new FolderBackup(node, writer, terminal).all(catalog, chosen));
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

  private Manifest all(Catalog catalog, List<String> chosen) throws IOException {
    String began = Instant.ofEpochMilli(System.currentTimeMillis()).toString();
    SortedSet<String> names = new TreeSet<>(chosen);
    if (chosen.isEmpty()) {
      names.add(Keyspace.SERVICES);
      names.addAll(catalog.keyspaces().keySet());
    }
    List<Manifest.Entry> entries = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (String name : names) {
      Optional<Keyspace> keyspace = Optional.ofNullable(catalog.keyspaces().get(name));
      Optional<ExportKind> kind =
          keyspace.flatMap(StoppedNode::typeOf).flatMap(EngineType::exportKind);
      if (kind.isPresent()) entries.add(keyspace(keyspace.get(), kind.get()));
      else if (name.equals(Keyspace.SERVICES)) {
        writer.begin(name, 0);
        entries.add(Backup.unusedServices());
      } else if (chosen.isEmpty()) leftOut.add(name);
      else
        throw Failure.usage(
            "--keyspace " + name + ": the folder has no such keyspace, or it has no export");
    }
    return gaps.manifest(began, entries, leftOut);
  }

  private Manifest.Entry keyspace(Keyspace keyspace, ExportKind kind) throws IOException {
    List<Manifest.Part> parts = new ArrayList<>();
    for (Keyspace.Group group : keyspace.groups())
      parts.add(partition(keyspace, group, parts.size()));
    return new Manifest.Entry(keyspace.name(), kind, json(keyspace.settings()), parts);
  }

  private Manifest.Part partition(Keyspace keyspace, Keyspace.Group group, int partition)
      throws IOException {
    terminal.progress("reading " + keyspace.name(), "partition " + partition);
    OutputStream lines = writer.begin(keyspace.name(), partition);
    AtomicLong records = new AtomicLong();
    long index =
        node.export(
            keyspace,
            group,
            record -> {
              if (record.type().equals(BackupRecord.GAP)) {
                gaps.add(keyspace.name(), partition, record.key());
              } else {
                writeLine(record, lines);
                records.incrementAndGet();
              }
            });
    List<String> absent = group.settled().size() > 1 ? List.of("the other nodes") : List.of();
    return new Manifest.Part(group.id(), index, records.get(), absent);
  }

  private static void writeLine(BackupRecord record, OutputStream lines) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    BackupLine.write(record, line);
    try {
      line.writeTo(lines);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static ObjectNode json(KeyspaceSettings settings) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("strategy", settings.strategy())
            .put("replicas", settings.replicas())
            .put("partitions", settings.partitions());
    settings.members().forEach(json.putArray("members")::add);
    settings.concern().ifPresent(concern -> json.put("w", concern));
    settings.options().forEach(json::put);
    return json;
  }
}
