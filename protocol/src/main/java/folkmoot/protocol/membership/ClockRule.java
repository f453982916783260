package folkmoot.protocol.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides by which time a node goes. One whose clock differs from a majority goes by the time of
 * that majority, so it expires no key early, whatever it has to lead or host. The simulation breaks
 * each of these decisions.
 *
 * <p>An <em>offset</em> is a wall clock less the monotonic clock of this node, in milliseconds. It
 * stays the same while that wall clock runs steadily. The reading of a remote clock is that of
 * Cristian: <i>Probabilistic Clock Synchronization</i>, 1989.
 */
public interface ClockRule {
  ClockRule STANDARD = new ClockRule() {};

  /** Clocks that differ by more than this do not agree. */
  long MOST_MILLIS = 10_000;

  /** A node waits so long for the clocks of a majority, after its start or after a node appears. */
  Duration PATIENCE = Duration.ofSeconds(2);

  /** Without this, a node neither tells its clock nor reads others, as one of release 1.0.0. */
  default boolean compares() {
    return true;
  }

  /**
   * Returns the offset of another clock, to within 3 s. That clock was read after this node had
   * sent a heartbeat, and before the answer came. So a slow link gives no offset, and no wrong one.
   */
  default OptionalLong offset(long wallMillis, long sentMillis, long receivedMillis) {
    long roundTrip = receivedMillis - sentMillis;
    return roundTrip > 6000
        ? OptionalLong.empty()
        : OptionalLong.of(wallMillis - sentMillis - roundTrip / 2);
  }

  /** A clock that was wrong must come closer, or one at the limit would change its side often. */
  default boolean agrees(long offset, long other, boolean wasWrong) {
    return Math.abs(offset - other) <= (wasWrong ? MOST_MILLIS / 2 : MOST_MILLIS);
  }

  /** Returns the median offset of so many clocks that agree, if there are that many. */
  default OptionalLong agreed(Collection<Long> offsets, int majority) {
    List<Long> sorted = offsets.stream().sorted().toList();
    for (int first = 0; first + majority <= sorted.size(); first++)
      if (agrees(sorted.get(first), sorted.get(first + majority - 1), false))
        return OptionalLong.of(sorted.get(first + (majority - 1) / 2));
    return OptionalLong.empty();
  }

  /**
   * Tells whether one other node gives its time to a node that knows no majority. Otherwise a wrong
   * clock would decide whenever one of three nodes is down.
   *
   * @param isConfirmed true if a majority has agreed with that node, and its clock has not jumped
   *     since
   */
  default boolean passesOn(boolean isConfirmed) {
    return isConfirmed;
  }

  /**
   * Tells whether a node may stand for election or date anything else. One entry moves the time of
   * a log for good.
   *
   * @param hasWaited for {@link #PATIENCE}
   */
  default boolean mayDate(boolean knowsAgreedTime, boolean hasWaited) {
    return knowsAgreedTime || hasWaited;
  }
}
