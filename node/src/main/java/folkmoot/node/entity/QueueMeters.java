package folkmoot.node.entity;

import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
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
  private final SortedMap<String, Series> series = new TreeMap<>();
  private int ownTypes;

  QueueMeters(EntityNode node) {
    this.node = node;
    this.parked =
        MeterFamily.of(node.meters(), EntityMeters.PREFIX)
            .gauge(
                "parked_commands",
                "Messages and timers that wait for an operator in the partitions that this node leads, up to 100 in each.");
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

  void update() {
    parked.set(node.parked());
    Map<String, List<QueueSurvey.Queue>> byName =
        node.allQueues().collect(Collectors.groupingBy(QueueSurvey.Queue::name));
    byName.values().forEach(queues -> add(queues.get(0)));
    series.forEach(
        (name, gauges) -> {
          List<QueueSurvey.Queue> queues = byName.getOrDefault(name, List.of());
          gauges.length().set(queues.stream().mapToInt(QueueSurvey.Queue::length).sum());
          gauges
              .age()
              .set(
                  queues.stream()
                      .mapToLong(queue -> queue.ageMillis() / 1000)
                      .reduce(0, Math::max));
        });
  }
}
