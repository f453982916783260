package folkmoot.deploy.backup;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.gateway.json.BackupLine;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.data.Transaction;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Sends {@link MissingWrites} to a partition: in batches if it has a log, else key by key to all
 * copies.
 */
final class PartitionWriter implements AutoCloseable {
  /** A PBFT request has at most 256 KiB. */
  private static final int BATCH_BYTES = 192 << 10;

  private static final int BULK_BATCH_BYTES = 1 << 20;

  /** A bulk import ends watches, so a small partition does without it. */
  private static final int BULK_AFTER_BYTES = 2 << 20;

  private static final int BATCH_RECORDS = 1000;

  private final String keyspace;
  private final int partition;
  private final ExportKind kind;
  private final ParallelWrites writes;
  private final Set<String> tooLarge = ConcurrentHashMap.newKeySet();
  private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
  private final ClusterAccess cluster;
  private int batched;
  private long sentBytes;
  private boolean isBulk;

  PartitionWriter(ClusterAccess cluster, String keyspace, int partition, ExportKind kind) {
    this.cluster = cluster;
    this.keyspace = keyspace;
    this.partition = partition;
    this.kind = kind;
    this.writes = new ParallelWrites(cluster);
  }

  /** Writes records in their order; with a log, in one entry. */
  void write(List<BackupRecord> records) {
    if (records.isEmpty()) return;
    long bytes = records.stream().mapToLong(record -> record.value().length).sum();
    if (kind != ExportKind.SNAPSHOT) {
      writes.start(bytes, client -> update(records, client));
      return;
    }
    long keyBytes = 3L * records.size() * records.get(0).key().length();
    if (batch.size() + bytes + keyBytes > (isBulk ? BULK_BATCH_BYTES : BATCH_BYTES)
        || batched + records.size() > BATCH_RECORDS) sendBatch();
    records.forEach(record -> BackupLine.write(record, batch));
    batched += records.size();
  }

  private void sendBatch() {
    if (batched == 0) return;
    byte[] body = batch.toByteArray();
    batch.reset();
    batched = 0;
    String path = importPath(isBulk);
    // Two batches are under way, so the nodes store one while they receive the next.
    writes.start(
        Math.min(body.length, BULK_BATCH_BYTES / 2),
        client ->
            ClusterAccess.requireOk(
                keyspace, ClusterAccess.settled(keyspace, client.deliver("POST", path, body))));
    if (sentBytes < BULK_AFTER_BYTES && sentBytes + body.length >= BULK_AFTER_BYTES)
      isBulk = offersBulk();
    sentBytes += body.length;
  }

  private String importPath(boolean inBulk) {
    return ClusterAccess.path(keyspace)
        + "/import?partition="
        + partition
        + (inBulk ? "&mode=bulk" : "");
  }

  /** Most kinds of keyspaces refuse it. */
  private boolean offersBulk() {
    try (RetryingClient client = cluster.newClient()) {
      return ClusterAccess.settled(keyspace, client.deliver("POST", importPath(true), new byte[0]))
          .ok();
    }
  }

  private void update(List<BackupRecord> records, RetryingClient client) {
    for (BackupRecord record : records) {
      long ttl = record.expiresAt() - System.currentTimeMillis();
      if (record.expiresAt() != 0 && ttl < 1) continue;
      HttpAnswer answer =
          kind == ExportKind.CRDT ? apply(record, client) : put(record, ttl, client);
      if (ClusterAccess.isError(answer, "too_large")
          || ClusterAccess.isError(answer, "invalid_value")
          || ClusterAccess.isError(answer, "too_many_siblings")) {
        tooLarge.add(record.key());
        return;
      }
      ClusterAccess.requireOk(keyspace, answer);
    }
  }

  /** Only the node that took the increment of a bounded counter may take its decrement. */
  private HttpAnswer apply(BackupRecord update, RetryingClient client) {
    String path = KeyPath.ofKeyspace(keyspace, update.key()) + "/ops?w=all";
    Function<RetryingClient, HttpAnswer> request =
        node ->
            ClusterAccess.written(
                keyspace,
                node.deliver("POST", path, update.value(), Map.of("Prefer", "return=minimal")));
    HttpAnswer answer = request.apply(client);
    return ClusterAccess.isError(answer, "oversell")
        ? cluster.askEachWhile("oversell", request)
        : answer;
  }

  private HttpAnswer put(BackupRecord record, long ttl, RetryingClient client) {
    String path =
        KeyPath.ofKeyspace(keyspace, record.key())
            + "?w=all"
            + (record.expiresAt() == 0 ? "" : "&ttl=" + Math.min(ttl, Transaction.MAX_TTL_MILLIS));
    // With an empty context a value replaces none of its siblings.
    return ClusterAccess.written(
        keyspace, client.deliver("PUT", path, record.value(), Map.of("X-Causal-Context", "")));
  }

  /** Waits for all writes. Returns the keys that merges had made larger than writes may. */
  Set<String> finish() {
    sendBatch();
    writes.finish();
    return tooLarge;
  }

  @Override
  public void close() {
    writes.close();
  }
}
