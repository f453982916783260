package folkmoot.gateway.routes.bundle;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.ServerSpans;
import folkmoot.gateway.routes.common.TraceParent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Gives each sampled command of a bundle the span that it would have as a request of its own. */
final class CallSpans {
  /** It does not change after the constructor. */
  private final Map<Integer, Tracing.Span> byPosition = new HashMap<>();

  CallSpans(Tracing tracing, Route route, BundleRequest bundle) {
    if (route != Route.COMMAND_BUNDLE) return;
    bundle
        .traces()
        .forEach(
            (position, parent) -> {
              boolean isOpen = position < bundle.items().size() && !bundle.done().get(position);
              if (isOpen && TraceParent.parse(parent).isPresent())
                byPosition.put(
                    position,
                    new ServerSpans(tracing)
                        .begin(
                            "POST",
                            Route.ENTITY_COMMAND,
                            Optional.of(new TraceContext(parent, ""))));
            });
  }

  /** Returns the context of a call's span, if that is sampled. */
  Optional<String> context(int position) {
    return byPosition.isEmpty()
        ? Optional.empty()
        : ServerSpans.sampledContext(byPosition.getOrDefault(position, Tracing.Span.NONE));
  }

  void end(Bundle.Results part) {
    if (byPosition.isEmpty()) return;
    for (Bundle.Result result : part.results())
      ServerSpans.end(
          byPosition.getOrDefault(result.position(), Tracing.Span.NONE), result.status());
  }
}
