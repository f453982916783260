package folkmoot.protocol.stream;

import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;

/**
 * Holds the positions that a partition has left out after a restore or a recovery, since lost
 * events may have had them.
 *
 * @param last the position of the last event that was kept
 * @param end the next event has the position after this one
 */
public record SkippedRange(long last, long end) {
  /** A range has at least so many positions, even if a clock is behind. */
  public static final long MIN_LENGTH = 1_000_000;

  private static final int MAX_READ = 1000;

  public static SkippedRange of(ScanRange.Item stored) {
    return new SkippedRange(Counters.decode(stored.value()), StreamKeys.numberOf(stored.key()));
  }

  /** Returns the scan of the ranges that end after a position. */
  public static ScanRange after(long position) {
    return StreamKeys.after(StreamKeys.SKIPPED, position, MAX_READ, 64 * MAX_READ);
  }

  /**
   * Tells whether only a lost event can have had a position. The end is valid, since a projection
   * resumes one before its stored position.
   */
  public boolean isLost(long position) {
    return last < position && position < end;
  }
}
