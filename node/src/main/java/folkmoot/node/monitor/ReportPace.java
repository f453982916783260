package folkmoot.node.monitor;

import folkmoot.protocol.monitor.NodeReport;
import java.util.List;
import java.util.Optional;

/**
 * Decides which reports leave the node. In a large cluster an idle node repeats itself less often,
 * so that it sends as many reports as in a small one. Any change goes out with the next report.
 */
final class ReportPace {
  /** In a cluster of five, every report goes out. */
  static final int PEERS_PER_REPORT = 4;

  /** A report may be lost, so a new state goes out so many times. */
  static final int REPORTS_OF_NEWS = 3;

  private int timesSent;
  private List<Object> sentState = List.of();
  private int mayOmit;

  /** Returns what the peers get of a report; nothing if they know it. */
  Optional<NodeReport> outgoing(NodeReport report, int peers, boolean isInDemand) {
    boolean isIdle = !isInDemand && report.traffic().operations().isEmpty();
    List<Object> state = stateOf(report);
    if (isIdle && mayOmit > 0 && state.equals(sentState)) {
      mayOmit--;
      return Optional.empty();
    }
    timesSent = state.equals(sentState) ? Math.min(REPORTS_OF_NEWS, timesSent + 1) : 1;
    sentState = state;
    mayOmit =
        isIdle && timesSent == REPORTS_OF_NEWS ? Math.max(0, peers - 1) / PEERS_PER_REPORT : 0;
    return Optional.of(report.bounded().withNextInMs(report.nextInMs() * (1 + mayOmit)));
  }

  /**
   * Leaves out what changes by itself: the sequence, the uptime, and the latencies of an interval.
   */
  private static List<Object> stateOf(NodeReport report) {
    NodeReport.Host host = report.host();
    return List.of(
        report.groups(),
        report.links(),
        report.checks(),
        report.conflicts(),
        host.disk(),
        host.stuckSagas(),
        host.crdtPercent(),
        host.entities(),
        host.repairs(),
        host.archive().flatMap(NodeReport.Archive::problem),
        host.waitingForRoom(),
        host.health());
  }
}
