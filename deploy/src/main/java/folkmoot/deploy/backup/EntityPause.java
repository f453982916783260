package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.entity.EntityKeys;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps the entities of a keyspace from running while it is restored. Its partitions are released
 * in two rounds, so that a repeated restore knows whether some have run already.
 *
 * @param checksum of the backup
 */
record EntityPause(ClusterAccess cluster, String keyspace, int partitions, String checksum) {
  /**
   * Tells whether an interrupted restore of this backup has loaded all, and has begun to release.
   */
  boolean isReleasing() {
    return IntStream.range(0, partitions)
        .anyMatch(partition ->
            ClusterAccess.repeating(() ->
                Export.forComparison(cluster, keyspace, partition, ExportKind.SNAPSHOT)
                        .filter(record ->
                            record.key().equals(EntityKeys.PAUSED)
                                && Arrays.equals(record.value(), marker()))
                        .next()
                    != null));
  }

  void pause() {
    write(EntityKeys.PAUSED, "true".getBytes(UTF_8));
  }

  /** Sets the pause of an operator, which outlasts the restore. */
  void suspend() {
    write(EntityKeys.SUSPENDED, "true".getBytes(UTF_8));
  }

  /** Is false for an absent keyspace. */
  boolean isSuspended() {
    return cluster.get(keyspace, route()).json().path("paused").asBoolean();
  }

  void resume() {
    ClusterAccess.requireOk(keyspace, cluster.write(keyspace, "DELETE", route(), new byte[0]));
  }

  private String route() {
    return ClusterAccess.path(keyspace) + "/entity-pause";
  }

  void release() {
    write(EntityKeys.PAUSED, marker());
  }

  void finish() {
    write(EntityKeys.PAUSED, "false".getBytes(UTF_8));
  }

  private byte[] marker() {
    return ('"' + checksum + '"').getBytes(UTF_8);
  }

  private void write(String key, byte[] value) {
    for (int partition = 0; partition < partitions; partition++) {
      try (PartitionWriter writer =
          new PartitionWriter(cluster, keyspace, partition, ExportKind.SNAPSHOT)) {
        writer.write(List.of(new BackupRecord(key, value)));
        writer.finish();
      }
    }
  }
}
