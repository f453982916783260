package folkmoot.node.monitor;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.Alert;
import folkmoot.protocol.monitor.AlertType;
import folkmoot.protocol.monitor.Alerts;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.NodeView;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.monitor.SplitView;
import folkmoot.protocol.monitor.Traffic;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Publishes the alerts, the members, the moves and the results of the order check as metrics. */
final class MonitorMeters {
  private record AlertGauges(Gauge firing, Gauge unknown, Gauge value) {}

  private final Map<AlertType, AlertGauges> alerts = new EnumMap<>(AlertType.class);
  private final Map<NodeView.State, Gauge> nodes = new EnumMap<>(NodeView.State.class);
  private final Map<String, Gauge> moves = new TreeMap<>();
  private final Map<String, Gauge> repairs = new TreeMap<>();
  private final Map<String, Gauge> splits = new TreeMap<>();
  private final Counter strongAnswers;
  private final Counter violations;
  private final Counter weakReads;
  private final Counter staleReads;

  MonitorMeters(Meters meters) {
    for (AlertType type : AlertType.values()) {
      MeterFamily family = MeterFamily.of(meters, "folkmoot_", "name", type.label());
      alerts.put(
          type,
          new AlertGauges(
              family.gauge("alert", "1 while the alert is firing or resolving."),
              family.gauge("alert_unknown", "1 while the alert lacks data."),
              family.gauge(
                  "alert_value", "The measured value, rounded up, in the unit of the threshold.")));
    }
    MeterFamily cluster = MeterFamily.of(meters, "folkmoot_cluster_");
    for (NodeView.State state : NodeView.State.values())
      nodes.put(
          state, cluster.with("state", state.label()).gauge("nodes", "Nodes that this one knows."));
    for (String phase : List.of("waiting", "moving", "lost"))
      moves.put(
          phase, cluster.with("phase", phase).gauge("moves", "Groups that have yet to move."));
    for (String phase : List.of("filling", "switching"))
      splits.put(
          phase, cluster.with("phase", phase).gauge("splits", "Keyspaces that are being split."));
    for (String phase : RepairReport.PHASES)
      repairs.put(
          phase,
          cluster.with("phase", phase).gauge("repairs", "Silent disks that have a volunteer."));
    MeterFamily family = MeterFamily.of(meters, "folkmoot_monitor_");
    strongAnswers =
        family.counter("strong_answers", "Strong answers that were checked for real-time order.");
    violations =
        family.counter(
            "order_violations", "Strong answers from an older state than an earlier answer.");
    weakReads = family.counter("weak_reads", "Reads below strong that were checked for staleness.");
    staleReads =
        family.counter(
            "stale_reads", "Reads below strong from an older state than an earlier answer.");
  }

  /** Counts a report of this node. */
  void count(NodeReport report) {
    strongAnswers.add(report.checks().strongAnswers() - strongAnswers.total());
    violations.add(report.checks().violations() - violations.total());
    for (Traffic.Series series : report.traffic().operations()) {
      weakReads.add(series.compared());
      staleReads.add(series.stale());
    }
  }

  void show(Alerts states) {
    for (Alert alert : states.all()) {
      AlertGauges gauges = alerts.get(alert.name());
      gauges.firing().set(alert.state().notifies() ? 1 : 0);
      gauges.unknown().set(alert.state() == Alert.State.UNKNOWN ? 1 : 0);
      gauges.value().set((long) Math.ceil(alert.value()));
    }
  }

  void show(Observation seen) {
    nodes.forEach((state, gauge) ->
        gauge.set(seen.nodes().values().stream().filter(node -> node.state() == state).count()));
    List<String> phases = seen.repairs().stream().map(RepairReport::phase).toList();
    repairs.forEach((phase, gauge) -> gauge.set(Collections.frequency(phases, phase)));
    List<String> splitPhases = SplitView.of(seen).stream().map(SplitView::phase).toList();
    splits.forEach((phase, gauge) -> gauge.set(Collections.frequency(splitPhases, phase)));
    moves.forEach((phase, gauge) ->
        gauge.set(
            seen.layout().moves().stream().filter(move -> move.phase().equals(phase)).count()));
  }
}
