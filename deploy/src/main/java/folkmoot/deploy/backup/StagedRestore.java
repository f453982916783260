package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.store.ContentHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Restores large, empty Raft partitions beside their logs: all copies stage the records, and one
 * entry adopts them. {@link PartitionRestore} writes all other records through the log.
 */
final class StagedRestore {
  /** A load ends watches, so a small partition does without it. */
  private static final int LEAST_BYTES = 2 << 20;

  private static final long RENEW_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LoadStep.LIFETIME_MILLIS / 10);

  private final ClusterAccess cluster;
  private final Terminal terminal;

  /** A repeated restore of the same backup finds its open load by this name. */
  private final String name;

  /** A copy has failed. Further partitions would probably wait for the same node. */
  private boolean hasGivenUp;

  StagedRestore(ClusterAccess cluster, String checksum, Terminal terminal) {
    this.cluster = cluster;
    this.name = checksum.substring(0, 16);
    this.terminal = terminal;
  }

  /** Returns true if the partition has all of its backup now, and has been compared with it. */
  boolean load(PartitionRestore partition) {
    if (hasGivenUp || partition.kind() != ExportKind.SNAPSHOT || !isLarge(partition)) return false;
    cluster.turnTo(partition.keyspace(), partition.partition());
    // Most kinds of keyspaces refuse it, and so does a partition with keys.
    HttpAnswer opened = cluster.post(partition.keyspace(), path(partition, "open&name=" + name));
    return opened.ok() && new Load(partition, opened.json()).run();
  }

  /** A time of expiry needs an entry, which counts it from the time of the log. */
  private static boolean isStaged(BackupRecord record) {
    return record.expiresAt() == 0 && record.type().isEmpty();
  }

  private static boolean isLarge(PartitionRestore partition) {
    Records records = partition.backup().get().filter(StagedRestore::isStaged);
    long bytes = 0;
    for (BackupRecord record = records.next(); record != null; record = records.next()) {
      bytes += record.key().length() + record.value().length;
      if (bytes >= LEAST_BYTES) return true;
    }
    return false;
  }

  private static String path(PartitionRestore partition, String step) {
    return ClusterAccess.path(partition.keyspace())
        + "/stage?partition="
        + partition.partition()
        + "&step="
        + step;
  }

  private final class Load {
    private final PartitionRestore partition;
    private final long id;
    private final List<String> copies = new ArrayList<>();
    private long renewedNanos = System.nanoTime();
    private long records;
    private long hash;
    private boolean hasOthers;
    private boolean isSent;

    Load(PartitionRestore partition, JsonNode opened) {
      this.partition = partition;
      this.id = opened.path("load").asLong();
      opened.path("nodes").forEach(node -> copies.add(node.asText()));
    }

    boolean run() {
      try (RetryingClient client = cluster.impatientClient(Optional.empty())) {
        stage(client);
        isSent = true;
        adopt(client);
      } catch (PageLanes.Refused refused) {
        if (!abortFindsAdoption()) {
          giveUp(refused.getMessage());
          return false;
        }
      }
      if (hasOthers) return false;
      show("comparing");
      return hash
          == ClusterAccess.repeating(
              () -> Export.hash(cluster, partition.keyspace(), partition.partition()));
    }

    private void stage(RetryingClient client) {
      LoadPage page = new LoadPage();
      Records backup = partition.backup().get();
      try (PageLanes lanes = new PageLanes(cluster, path(partition, "page&load=" + id), copies)) {
        for (BackupRecord record = backup.next(); record != null; record = backup.next()) {
          hasOthers |= !isStaged(record);
          if (!isStaged(record)) continue;
          byte[] key = record.key().getBytes(UTF_8);
          if (!page.add(key, record.value())) {
            lanes.send(page.take());
            show(records + " keys");
            renew(client);
            if (!page.add(key, record.value())) throw new PageLanes.Refused("a value is too large");
          }
          records++;
          hash += ContentHash.ofKey(key, id, record.value());
        }
        lanes.send(page.take());
        lanes.finish();
      }
    }

    private void adopt(RetryingClient client) {
      show("the copies check their files");
      while (!post(client, adoption()).path("adopted").asBoolean()) renew(client);
    }

    private String adoption() {
      return String.format(Locale.ROOT, "adopt&load=%d&records=%d&hash=%016x", id, records, hash);
    }

    private void renew(RetryingClient client) {
      if (System.nanoTime() - renewedNanos < RENEW_NANOS) return;
      renewedNanos = System.nanoTime();
      if (post(client, "open&name=" + name).path("load").asLong() != id)
        throw new PageLanes.Refused("the load has ended");
    }

    private JsonNode post(RetryingClient client, String step) {
      return PageLanes.post(client, path(partition, step), new byte[0]);
    }

    /** The abort frees the disks, and settles an adoption whose answer was lost. */
    private boolean abortFindsAdoption() {
      String keyspace = partition.keyspace();
      ClusterAccess.requireOk(
          keyspace, cluster.post(keyspace, path(partition, "abort&load=" + id)));
      if (!isSent) return false;
      try (RetryingClient client = cluster.impatientClient(Optional.empty())) {
        return post(client, adoption()).path("adopted").asBoolean();
      } catch (PageLanes.Refused ended) {
        return false;
      }
    }

    private void giveUp(String reason) {
      hasGivenUp = true;
      terminal.complain(
          Terminal.plain(
              partition.keyspace() + " is restored through its log, which is slower: " + reason));
    }

    private void show(String progress) {
      terminal.progress(
          "restoring " + partition.keyspace(),
          "partition " + partition.partition() + ": " + progress);
    }
  }
}
