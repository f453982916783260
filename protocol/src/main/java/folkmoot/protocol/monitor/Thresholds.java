package folkmoot.protocol.monitor;

import java.time.Duration;

/** Holds the values above which alerts begin. Latencies are compared at the 99th percentile. */
public record Thresholds(
    Duration replicationLag,
    Duration read,
    Duration write,
    Duration consensus,
    int conflictPercent,
    int stalePercent,
    int keyWritesPerSecond) {
  double of(AlertType type) {
    return switch (type) {
      case REPLICATION_LAG -> replicationLag.toMillis();
      case SLOW_READS -> read.toMillis();
      case SLOW_WRITES -> write.toMillis();
      case SLOW_CONSENSUS -> consensus.toMillis();
      case CONFLICTS -> conflictPercent;
      case STALE_READS -> stalePercent;
      case SAGA_STUCK,
          ENTITY_HOST_STUCK,
          ENTITY_PARKED,
          ENTITY_DROPPED,
          CLOCK_SKEW,
          ENTITY_WAITING,
          ENTITY_INDEX_FAILED,
          ENTITY_PAUSED,
          ENTITY_FEED_LAG,
          ACTIVITY_STUCK,
          ACTIVITY_FAILING,
          WORKFLOW_STUCK,
          LESS_GUARDED,
          ARCHIVE_LAG,
          CRDT_MEMORY,
          REPAIR_BLOCKED,
          MOVE_STALLED,
          SLOW_NODE,
          SLOW_LINK ->
          0;
      case HOLD_STUCK -> Duration.ofSeconds(30).toMillis();
      case HOT_KEY -> keyWritesPerSecond;
      case SPLIT_BRAIN,
          ORDER_VIOLATION,
          WRITE_LOST,
          COPY_DIFFERS,
          MINORITY,
          NO_LEADER,
          DISK_HANGS,
          DISK_LOW,
          NO_REDUNDANCY ->
          0;
    };
  }
}
