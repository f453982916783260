package folkmoot.gateway.outgoing;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.entity.Trace;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Makes the spans of the work of entities: their commands, and the attempts at their calls. */
public final class EntitySpans {
  private EntitySpans() {}

  /** Returns the attributes that name an entity. */
  public static Map<String, Object> attributes(String type, String id) {
    return Map.of("folkmoot.entity.type", type, "folkmoot.entity.id", id);
  }

  /** Begins a span. Without a stored context it begins a new trace. */
  public static Tracing.Span begin(
      Tracing tracing,
      Tracing.Kind kind,
      String name,
      Optional<Trace> trace,
      Map<String, Object> attributes) {
    Optional<TraceContext> cause = trace.map(Trace::context).map(TraceContext::of);
    return trace.filter(Trace::isLink).isPresent()
        ? tracing.beginLinked(kind, name, cause.orElseThrow(), attributes)
        : tracing.begin(kind, name, cause, attributes);
  }

  /** Begins the span of an attempt. One without a trace gets none. */
  public static Tracing.Span beginAttempt(
      Tracing tracing, Tracing.Kind kind, String name, CallRequest call, Map<String, Object> more) {
    if (call.trace().isEmpty()) return Tracing.Span.NONE;
    Map<String, Object> attributes = new HashMap<>(more);
    call.origin()
        .ifPresent(origin -> {
          attributes.putAll(attributes(origin.type(), origin.id()));
          attributes.put("folkmoot.attempt", origin.attempt());
        });
    return begin(tracing, kind, name, call.trace(), attributes);
  }

  /** Ends the span of an attempt. The texts of a result may quote a state, so they are left out. */
  public static void end(Tracing.Span span, CallResult result) {
    switch (result) {
      case CallResult.Failed failed -> span.fail(failed.cause().name().toLowerCase(Locale.ROOT));
      case CallResult.Rejected _ -> span.set("folkmoot.rejected", "true");
      case CallResult.Succeeded _, CallResult.Waits _ -> {}
    }
    span.end();
  }
}
