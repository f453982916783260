package folkmoot.node.entity;

import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds the metrics of one type of entities. */
final class EntityMeters {
  static final String PREFIX = "folkmoot_entities_";

  final Counter turns;
  final Counter conflicts;
  final Gauge active;
  final Gauge waiting;
  final Gauge stuck;
  private final SortedMap<Integer, Counter> asked;
  private final SortedMap<Integer, Counter> timers;
  private final SortedMap<Integer, Counter> messages;

  EntityMeters(Meters meters, String type) {
    MeterFamily family = MeterFamily.of(meters, PREFIX, "type", type);
    turns = family.counter("turns", "Transactions that this node has committed for entities.");
    conflicts =
        family.counter(
            "conflicts",
            "Turns that were not committed because their entity or a command was not as expected.");
    active = family.gauge("active", "Entities that have commands at this node.");
    waiting =
        family.gauge("waiting_commands", "Commands of clients in the mailboxes at this node.");
    stuck =
        family.gauge("stuck_workers", "Threads whose handler took too long, and that still run.");
    asked = outcomes(family.with("source", "client"));
    timers = outcomes(family.with("source", "timer"));
    messages = outcomes(family.with("source", "message"));
  }

  private static SortedMap<Integer, Counter> outcomes(MeterFamily source) {
    String help = "Commands that this node has committed, by source and outcome.";
    SortedMap<Integer, Counter> byStatus = new TreeMap<>();
    byStatus.put(Receipt.REPLIED, source.with("outcome", "replied").counter("commands", help));
    byStatus.put(Receipt.REJECTED, source.with("outcome", "rejected").counter("commands", help));
    byStatus.put(Receipt.FAILED, source.with("outcome", "failed").counter("commands", help));
    byStatus.put(Receipt.OUTDATED, byStatus.get(Receipt.REJECTED));
    return byStatus;
  }

  /** Counts the turns of one transaction. */
  void committed(List<Turn> together) {
    turns.add(1);
    together.forEach(this::countCommands);
  }

  private void countCommands(Turn turn) {
    for (Turn.Taken taken : turn.taken()) {
      SortedMap<Integer, Counter> source =
          taken.input() instanceof Due due ? (due.timer().isPresent() ? timers : messages) : asked;
      source.get(taken.effects().status()).add(1);
    }
  }
}
