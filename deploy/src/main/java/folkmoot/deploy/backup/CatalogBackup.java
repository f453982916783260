package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.BackupLine;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.VersionPin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Writes keyspaces of a catalog to a file, without a cluster. */
final class CatalogBackup {
  interface Source {
    /** Gives the records and gaps of a partition in order, and returns its last index. */
    long export(Keyspace keyspace, Keyspace.Group group, Consumer<BackupRecord> records)
        throws IOException;
  }

  private final Gaps gaps = new Gaps();
  private final List<Manifest.Entry> entries = new ArrayList<>();
  private final List<Manifest.Pin> pins = new ArrayList<>();
  private final Source source;
  private final boolean isConsistent;
  private final BackupWriter writer;
  private final Terminal terminal;

  /** A source is consistent if it has all that a keyspace had committed at one instant. */
  CatalogBackup(Source source, boolean isConsistent, BackupWriter writer, Terminal terminal) {
    this.source = source;
    this.isConsistent = isConsistent;
    this.writer = writer;
    this.terminal = terminal;
  }

  void addUnusedServices() throws IOException {
    writer.begin(Keyspace.SERVICES, 0);
    entries.add(Backup.unusedServices());
  }

  void finish(Instant createdAt, List<String> leftOut, Backup.Options options) throws IOException {
    writer.finish(gaps.manifest(createdAt.toString(), entries, leftOut, pins, options));
  }

  void add(Keyspace keyspace, ExportKind kind) throws IOException {
    List<Manifest.Part> parts = new ArrayList<>();
    for (Keyspace.Group group : keyspace.groups())
      parts.add(partition(keyspace, group, parts.size()));
    for (String type : keyspace.pins().keySet()) {
      VersionPin pin = keyspace.pins().get(type);
      List<Integer> except = IntStream.range(0, parts.size()).filter(pin::excepts).boxed().toList();
      pins.add(new Manifest.Pin(keyspace.name(), type, pin.version(), except));
    }
    List<Integer> former =
        hasPositions(keyspace) ? keyspace.splits().formerPartitions() : List.of();
    entries.add(
        new Manifest.Entry(
            keyspace.name(), kind, json(keyspace.settings()), parts, isConsistent, former));
  }

  private static boolean hasPositions(Keyspace keyspace) {
    return KeyspaceContent.of(keyspace.settings()).hasPositions(keyspace.name());
  }

  private Manifest.Part partition(Keyspace keyspace, Keyspace.Group group, int partition)
      throws IOException {
    terminal.progress("reading " + keyspace.name(), "partition " + partition);
    OutputStream lines = writer.begin(keyspace.name(), partition);
    AtomicLong records = new AtomicLong();
    long index =
        source.export(
            keyspace,
            group,
            record -> {
              if (record.type().equals(BackupRecord.GAP)) {
                gaps.add(keyspace.name(), partition, record.key());
              } else {
                if (hasPositions(keyspace)) gaps.noteFormatOf(record);
                writeLine(record, lines);
                records.incrementAndGet();
              }
            });
    List<String> absent =
        !isConsistent && group.settled().size() > 1 ? List.of("the other nodes") : List.of();
    return new Manifest.Part(
        group.id(), index, records.get(), absent, new Ancestry(keyspace).inherited(partition));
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
