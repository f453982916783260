package folkmoot.protocol.monitor;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Removes from an assessment the keys that its reader may not see. Figures and the names of
 * keyspaces stay.
 */
public final class KeyRedaction {
  private static final String HOT_KEY_TEXT =
      "Only a token that reads all keyspaces sees which key is written most often.";

  private final Predicate<String> mayRead;

  /** {@code mayRead} takes the name of a keyspace. */
  public KeyRedaction(Predicate<String> mayRead) {
    this.mayRead = mayRead;
  }

  public Assessment apply(Assessment all) {
    return new Assessment(
        all.clusterId(),
        all.timeMs(),
        observation(all.seen()),
        all.keyspaces(),
        new Alerts(
            all.alerts().all().stream().map(KeyRedaction::alert).toList(),
            all.alerts().twoLeaders()),
        all.events().stream().map(KeyRedaction::event).toList());
  }

  private Observation observation(Observation seen) {
    SortedMap<String, NodeView> nodes = new TreeMap<>(seen.nodes());
    nodes.replaceAll((id, node) -> node.withReport(this::report));
    SortedMap<String, List<NodeReport>> recent = new TreeMap<>(seen.recent());
    recent.replaceAll((id, reports) -> reports.stream().map(this::report).toList());
    return new Observation(
        seen.observer(),
        nodes,
        recent,
        seen.keyspaces(),
        seen.layout(),
        seen.types(),
        seen.writeQuorum());
  }

  private NodeReport report(NodeReport report) {
    Traffic traffic = report.traffic();
    return new NodeReport(
        report.sequence(),
        report.nextInMs(),
        report.watched(),
        report.host(),
        report.links(),
        report.groups(),
        new Traffic(
            traffic.intervalMs(),
            traffic.operations(),
            traffic.hotKeys().stream().filter(hot -> mayRead.test(hot.keyspace())).toList(),
            traffic.largestValueBytes()),
        report.conflicts().stream().filter(each -> mayRead.test(each.keyspace())).toList(),
        report.checks(),
        report.acknowledged());
  }

  private static Alert alert(Alert alert) {
    if (alert.name() != AlertType.HOT_KEY || alert.value() == 0) return alert;
    return new Alert(
        alert.name(),
        alert.state(),
        alert.critical(),
        alert.stateAgeMs(),
        alert.value(),
        alert.threshold(),
        alert.unit(),
        alert.forSeconds(),
        HOT_KEY_TEXT,
        alert.runbook());
  }

  private static ClusterEvent event(ClusterEvent event) {
    if (event.kind() != ClusterEvent.Kind.ALERT) return event;
    String fires = ClusterEvent.fires(AlertType.HOT_KEY);
    return event.text().startsWith(fires)
        ? new ClusterEvent(event.id(), event.timeMs(), event.kind(), fires + HOT_KEY_TEXT)
        : event;
  }
}
