package folkmoot.node.archive;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.once.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the only archive in a folder, and replays it in memory. */
public record StoredArchive(ArchiveFiles files) {
  public static StoredArchive in(Path folder) throws IOException {
    try (Stream<Path> clusters = Files.list(folder)) {
      String id = clusters.map(path -> path.getFileName().toString()).findFirst().orElse("none");
      return new StoredArchive(new ArchiveFiles(ArchiveTargets.open(folder.toString()), id));
    }
  }

  public ArchiveReader reader() throws IOException {
    return new ArchiveReader(files, ArchiveRule.STANDARD);
  }

  public Optional<ArchivePoint> latest() throws IOException {
    return reader().choose(Optional.empty(), List.of(), warning -> {});
  }

  /** Returns the records of the whole keyspaces of a point, each under "group key". */
  public SortedMap<String, BackupRecord> replay(ArchivePoint point) throws IOException {
    List<Keyspace.Group> groups =
        point.whole().stream()
            .flatMap(name -> point.catalog().find(name).orElseThrow().groups().stream())
            .toList();
    Map<String, SortedMapStateStore.Medium> media = new HashMap<>();
    Function<String, SortedMapStateStore.Medium> mediumOf =
        group -> media.computeIfAbsent(group, first -> new SortedMapStateStore.Medium());
    var dependencies =
        new ArchiveReplay.Dependencies(
            files,
            ArchiveRule.STANDARD,
            group -> {
              mediumOf.apply(group).beside(mediumOf, children -> {});
              return SortedMapStateStore.open(mediumOf.apply(group));
            },
            progress -> {});
    SortedMap<String, BackupRecord> records = new TreeMap<>();
    try (ArchiveReplay replay = new ArchiveReplay(dependencies, point, groups)) {
      for (Keyspace.Group group : groups)
        replay.export(group, record -> records.put(group.id() + " " + record.key(), record));
    }
    return records;
  }

  /** Returns a line with the name of a point, and the number and hash of its records. */
  public String summary(ArchivePoint point) throws IOException {
    SortedMap<String, BackupRecord> records = replay(point);
    ByteWriter all = new ByteWriter();
    records.forEach((key, record) ->
        all.text(key).text(record.type()).block(record.value()).bits(record.expiresAt()));
    return point.name().file()
        + " "
        + records.size()
        + " "
        + Long.toHexString(Digest.of(all.toBytes()).high());
  }

  public List<String> summaries() throws IOException {
    List<String> lines = new ArrayList<>();
    for (PointName name : reader().points()) lines.add(summary(files.read(name)));
    return lines;
  }
}
