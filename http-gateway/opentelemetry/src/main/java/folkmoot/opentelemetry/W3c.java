package folkmoot.opentelemetry;

import folkmoot.client.tracing.TraceContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Converts contexts to W3C Trace Context and back. The application's propagators are not used,
 * since all nodes must read what one has stored.
 */
final class W3c {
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

  /** Returns the root context for a malformed traceparent, and drops a malformed tracestate. */
  static Context read(TraceContext context) {
    return W3CTraceContextPropagator.getInstance()
        .extract(Context.root(), context.headers(), HEADERS);
  }

  /** Returns nothing for a context without a valid span. */
  static Optional<TraceContext> write(Context context) {
    Map<String, String> headers = new HashMap<>();
    W3CTraceContextPropagator.getInstance().inject(context, headers, Map::put);
    return Optional.ofNullable(headers.get(TraceContext.PARENT_HEADER))
        .map(
            parent ->
                new TraceContext(parent, headers.getOrDefault(TraceContext.STATE_HEADER, "")));
  }
}
