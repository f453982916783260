package folkmoot.node.journal;

import folkmoot.node.journal.Journal.Event;
import folkmoot.node.journal.Journal.RoomLeft;
import java.io.IOException;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;

/** How much room the disk has, and who is told when that changes. */
final class DiskSpaceMonitor {
  private final Disk disk;
  private final long reserveBytes;
  private final SortedMap<String, ActorRef<Event>> owners;
  private final Supplier<Logger> log;
  private FreeSpace freeSpace = FreeSpace.AMPLE;

  /**
   * @param owners who has opened each group; grows
   */
  DiskSpaceMonitor(
      Disk disk,
      long reserveBytes,
      SortedMap<String, ActorRef<Event>> owners,
      Supplier<Logger> log) {
    this.disk = disk;
    this.reserveBytes = reserveBytes;
    this.owners = owners;
    this.log = log;
  }

  /** Tells one who has come late, if it is not what all begin with. */
  void tell(ActorRef<Event> newcomer) {
    if (freeSpace != FreeSpace.AMPLE) newcomer.tell(new RoomLeft(freeSpace));
  }

  void look() throws IOException {
    find(FreeSpace.of(disk.usableBytes(), reserveBytes, freeSpace));
  }

  boolean isShort() {
    return freeSpace != FreeSpace.AMPLE;
  }

  /** A write has failed for want of room. */
  void foundNone() {
    find(FreeSpace.NONE);
  }

  private void find(FreeSpace found) {
    if (found == freeSpace) return;
    freeSpace = found;
    if (freeSpace == FreeSpace.AMPLE) log.get().info("there is room on the disk again");
    else log.get().warn("the disk is full: {} room is left for the journal", freeSpace);
    owners.values().forEach(owner -> owner.tell(new RoomLeft(freeSpace)));
  }
}
