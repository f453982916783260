package folkmoot.gateway.outgoing;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import java.util.Optional;

/** Reports the calls to one participant, or the attempts at one activity. */
final class ParticipantMeters {
  final Gauge inFlight;
  final Optional<Gauge> breakerOpen;
  final Counter waits;
  private final Counter succeeded;
  private final Counter rejected;
  private final Counter failed;
  private final Distribution latency;

  ParticipantMeters(Meters meters, ParticipantCaller.Target target) {
    String kind = target.hasBreaker() ? "participant" : "activity";
    MeterFamily family = MeterFamily.of(meters, "folkmoot_" + kind + "_", kind, target.name());
    inFlight = family.gauge("in_flight", "Calls that wait for an answer.");
    breakerOpen =
        target.hasBreaker()
            ? Optional.of(
                family.gauge("breaker_open", "1 while the circuit breaker is not closed."))
            : Optional.empty();
    waits = family.counter("waits", "Calls that were not sent.");
    succeeded = calls(family, "succeeded");
    rejected = calls(family, "rejected");
    failed = calls(family, "failed");
    latency = family.seconds("latency", "Time from the start of a call to its result.");
  }

  private static Counter calls(MeterFamily family, String result) {
    return family.with("result", result).counter("calls", "Calls that have ended, by result.");
  }

  void ended(CallResult result, long nanos) {
    switch (result) {
      case CallResult.Succeeded _ -> succeeded.add(1);
      case CallResult.Rejected _ -> rejected.add(1);
      case CallResult.Failed _, CallResult.Waits _ -> failed.add(1);
    }
    latency.record(nanos);
  }
}
