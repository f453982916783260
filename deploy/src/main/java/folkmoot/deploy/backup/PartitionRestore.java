package folkmoot.deploy.backup;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Restores one partition. Each step compares the backup with a new export, so it can follow any
 * interruption.
 *
 * @param keyspace the name in the cluster
 * @param backup gives the records from the first one on
 * @param isCompared tells which records of the cluster count
 * @param givesWay tells which records of the cluster count as absent, unless the backup has the
 *     same
 */
record PartitionRestore(
    ClusterAccess cluster,
    String keyspace,
    int partition,
    ExportKind kind,
    Supplier<Records> backup,
    Predicate<BackupRecord> isCompared,
    Predicate<BackupRecord> givesWay) {

  /** The clocks of the nodes may be so far ahead of this one. */
  private static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(1);

  /** Refuses a partition that has anything but a part of the backup. */
  void requireNothingElse() {
    ClusterAccess.repeat(() ->
        compare(
            false,
            key -> {
              if (MissingWrites.of(kind, key).isEmpty())
                throw Failure.of(
                    ExitCode.PRECONDITION,
                    about(key)
                        + " is not as in the backup. Restore into a new cluster, or choose keyspaces and new names with --keyspace");
            }));
  }

  /**
   * Writes what is missing, and reads all back. Returns the keys that are too large to be written
   * whole.
   */
  Set<String> load(Terminal terminal) {
    Set<String> tooLarge = ClusterAccess.repeating(() -> write(terminal));
    terminal.progress("restoring " + keyspace, "partition " + partition + ": comparing");
    ClusterAccess.repeat(() ->
        compare(
            true,
            key -> {
              long soon = System.currentTimeMillis() + CLOCK_DIFFERENCE.toMillis();
              if (!missing(key).stream().allMatch(record -> record.isExpiredAt(soon))
                  && !tooLarge.contains(key.key())) throw changed(key);
            }));
    return tooLarge;
  }

  /**
   * Gives the partition versions that the cluster of the backup cannot have given, and makes it
   * refuse earlier stamps.
   */
  void renewVersions() {
    if (kind == ExportKind.SNAPSHOT) renew(cluster, keyspace, partition, "versions=new");
  }

  /** Sends an import without records, such as {@code versions=new}. */
  static void renew(ClusterAccess cluster, String keyspace, int partition, String what) {
    String path = ClusterAccess.path(keyspace) + "/import?" + what + "&partition=" + partition;
    ClusterAccess.requireOk(keyspace, cluster.write(keyspace, "POST", path, new byte[0]));
  }

  private Set<String> write(Terminal terminal) {
    AtomicLong keys = new AtomicLong();
    try (PartitionWriter writer = new PartitionWriter(cluster, keyspace, partition, kind)) {
      compare(
          true,
          key -> {
            if (keys.get() % 1000 == 0)
              terminal.progress(
                  "restoring " + keyspace, "partition " + partition + ": " + keys + " keys");
            keys.incrementAndGet();
            writer.write(missing(key));
          });
      return writer.finish();
    }
  }

  private List<BackupRecord> missing(RecordPair key) {
    return MissingWrites.of(kind, key).orElseThrow(() -> changed(key));
  }

  private void compare(boolean toEnd, Consumer<RecordPair> visitor) {
    RecordPair.join(
        backup.get(),
        Export.forComparison(cluster, keyspace, partition, kind).filter(isCompared),
        kind,
        toEnd,
        key -> {
          if (key.present().isEmpty() || !key.present().stream().allMatch(givesWay))
            visitor.accept(key);
          else if (!key.wanted().isEmpty())
            visitor.accept(
                MissingWrites.of(kind, key).isPresent()
                    ? key
                    : new RecordPair(key.wanted(), List.of()));
        });
  }

  private Failure changed(RecordPair key) {
    return Failure.of(
        ExitCode.VIOLATION,
        about(key)
            + " was changed during the restore. Stop all clients, and restore into an empty keyspace");
  }

  private String about(RecordPair key) {
    return keyspace + ": the key \"" + Terminal.plain(key.key()) + "\"";
  }
}
