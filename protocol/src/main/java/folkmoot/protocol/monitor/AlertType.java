package folkmoot.protocol.monitor;

import java.util.Locale;

/** Lists the alerts, the most serious first. */
public enum AlertType {
  ORDER_VIOLATION(0, "", Runbook.CONSISTENCY),
  SPLIT_BRAIN(3, "", Runbook.SPLIT_BRAIN),
  WRITE_LOST(0, "", Runbook.SPLIT_BRAIN),
  COPY_DIFFERS(0, "", Runbook.CONSISTENCY),
  MINORITY(2, "", Runbook.SPLIT_BRAIN),
  NO_LEADER(3, "", Runbook.SPLIT_BRAIN),
  DISK_HANGS(0, "", Runbook.REPLICATION_LAG),
  DISK_LOW(0, "", Runbook.REPLICATION_LAG),
  NO_REDUNDANCY(10, "", Runbook.REPLICATION_LAG),
  REPAIR_BLOCKED(0, "", Runbook.REPLICATION_LAG),
  SLOW_NODE(0, "", Runbook.REPLICATION_LAG),
  MOVE_STALLED(0, "", Runbook.REPLICATION_LAG),
  ARCHIVE_LAG(0, "", Runbook.ARCHIVE),
  CLOCK_SKEW(0, "", Runbook.CONSISTENCY),
  LESS_GUARDED(0, "", Runbook.ACCESS),
  CRDT_MEMORY(0, "", Runbook.CAPACITY),
  HOLD_STUCK(0, "ms", Runbook.CONTENTION),
  SAGA_STUCK(0, "", Runbook.STUCK_SAGAS),
  ENTITY_HOST_STUCK(0, "", Runbook.ENTITIES),
  ENTITY_PARKED(0, "", Runbook.ENTITIES),
  ENTITY_DROPPED(0, "", Runbook.ENTITIES),
  ENTITY_WAITING(0, "", Runbook.ENTITIES),
  ENTITY_INDEX_FAILED(0, "", Runbook.ENTITIES),
  ENTITY_PAUSED(0, "", Runbook.ENTITIES),
  ENTITY_FEED_LAG(0, "", Runbook.ENTITIES),
  ACTIVITY_STUCK(0, "", Runbook.ENTITIES),
  ACTIVITY_FAILING(0, "", Runbook.ENTITIES),
  WORKFLOW_STUCK(0, "", Runbook.ENTITIES),
  REPLICATION_LAG(10, "ms", Runbook.REPLICATION_LAG),
  CONFLICTS(60, "%", Runbook.CONTENTION),
  STALE_READS(60, "%", Runbook.REPLICATION_LAG),
  SLOW_READS(60, "ms", Runbook.REPLICATION_LAG),
  SLOW_WRITES(60, "ms", Runbook.REPLICATION_LAG),
  SLOW_CONSENSUS(60, "ms", Runbook.REPLICATION_LAG),
  HOT_KEY(10, "writes/s", Runbook.CONTENTION),
  SLOW_LINK(10, "", Runbook.REPLICATION_LAG);

  /** The alert fires when its condition has held for so long. */
  final int forSeconds;

  final String unit;
  final Runbook runbook;

  AlertType(int forSeconds, String unit, Runbook runbook) {
    this.forSeconds = forSeconds;
    this.unit = unit;
    this.runbook = runbook;
  }

  /** Returns the name in the HTTP API and in metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isCritical() {
    return compareTo(DISK_LOW) <= 0;
  }
}
