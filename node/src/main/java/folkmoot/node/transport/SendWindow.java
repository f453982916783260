package folkmoot.node.transport;

import java.util.ArrayDeque;

/**
 * Counts the bytes that one link has sent and that its peer has confirmed, and decides how many may
 * be unconfirmed: as many as arrive in two round trips of the idle link. Used by one link.
 */
final class SendWindow {
  static final long LEAST_BYTES = 1 << 20;

  private static final long PROMPT_NANOS = 500_000_000;

  /** A position that is not confirmed yet, with the time and the confirmed bytes when it left. */
  private record Report(long position, long nanos, long confirmed, boolean isAlone) {}

  private final ArrayDeque<Report> reports = new ArrayDeque<>();
  private final FlowRule rule;
  private long sent;
  private long reported;
  private long confirmed;
  private long size;
  private long lastRoundTripNanos;
  private long idleRoundTripNanos = Long.MAX_VALUE;

  SendWindow(FlowRule rule) {
    this.rule = rule;
    this.size = rule.leastWindowBytes();
  }

  /** Returns after how many bytes the sender names its position. */
  long reportBytes() {
    return rule.leastWindowBytes() / 4;
  }

  /** Notes a message, and returns the position after it. */
  long add(int bytes) {
    sent += bytes;
    return sent;
  }

  /**
   * @param freeBytes what the node may still hold for all its peers. However little that is, a link
   *     may send up to its next report, or a slow peer could stop the links to the others
   */
  boolean hasRoom(long freeBytes) {
    return sent - confirmed < Math.min(size, Math.max(reportBytes(), freeBytes));
  }

  /** Tells whether the peer confirms as soon as one on a fast link does. */
  boolean isPrompt(long nowNanos) {
    return lastRoundTripNanos < PROMPT_NANOS
        && (reports.isEmpty() || nowNanos - reports.peek().nanos() < PROMPT_NANOS);
  }

  boolean isReportDue() {
    return sent - reported >= reportBytes();
  }

  /** Returns the position that the sender is about to name. */
  long report(long nowNanos) {
    if (sent > reported) reports.add(new Report(sent, nowNanos, confirmed, reports.isEmpty()));
    reported = sent;
    return sent;
  }

  /** Returns the bytes whose confirmation was asked for and has not come. */
  long awaitedBytes() {
    return reported - confirmed;
  }

  long confirmed() {
    return confirmed;
  }

  /** A position that this link has not named belongs to an earlier link, and is ignored. */
  void confirm(long position, long nowNanos) {
    if (position <= confirmed || position > reported) return;
    confirmed = position;
    while (!reports.isEmpty() && reports.peek().position() <= position) {
      Report report = reports.remove();
      if (report.position() == position) resize(report, Math.max(1, nowNanos - report.nanos()));
    }
  }

  /** A report that had no other before it measures the round trip anew, as a route may change. */
  private void resize(Report report, long roundTripNanos) {
    lastRoundTripNanos = roundTripNanos;
    idleRoundTripNanos =
        report.isAlone() ? roundTripNanos : Math.min(idleRoundTripNanos, roundTripNanos);
    double bytesPerNano = (double) (confirmed - report.confirmed()) / roundTripNanos;
    long measured = rule.windowBytes(bytesPerNano, idleRoundTripNanos);
    size = Math.max(rule.leastWindowBytes(), Math.max(measured, size - size / 8));
  }

  /** The peer has started again, so nothing that was sent before will be confirmed. */
  void restart() {
    reports.clear();
    reported = sent;
    confirmed = sent;
    size = rule.leastWindowBytes();
  }
}
