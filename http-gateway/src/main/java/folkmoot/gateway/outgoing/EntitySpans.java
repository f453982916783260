package folkmoot.gateway.outgoing;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.entity.Trace;
import java.util.Locale;
import java.util.Optional;

/** Makes the spans of the work of entities: their commands, and the attempts at their calls. */
public final class EntitySpans {
  private EntitySpans() {}

  /** Begins the span of work that this entity does. */
  public static Tracing.Span begin(
      Tracing tracing, Tracing.Kind kind, String name, Trace trace, String type, String id) {
    TraceContext cause = TraceContext.of(trace.context());
    Tracing.Span span =
        trace.isLink()
            ? tracing.beginLinked(kind, name, cause)
            : tracing.begin(kind, name, Optional.of(cause));
    span.set("folkmoot.entity.type", type);
    span.set("folkmoot.entity.id", id);
    return span;
  }

  /** Begins the span of an attempt. A call without a trace gets none. */
  public static Tracing.Span begin(
      Tracing tracing, Tracing.Kind kind, String name, CallRequest.Origin origin) {
    if (origin.trace().isEmpty()) return Tracing.Span.NONE;
    Tracing.Span span =
        begin(tracing, kind, name, origin.trace().get(), origin.type(), origin.id());
    span.set("folkmoot.attempt", origin.attempt());
    return span;
  }

  /** Ends the span of an attempt. The texts of a result may quote a state, so they are left out. */
  public static void end(Tracing.Span span, CallResult result) {
    if (result instanceof CallResult.Failed failed)
      span.fail(failed.cause().name().toLowerCase(Locale.ROOT));
    else if (result instanceof CallResult.Rejected) span.fail("rejected");
    span.end();
  }
}
