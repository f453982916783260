package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** What the gateway reports of the operations that are under way, and of those that failed. */
final class GatewayMeters {
  private static final Metric IN_FLIGHT =
      Metric.gauge("folkmoot_gateway_in_flight", "Operations that wait for an answer.");
  private static final Metric PAUSES =
      Metric.counter(
          "folkmoot_gateway_pauses_total", "Pauses before an operation was tried again.");
  private static final Metric REFUSALS =
      Metric.counter(
          "folkmoot_gateway_refusals_total", "Operations that failed, by reason.", "reason");

  /** Why a client did not get what it asked for. */
  private enum Reason {
    /** Forwarding was forbidden, and this node does not lead. */
    NOT_LEADER,
    NO_LEADER,
    UNAVAILABLE,
    /** No answer came before the deadline. */
    TIMEOUT,
    /** The gateway itself is past its limit. */
    TOO_MANY_IN_FLIGHT,
    /** An engine is past one of its limits. */
    OVERLOADED,
    /** The engine refuses what is asked, whenever it is asked. */
    INVALID,
    /** What is asked contradicts what the keyspace remembers. */
    CONFLICT,
    /** A write may be applied, now or later. */
    UNKNOWN,
    STOPPED
  }

  private final Gauge inFlight;
  private final Counter pauses;
  private final Map<Reason, Counter> refusals = new EnumMap<>(Reason.class);

  GatewayMeters(Meters meters) {
    inFlight = meters.gauge(IN_FLIGHT);
    pauses = meters.counter(PAUSES);
    for (Reason reason : Reason.values()) {
      refusals.put(reason, meters.counter(REFUSALS, reason.name().toLowerCase(Locale.ROOT)));
    }
  }

  void inFlight(int operations) {
    inFlight.set(operations);
  }

  void paused() {
    pauses.add(1);
  }

  /** An operation has ended. */
  void ended(Answer answer) {
    switch (answer) {
      case Answer.Replied replied -> replied(replied.reply());
      case Answer.NotTheLeader _ -> count(Reason.NOT_LEADER);
      case Answer.NoLeader _ -> count(Reason.NO_LEADER);
      case Answer.CannotServe _ -> count(Reason.UNAVAILABLE);
      case Answer.TooMany _ -> count(Reason.TOO_MANY_IN_FLIGHT);
      case Answer.Timeout _ -> count(Reason.TIMEOUT);
      case Answer.Merged _, Answer.SessionUnconfirmed _, Answer.Stopped _ -> count(Reason.STOPPED);
    }
  }

  private void replied(ClientReply reply) {
    switch (reply) {
      case ClientReply.Overloaded _ -> count(Reason.OVERLOADED);
      case ClientReply.Refused _ -> count(Reason.INVALID);
      case ClientReply.Conflict _ -> count(Reason.CONFLICT);
      case ClientReply.Unknown _ -> count(Reason.UNKNOWN);
      case ClientReply.SessionLost _ -> count(Reason.UNKNOWN);
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Absent _,
          ClientReply.Written _,
          ClientReply.Counted _,
          ClientReply.Ran _,
          ClientReply.Undone _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.SeenLost _,
          NodeStatus _ -> {}
    }
  }

  private void count(Reason reason) {
    refusals.get(reason).add(1);
  }
}
