package folkmoot.opentelemetry;

import folkmoot.client.tracing.TraceContext;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Converts contexts to W3C Trace Context and Baggage, and back. The application's propagators are
 * not used, since all nodes must read what one has stored.
 */
final class W3c {
  private static final TextMapPropagator PROPAGATOR =
      TextMapPropagator.composite(
          W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance());

  private static final TextMapGetter<Map<String, String>> HEADERS =
      new TextMapGetter<>() {
        @Override
        @SuppressWarnings("deprecation") // Older versions of the API require it.
        public Iterable<String> keys(Map<String, String> headers) {
          return headers.keySet();
        }

        @Override
        public String get(Map<String, String> headers, String name) {
          return headers.get(name);
        }
      };

  private W3c() {}

  /** Drops each header that is malformed, and with a traceparent also its tracestate. */
  static Context read(TraceContext context) {
    return PROPAGATOR.extract(Context.root(), context.headers(), HEADERS);
  }

  /** Returns nothing for a context without a valid span. */
  static Optional<TraceContext> write(Context context) {
    Map<String, String> headers = new HashMap<>();
    PROPAGATOR.inject(context, headers, Map::put);
    return Optional.ofNullable(headers.get(TraceContext.PARENT_HEADER))
        .map(parent ->
            new TraceContext(
                parent,
                headers.getOrDefault(TraceContext.STATE_HEADER, ""),
                headers.getOrDefault(TraceContext.BAGGAGE_HEADER, "")));
  }
}
