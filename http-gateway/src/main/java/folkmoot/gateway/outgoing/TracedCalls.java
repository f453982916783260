package folkmoot.gateway.outgoing;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.util.function.Consumer;

/** Gives each attempt of a traced call a span, which the participant gets as its parent. */
record TracedCalls(Tracing tracing, Participants network) implements Participants {
  @Override
  public void call(CallRequest call, Consumer<CallResult> result) {
    CallRequest.Origin origin = call.origin().orElse(null);
    if (origin == null || origin.trace().isEmpty()) {
      network.call(call, result);
      return;
    }
    Tracing.Span span =
        EntitySpans.begin(
            tracing, Tracing.Kind.CLIENT, call.method() + " " + call.participant(), origin);
    network.call(
        span.context().map(TraceContext::text).map(call::asChildOf).orElse(call),
        told -> {
          EntitySpans.end(span, told);
          result.accept(told);
        });
  }
}
