package folkmoot.node.crdt;

import folkmoot.crdt.GCounter;
import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.bucket.BucketName;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.ReplicatedType;
import folkmoot.node.store.rocks.SalvagedRows;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.merge.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;

/**
 * Exports a CRDT keyspace from the intact rows of a closed {@link CrdtDisk}. As a node does, it
 * holds all values of the keyspace in memory.
 */
public final class SalvagedCrdts {
  private final String group;
  private final Function<Shown, byte[]> json;

  /** Each row is a bucket with one key, so it needs no other row. They are by key and type. */
  private final SortedMap<String, SortedMap<String, List<Bucket>>> values = new TreeMap<>();

  private final SortedMap<String, TextDocument> chunks = new TreeMap<>();
  private boolean hasGap;

  private SalvagedCrdts(String group, Function<Shown, byte[]> json) {
    this.json = json;
    this.group = group;
  }

  public static void export(
      String group,
      SalvagedRows rows,
      Function<Shown, byte[]> json,
      Consumer<BackupRecord> records) {
    SalvagedCrdts found = new SalvagedCrdts(group, json);
    rows.forEach(
        new byte[] {0},
        new byte[] {(byte) 0xff},
        (key, value) -> {
          // The shortest keys describe the disk.
          if (key.length > 1) found.add(new Row(key, value));
        },
        (from, to) -> found.hasGap = true);
    // Rows are in the order of hashes, and a key may have several.
    if (found.hasGap) records.accept(BackupRecord.gap("some keys, or their latest updates"));
    found.values.forEach((key, types) -> found.exportKey(key, types, records));
  }

  private void add(Row row) {
    String entry = row.entry();
    String buckets = BucketName.beginningOf(group);
    if (entry.startsWith(ChunkName.beginningOf(group))) {
      Rows.Assembly chunk =
          new Rows.Assembly(
              (name, value) -> value.ifPresent(text -> chunks.put(name, (TextDocument) text)));
      chunk.add(row);
      chunk.end();
    } else if (entry.startsWith(buckets) && !row.isHead()) {
      String type = entry.substring(buckets.length(), entry.lastIndexOf('/'));
      String key = row.part().orElseThrow();
      values
          .computeIfAbsent(key, first -> new TreeMap<>())
          .computeIfAbsent(type, first -> new ArrayList<>())
          .add(
              Bucket.restored(
                  BucketName.root(group, type).held(),
                  new TreeMap<>(Map.of(key, row.value())),
                  false));
    }
  }

  private void exportKey(
      String key, SortedMap<String, List<Bucket>> types, Consumer<BackupRecord> records) {
    long generation =
        types.values().stream()
            .flatMap(List::stream)
            .mapToLong(bucket -> bucket.generation(key))
            .max()
            .orElseThrow();
    types.forEach((name, buckets) -> {
      ReplicatedType<?> type = ReplicatedType.named(name).orElseThrow();
      Optional<Shown> value =
          type == ReplicatedType.TEXT
              ? Batch.joined(ReplicatedType.G_COUNTER, key, generation, buckets)
                  .map(counts -> text(key, generation, counts))
              : value(type, key, generation, buckets);
      value.ifPresent(shown -> records.accept(new BackupRecord(key, name, json.apply(shown), 0)));
    });
  }

  private static <T extends AbstractDeltaReplicatedData<T, T> & ReplicatedDelta>
      Optional<Shown> value(
          ReplicatedType<T> type, String key, long generation, List<Bucket> buckets) {
    return Batch.joined(type, key, generation, buckets).map(type::show);
  }

  private Shown text(String key, long generation, GCounter chunkCounts) {
    TextDocument text = TextDocument.EMPTY;
    for (var author : chunkCounts.counts().entrySet()) {
      for (int index = 0; index < author.getValue().intValue(); index++) {
        String name = new ChunkName(group, key, generation, author.getKey(), index).id();
        text = text.mergeData(chunks.getOrDefault(name, TextDocument.EMPTY));
      }
    }
    return ReplicatedType.TEXT.show(text);
  }
}
