package folkmoot.node.journal;

import java.io.IOException;
import java.time.Duration;

/**
 * Shows the room that a node really has, if its disk refuses writes while the file system shows
 * free space. After a refusal there is none. Later it writes a probe file now and then, until more
 * than the reserve fits. So a quota has the effects of a full disk.
 *
 * <p>Any thread may use the disk, and one calls {@link #look}.
 */
public final class QuotaDisk extends ForwardingDisk {
  static final String PROBE = "room.probe";

  /** Writers repeat a refused write more often than this. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** The probe grows by so much at a time, and its pauses keep it to so much a second. */
  private static final int PIECE_BYTES = 4 << 20;

  private final Disk disk;
  private final long reserveBytes;
  private volatile boolean isLimited;
  private volatile long shownBytes;
  private Duration untilProbe = Duration.ZERO;

  /** Removes the probe that a crash may have left. */
  public QuotaDisk(Disk disk, long reserveBytes) throws IOException {
    super(disk);
    this.disk = disk;
    this.reserveBytes = reserveBytes;
    deleteProbe();
    this.shownBytes = disk.usableBytes();
  }

  @Override
  public long usableBytes() throws IOException {
    shownBytes = disk.usableBytes();
    return lastUsableBytes();
  }

  /** Returns the room as it was last measured, without asking the disk. */
  public long lastUsableBytes() {
    return isLimited ? 0 : shownBytes;
  }

  /** Tells whether there is less room than the file system shows. */
  public boolean isLimited() {
    return isLimited;
  }

  /** A write was refused. A disk that shows that it is full needs no limit. */
  public void onRefusal() throws IOException {
    if (disk.usableBytes() >= reserveBytes) setNoRoom();
  }

  /** Shows no room until the next probe. */
  public void setNoRoom() {
    isLimited = true;
    untilProbe = PAUSE;
  }

  /**
   * Asks for the free space, and writes the probe if that is due. It may wait long for the disk.
   */
  public void look(Duration elapsed) throws IOException {
    shownBytes = disk.usableBytes();
    if (!isLimited()) return;
    untilProbe = untilProbe.minus(elapsed);
    if (untilProbe.compareTo(Duration.ZERO) > 0) return;
    long wanted = Math.max(PIECE_BYTES, reserveBytes + reserveBytes / 8);
    if (shownBytes < wanted) {
      // The file system shows the shortage itself, and a probe would use up the reserve.
      isLimited = false;
      return;
    }
    long written = probe(wanted);
    isLimited = written < wanted;
    shownBytes = disk.usableBytes();
    untilProbe = PAUSE.plusSeconds(written / PIECE_BYTES);
  }

  private long probe(long wanted) throws IOException {
    long written = 0;
    try (DiskFile file = disk.open(PROBE)) {
      while (written < wanted) {
        long next = Math.min(wanted, written + PIECE_BYTES);
        file.allocate(next);
        written = next;
      }
      return written;
    } catch (DiskFullException refused) {
      return written;
    } finally {
      deleteProbe();
    }
  }

  private void deleteProbe() throws IOException {
    if (disk.list().contains(PROBE)) disk.delete(PROBE);
  }
}
