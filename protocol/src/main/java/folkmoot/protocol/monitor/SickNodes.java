package folkmoot.protocol.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Finds the nodes that are slow or whose disks hang, by what they report of themselves. */
final class SickNodes {
  private SickNodes() {}

  /** Names each node with what hangs. A state that waits for room is left to {@code disk_low}. */
  static List<String> hanging(SortedMap<String, NodeReport> reports) {
    List<String> found = new ArrayList<>();
    reports.forEach((node, report) -> {
      NodeReport.Health health = report.host().health().orElse(NodeReport.Health.WELL);
      if (health.hangingCall().isPresent())
        found.add(node + " (" + health.hangingCall().get() + " does not return)");
      else if (!health.stalledGroups().isEmpty() && !report.host().isFull())
        found.add(node + " (nothing is applied to " + Phrases.list(health.stalledGroups()) + ")");
    });
    return found;
  }

  /** Names each node that has found its own clock to differ. */
  static List<String> wrongClocks(SortedMap<String, NodeReport> reports) {
    List<String> found = new ArrayList<>();
    reports.forEach((node, report) ->
        report
            .host()
            .health()
            .flatMap(NodeReport.Health::clockSkew)
            .ifPresent(skew -> found.add(node + " is " + skew)));
    return found;
  }

  /** Leaves out the disks that are full or hang: their logs lag, too, but for another cause. */
  static List<String> slow(SortedMap<String, NodeReport> reports) {
    List<String> found = new ArrayList<>();
    reports.forEach((node, report) -> {
      NodeReport.Health health = report.host().health().orElse(NodeReport.Health.WELL);
      if (health.hangingCall().isEmpty() && !report.host().isFull())
        health.slowBecause().ifPresent(cause -> found.add(node + " (" + cause + ")"));
    });
    return found;
  }
}
