package folkmoot.node.health;

import folkmoot.node.time.Clock;
import folkmoot.protocol.monitor.AlertType;
import folkmoot.protocol.monitor.NodeReport.Incident;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers for ten minutes what has gone wrong at this node without an error for any caller, so
 * that an alert can name it. Any thread may call it.
 */
public final class Incidents {
  private static final Duration KEPT = Duration.ofMinutes(10);

  /** A report has so many for each alert. The one that has happened longest ago gives way. */
  private static final int MOST_OF_AN_ALERT = 8;

  private final Clock clock;

  /** When each has last happened, the earliest first. */
  private final Map<AlertType, Map<Incident, Long>> byAlert = new EnumMap<>(AlertType.class);

  public Incidents(Clock clock) {
    this.clock = clock;
  }

  public synchronized void add(AlertType alert, String keyspace, String text) {
    Map<Incident, Long> known = byAlert.computeIfAbsent(alert, first -> new LinkedHashMap<>());
    Incident incident = new Incident(alert.label(), keyspace, text);
    known.remove(incident);
    known.put(incident, clock.nanos());
    if (known.size() > MOST_OF_AN_ALERT) known.remove(known.keySet().iterator().next());
  }

  public synchronized List<Incident> recent() {
    long now = clock.nanos();
    byAlert.values().forEach(known -> known.values().removeIf(at -> now - at >= KEPT.toNanos()));
    return byAlert.values().stream().flatMap(known -> known.keySet().stream()).toList();
  }
}
