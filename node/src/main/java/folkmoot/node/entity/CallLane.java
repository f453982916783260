package folkmoot.node.entity;

import java.util.List;
import java.util.Optional;

/**
 * Holds the open calls of one queue to one participant or activity, so that one which is down holds
 * back no other. First attempts and retries have places of their own. Calls with deadlines of a
 * like length have a lane of their own, so none waits behind calls that may take much longer.
 */
final class CallLane {
  /** The calls of a lane with these numbers have found no room, and are to be read again. */
  record Gap(String lane, long first, long last) {}

  /** A sweep reads all calls of the lane, so it may come only once for so many in a millisecond. */
  private static final int SWEPT_PER_MILLI = 100;

  private static final int LEAST_PLACES = 4;
  private static final int OVERDUE_PLACES = 64;

  final String name;

  /** Its participant or activity; empty text if this node lacks it. */
  final String target;

  final CallLine first;
  final CallLine retries;

  /** Their deadlines have passed. They are read once more, for their commands. */
  final CallLine overdue;

  /** The number of its calls in all stages. */
  int size;

  /** The number of its calls whose answers are under way. */
  int answered;

  /** The last error, which calls with the same one share. */
  String lastError = "";

  boolean isReading;
  Optional<Gap> skipped = Optional.empty();

  /** Since when its calls cannot be sent, and why. */
  long unsentSinceMillis = CallLine.NEVER;

  String whyUnsent = "";

  private long earliestDeadlineMillis = Long.MAX_VALUE;
  private long nextSweepMillis;

  /** Creates a lane that keeps twice as many attempts ready as its target takes at a time. */
  CallLane(String name, int maxInFlight) {
    this.name = name;
    this.target = name.substring(0, name.lastIndexOf('/'));
    first = new CallLine(this, Math.max(LEAST_PLACES, 2 * maxInFlight));
    retries = new CallLine(this, Math.max(LEAST_PLACES, maxInFlight));
    overdue = new CallLine(this, OVERDUE_PLACES);
  }

  List<CallLine> lines() {
    return List.of(overdue, first, retries);
  }

  void add(OpenCall call, CallLine line, long dueMillis) {
    line.add(call, dueMillis);
    if (line != overdue)
      earliestDeadlineMillis = Math.min(earliestDeadlineMillis, call.deadlineMillis);
  }

  /**
   * Moves the calls whose deadlines have passed to their line, and returns when it should do so
   * again.
   */
  long sweep(long nowMillis, long wallMillis) {
    if (earliestDeadlineMillis <= wallMillis && nextSweepMillis <= nowMillis) {
      earliestDeadlineMillis = Long.MAX_VALUE;
      nextSweepMillis = nowMillis + size / SWEPT_PER_MILLI;
      first.calls.removeIf(call -> movesIfOverdue(call, wallMillis));
      retries.calls.removeIf(call -> movesIfOverdue(call, wallMillis));
    }
    return earliestDeadlineMillis == Long.MAX_VALUE
        ? CallLine.NEVER
        : Math.max(nextSweepMillis, nowMillis + earliestDeadlineMillis - wallMillis);
  }

  private boolean movesIfOverdue(OpenCall call, long wallMillis) {
    if (call.deadlineMillis <= wallMillis) overdue.add(call, 0);
    else earliestDeadlineMillis = Math.min(earliestDeadlineMillis, call.deadlineMillis);
    return call.deadlineMillis <= wallMillis;
  }

  void skip(long from, long to) {
    skipped =
        Optional.of(
            skipped
                .map(gap -> new Gap(name, Math.min(from, gap.first()), Math.max(to, gap.last())))
                .orElse(new Gap(name, from, to)));
  }

  boolean isBehind() {
    return isReading || skipped.isPresent();
  }
}
