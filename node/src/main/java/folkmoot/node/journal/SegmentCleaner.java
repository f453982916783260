package folkmoot.node.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.ObjLongConsumer;

/** The segments that are there, from the oldest on: the first go when no group needs them. */
final class SegmentCleaner {
  /** Smaller segments free too little to be worth a flush of their groups. */
  private static final int WORTH_FREEING_BYTES = 1 << 20;

  /** A group may answer by writing what it needs again, which must not go on without a pause. */
  private static final int CALLS_PER_ROUND = 10;

  private final Disk disk;
  private final JournalSettings settings;
  private final JournalRule rule;
  private final SortedMap<String, GroupLog> groups;
  private final SegmentWriter writer;
  private final EntryReader reader;
  private long first;

  /** The segments before this one are freed in the present round. */
  private long roundEnd;

  private int callsUntilRound;

  SegmentCleaner(
      Disk disk,
      JournalSettings settings,
      JournalRule rule,
      Recovery.Recovered recovered,
      EntryReader reader) {
    this.rule = rule;
    this.disk = disk;
    this.settings = settings;
    this.groups = recovered.groups();
    this.writer = recovered.writer();
    this.first = recovered.firstSegment();
    this.reader = reader;
  }

  JournalScrub.Result scrub(JournalScrub.Cursor from) throws IOException {
    return JournalScrub.step(disk, first, writer, from);
  }

  /** True if nobody needs the oldest one. */
  boolean mayGo() {
    return first < firstNeeded();
  }

  /** Removes the oldest one, durably: the removal of the next must not come before. */
  void removeFirst() throws IOException {
    reader.forget(first);
    disk.delete(Segment.nameOf(first));
    disk.syncFolder();
    first++;
  }

  private long firstNeeded() {
    List<Long> needed = new ArrayList<>();
    for (GroupLog log : groups.values()) {
      if (log.firstSegment() > 0) needed.add(log.firstSegment());
    }
    return rule.firstNeeded(needed, writer.segmentNumber());
  }

  /**
   * If all together are more than they should be, names the groups that need the oldest, and each
   * one's last entry in it.
   */
  void tellWhoPins(ObjLongConsumer<String> listener) {
    long segments = writer.segmentNumber() - first + 1;
    if (segments * settings.segmentBytes() <= settings.retainedBytes()) return;
    tellWhoNeedsFirst(listener);
  }

  /**
   * Names the groups that need the oldest segment, however few there are. It is called again and
   * again while the disk is full, so that no more of the log goes than must.
   */
  void tellWhoTakesRoom(ObjLongConsumer<String> listener) {
    if (settings.segmentBytes() < WORTH_FREEING_BYTES) return;
    if (--callsUntilRound <= 0) {
      roundEnd = writer.segmentNumber();
      callsUntilRound = CALLS_PER_ROUND;
    }
    if (first < roundEnd) tellWhoNeedsFirst(listener);
  }

  /**
   * Names the groups that need the oldest segment, if what they keep for an archive endangers the
   * disk or the heap.
   */
  void tellWhoExceedsArchiveLimit(ObjLongConsumer<String> listener) throws IOException {
    if (settings.archiveBytes() == 0 || first == writer.segmentNumber()) return;
    long bytes = (writer.segmentNumber() - first + 1) * settings.segmentBytes();
    long entries = groups.values().stream().mapToLong(log -> log.log().size()).sum();
    // A flush takes time, and room of its own.
    long leastFreeBytes = 2 * settings.reserveBytes() + 4L * settings.segmentBytes();
    if (bytes > settings.archiveBytes()
        || entries > settings.archiveEntries()
        || disk.usableBytes() < leastFreeBytes) tellWhoNeedsFirst(listener);
  }

  private void tellWhoNeedsFirst(ObjLongConsumer<String> listener) {
    groups.forEach((group, log) -> {
      if (log.firstSegment() == first) listener.accept(group, log.lastIndexIn(first));
    });
  }
}
