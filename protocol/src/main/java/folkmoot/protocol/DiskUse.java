package folkmoot.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Says what the disk of a node can take. The sizes are rounded down by up to an eighth, since a
 * node tells all others of each change.
 *
 * @param freeBytes that new copies may take; negative if the disk is full
 * @param storedBytes that the copies of the node take
 * @param acknowledges is false if the node has too little room to store the writes of others
 * @param waiting the groups whose copies at this node wait for more room than it has
 * @param delay is absent unless a call to the disk was late within the last seconds
 */
@Internal
public record DiskUse(
    long freeBytes,
    long storedBytes,
    boolean acknowledges,
    SortedSet<String> waiting,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Delay> delay) {
  /** Says whether the late calls to a disk count as hanging, so that its node is not ready. */
  public record Delay(boolean hangs) {}

  /** A node that has said nothing, as one of an older release, is taken to have room. */
  public static final DiskUse UNKNOWN = new DiskUse(Long.MAX_VALUE, 0, true, new TreeSet<>());

  public DiskUse {
    freeBytes = freeBytes < 0 ? -1 : rounded(freeBytes);
    storedBytes = rounded(storedBytes);
    waiting = Collections.unmodifiableSortedSet(new TreeSet<>(waiting));
  }

  /** Describes a disk whose calls return in time. */
  public DiskUse(
      long freeBytes, long storedBytes, boolean acknowledges, SortedSet<String> waiting) {
    this(freeBytes, storedBytes, acknowledges, waiting, Optional.empty());
  }

  public DiskUse with(Delay told) {
    return new DiskUse(freeBytes, storedBytes, acknowledges, waiting, Optional.of(told));
  }

  public boolean wasLate() {
    return delay.isPresent();
  }

  public boolean hangs() {
    return delay.filter(Delay::hangs).isPresent();
  }

  private static long rounded(long bytes) {
    return bytes & -Math.max(1, Long.highestOneBit(bytes) / 8);
  }

  /** Tells whether the free space is below the reserve. */
  public boolean full() {
    return freeBytes < 0;
  }

  /** Tells whether a move of this group to the node has to wait. */
  public boolean lacksRoomFor(String group) {
    return full() || waiting.contains(group);
  }

  /** Tells whether the copy of this group at the node can store a write. */
  public boolean storesWritesOf(String group) {
    return acknowledges && !waiting.contains(group);
  }

  /** Writes a size for a message. */
  public static String inWords(long bytes) {
    return bytes < 10 << 20 ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
  }
}
