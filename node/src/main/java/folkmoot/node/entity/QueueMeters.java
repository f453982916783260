package folkmoot.node.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows what the surveys of all partitions have found. Only one thread may use it. */
final class QueueMeters {
  /** Messages may name any number of types, and a series is never removed. */
  private static final int MOST_SERIES = 256;

  private record Series(Gauge length, Gauge age) {}

  private final EntityNode node;
  private final Gauge parked;
  private final Gauge stuckRuns;
  private final SortedMap<String, Series> series = new TreeMap<>();
  private final Map<List<String>, Gauge> consumers = new HashMap<>();
  private int ownTypes;

  QueueMeters(EntityNode node) {
    this.node = node;
    this.parked =
        MeterFamily.of(node.meters(), EntityMeters.PREFIX)
            .gauge(
                "parked_commands",
                "Messages and timers that wait for an operator in the partitions that this node leads, up to 100 in each.");
    this.stuckRuns =
        MeterFamily.of(node.meters(), EntityMeters.PREFIX)
            .gauge(
                "stuck_runs",
                "Runs of workflows that are stuck in the partitions that this node hosts, up to 100 of each type in each.");
    node.setup().types().forEach(this::add);
  }

  void add(EntityCode<?, ?, ?> code) {
    ownTypes++;
    for (DueQueue queue : DueQueue.values())
      add(new QueueSurvey.Queue(queue.nameFor(code.name()), 0, 0));
  }

  private void add(QueueSurvey.Queue queue) {
    if (queue.kind().isEmpty()
        || series.containsKey(queue.name())
        || series.size() >= MOST_SERIES + 3 * ownTypes) return;
    MeterFamily family =
        MeterFamily.of(node.meters(), EntityMeters.PREFIX, "type", queue.type())
            .with("queue", queue.kind().get());
    series.put(
        queue.name(),
        new Series(
            family.gauge(
                "queue_length",
                "Messages, calls or due timers that wait in the partitions that this node leads."),
            family.gauge("queue_age_seconds", "How long the oldest of them has waited.")));
  }

  /** The keys are the keyspace, the type and the consumer. */
  private void updateConsumers() {
    Map<List<String>, Long> ages = new HashMap<>();
    node.consumers()
        .forEach((subject, lags) -> {
          for (ConsumerLags.Lag lag : lags)
            ages.merge(
                List.of(Keyspace.nameOf(subject.group()), subject.type(), lag.consumer()),
                lag.ageMillis(),
                Math::max);
        });
    for (List<String> labels : ages.keySet())
      if (consumers.size() < MOST_SERIES) consumers.computeIfAbsent(labels, this::lagGauge);
    consumers.forEach((labels, gauge) -> gauge.set(ages.getOrDefault(labels, 0L) / 1000));
  }

  private Gauge lagGauge(List<String> labels) {
    return MeterFamily.of(node.meters(), EntityMeters.PREFIX, "keyspace", labels.get(0))
        .with("type", labels.get(1))
        .with("consumer", labels.get(2))
        .gauge(
            "consumer_lag_seconds",
            "The age of the oldest unread event in the partitions that this node hosts.");
  }

  void update() {
    updateConsumers();
    parked.set(node.parked());
    stuckRuns.set(node.stuckRuns().values().stream().mapToInt(StuckRuns.Found::count).sum());
    Map<String, List<QueueSurvey.Queue>> byName =
        node.allQueues().collect(Collectors.groupingBy(QueueSurvey.Queue::name));
    byName.values().forEach(queues -> add(queues.get(0)));
    series.forEach((name, gauges) -> {
      List<QueueSurvey.Queue> queues = byName.getOrDefault(name, List.of());
      gauges.length().set(queues.stream().mapToInt(QueueSurvey.Queue::length).sum());
      gauges
          .age()
          .set(queues.stream().mapToLong(queue -> queue.ageMillis() / 1000).reduce(0, Math::max));
    });
  }
}
