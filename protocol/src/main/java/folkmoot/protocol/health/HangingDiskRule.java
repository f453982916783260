package folkmoot.protocol.health;

import java.time.Duration;

/**
 * Decides whether a call to the disk hangs. Its node is then not ready, and refuses what needs that
 * disk. That helps only if other nodes do better, and a load that is too high delays the calls of
 * all replicas. So a node compares itself with the others, unless it has waited for very long.
 *
 * <table>
 * <caption>When a call hangs, with a {@code slow-disk-timeout} of 1.2 s</caption>
 * <tr><th>call<th>if the other nodes do better<th>in any case
 * <tr><td>a read, or a write or sync of the log<td>1.2 s<td>9.6 s
 * <tr><td>a sync of quorum, CRDT or plug-in data<td>1.2 s<td>60 s
 * <tr><td>a write of a state<td>4.8 s<td>60 s
 * <tr><td>the creation of a whole segment<td>4.8 s<td>9.6 s
 * </table>
 */
public interface HangingDiskRule {
  HangingDiskRule STANDARD = new HangingDiskRule() {};

  /**
   * Describes the other nodes.
   *
   * @param heard how many were heard lately
   * @param late how many of these have had a {@linkplain #isLate late} call a short time ago
   */
  record Others(int heard, int late) {}

  /** A late call is told to the other nodes, which must hear of it before theirs count as hung. */
  default boolean isLate(Duration waited, Duration timeout) {
    return waited.compareTo(timeout.dividedBy(4)) >= 0;
  }

  /**
   * Two more late disks are taken for the other replicas of a group that has too much load. For a
   * call that RocksDB may hold back, one is enough, since a group may have only two.
   */
  default boolean doBetter(DiskCall call, Others others) {
    return others.late() < Math.min(call.mayStall() ? 1 : 2, others.heard());
  }

  /** Tells whether a call hangs that has made no progress for this time. */
  default boolean hangs(DiskCall call, Duration waited, Others others, Duration timeout) {
    int timeouts;
    if (doBetter(call, others)) timeouts = call.isLarge() ? 4 : 1;
    else timeouts = call.mayStall() ? 50 : 8;
    return waited.compareTo(timeout.multipliedBy(timeouts)) >= 0;
  }
}
