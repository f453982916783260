package folkmoot.node.crdt;

import folkmoot.protocol.membership.DiskAssignments;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.rocksdb.RocksDBException;

/**
 * Writes on the disk of this node which disk each node is on, and only then has other nodes told.
 * So a node that starts again still refuses the disks that were replaced. While the disk refuses
 * the write, it is tried again each second; {@link CrdtDisk#trouble} says why.
 */
final class DiskAssignmentWriter {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private DiskAssignmentWriter() {}

  /**
   * Its messages are the disks by the catalog.
   *
   * @param written is told what is on the disk now
   */
  static Behavior<DiskAssignments> create(CrdtDisk disk, Consumer<DiskAssignments> written) {
    return Behaviors.withTimers(timers ->
        Behaviors.receiveMessage(disks -> {
          if (disks.areNewerThan(disk.disks())) write(disks, disk, written, timers);
          return Behaviors.same();
        }));
  }

  private static void write(
      DiskAssignments disks,
      CrdtDisk disk,
      Consumer<DiskAssignments> written,
      TimerScheduler<DiskAssignments> timers) {
    try {
      disk.note(disks);
      written.accept(disks);
    } catch (RocksDBException refused) {
      timers.startSingleTimer(disks, PAUSE);
    }
  }
}
