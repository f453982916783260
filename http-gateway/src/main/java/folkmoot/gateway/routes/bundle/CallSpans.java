package folkmoot.gateway.routes.bundle;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.CallTraces;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.ServerSpans;
import folkmoot.gateway.routes.common.TraceParent;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Gives each traced command of a bundle the span that it would have as a request of its own. */
final class CallSpans {
  private static final String NAME = "POST " + Route.ENTITY_COMMAND.template();

  /** It does not change after the constructor. */
  private final Map<Integer, Tracing.Span> byPosition = new HashMap<>();

  private final boolean areOthersUnsampled;

  CallSpans(ServerSpans spans, RequestInfo request, BundleRequest bundle) {
    boolean isTraced =
        !spans.tracing().equals(Tracing.NONE) && request.route() == Route.COMMAND_BUNDLE;
    areOthersUnsampled =
        isTraced && CallTraces.UNSAMPLED.equals(bundle.traces().get(CallTraces.ALL_OTHERS));
    if (!isTraced || bundle.traces().isEmpty()) return;
    Map<String, Object> attributes = spans.attributes("POST", Route.ENTITY_COMMAND, request);
    bundle
        .traces()
        .forEach((position, parent) -> {
          boolean isOpen = position < bundle.items().size() && !bundle.done().get(position);
          if (!isOpen || TraceParent.parse(parent).isEmpty()) return;
          Optional<TraceContext> context = Optional.of(new TraceContext(parent, ""));
          byPosition.put(
              position, spans.tracing().begin(Tracing.Kind.SERVER, NAME, context, attributes));
        });
  }

  /** Returns what a command takes to its host. */
  Optional<String> context(int position) {
    Tracing.Span span = byPosition.isEmpty() ? null : byPosition.get(position);
    if (span != null) return span.context().map(TraceContext::text);
    return areOthersUnsampled
        ? Optional.of("00-" + randomId() + randomId() + "-" + randomId() + "-00")
        : Optional.empty();
  }

  private static String randomId() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  void end(Bundle.Results part) {
    if (byPosition.isEmpty()) return;
    for (Bundle.Result result : part.results())
      ServerSpans.end(
          byPosition.getOrDefault(result.position(), Tracing.Span.NONE), result.status());
  }
}
