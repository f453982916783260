package folkmoot.gateway.server;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Counts the connections within the limit, and keeps some spare places free for those beyond it, so
 * that probes are answered and other clients are refused at once. Only the accepting loop uses it,
 * except for {@link #isFull}.
 */
final class ConnectionPlaces {
  private static final long SWEEP_MILLIS = 10;

  private static final Metric OPEN =
      Metric.gauge("folkmoot_http_connections", "Open HTTP connections within the limit.");
  private static final Metric EXCESS =
      Metric.counter(
          "folkmoot_http_excess_connections_total",
          "HTTP connections beyond the limit, which were closed after one answer.");

  private final int most;
  private final int spare;
  private final Gauge openGauge;
  private final Counter excessCounter;

  /** The oldest comes first. */
  private final Map<HttpConnection, ExcessConnection> excess = new LinkedHashMap<>();

  private volatile int open;

  /** Null while there is no excess connection. */
  private Future<?> sweeps;

  ConnectionPlaces(int most, int spare, Meters meters) {
    this.most = most;
    this.spare = spare;
    this.openGauge = meters.gauge(OPEN);
    this.excessCounter = meters.counter(EXCESS);
  }

  /** Tells whether the next connection is beyond the limit. */
  boolean isFull() {
    return open >= most;
  }

  /** Returns the number of connections that may be accepted, within the limit or beyond it. */
  int free() {
    return most - open + spare - excess.size();
  }

  /** A connection takes a place within the limit. */
  void take() {
    count(1);
  }

  void takeSpare(HttpConnection connection, ExcessConnection state) {
    excess.put(connection, state);
    if (sweeps != null) return;
    sweeps =
        connection
            .acceptor()
            .scheduleWithFixedDelay(this::sweep, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Makes an excess connection an ordinary one if it has had no request and a place is free. */
  boolean tryToAdmit(HttpConnection connection) {
    ExcessConnection state = excess.get(connection);
    if (state == null || state.hasRequest() || isFull()) return false;
    excess.remove(connection);
    state.admit();
    take();
    return true;
  }

  /** A connection of either kind is closed. */
  void release(HttpConnection connection) {
    if (excess.remove(connection) == null) count(-1);
    else excessCounter.add(1);
  }

  private void count(int change) {
    int now = open + change;
    open = now;
    openGauge.set(now);
  }

  /** When all spare places are taken, up to half of them are cleared, the oldest first. */
  private void sweep() {
    if (excess.isEmpty()) {
      sweeps.cancel(false);
      sweeps = null;
      return;
    }
    boolean isCrowded = excess.size() >= spare;
    List<HttpConnection> overdue =
        excess.keySet().stream()
            .filter(connection -> excess.get(connection).isOverdue(isCrowded))
            .limit((spare + 1) / 2)
            .toList();
    // On a slow node, a request that has arrived in time may still wait for the stream.
    for (HttpConnection connection : overdue)
      connection.afterReceived(() -> dismiss(connection, isCrowded));
  }

  private void dismiss(HttpConnection connection, boolean isCrowded) {
    ExcessConnection state = excess.get(connection);
    if (state != null && state.isOverdue(isCrowded) && !tryToAdmit(connection)) state.dismiss();
  }
}
