package folkmoot.gateway.routes.common;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Gives a request its span, which ends when the response begins. */
public record ServerSpans(Tracing tracing) {
  /** Calls {@code answer} with the request as a part of its trace. That stage must not fail. */
  public CompletionStage<HttpResponse> around(
      HttpRequest request,
      RequestInfo exchange,
      Function<RequestInfo, CompletionStage<HttpResponse>> answer) {
    Optional<TraceContext> parent = parent(request);
    Route route = exchange.route();
    if (parent.isEmpty() && !beginsTrace(route)) return answer.apply(exchange);
    String method =
        HttpMethods.lookup(request.method().name()).map(known -> known.name()).orElse("HTTP");
    Tracing.Span span = begin(method, route, parent);
    return answer
        .apply(exchange.in(sampledContext(span)))
        .thenApply(
            response -> {
              end(span, response.status().intValue());
              return response;
            });
  }

  public Tracing.Span begin(String method, Route route, Optional<TraceContext> parent) {
    Tracing.Span span = tracing.begin(Tracing.Kind.SERVER, method + " " + route.template(), parent);
    span.set("http.request.method", method);
    span.set("http.route", route.template());
    return span;
  }

  /** Returns what a command takes to its host. */
  public static Optional<String> sampledContext(Tracing.Span span) {
    return span.isSampled() ? span.context().map(TraceContext::text) : Optional.empty();
  }

  public static void end(Tracing.Span span, int status) {
    span.set("http.response.status_code", status);
    if (status >= 500) span.fail(Integer.toString(status));
    span.end();
  }

  /** Probes and dashboards would drown the traces, and a bundle has the calls of many callers. */
  private static boolean beginsTrace(Route route) {
    return route.isAboutData() && route != Route.MULTI && !route.has(Route.Trait.BUNDLE);
  }

  /** Without exactly one valid traceparent, the tracestate does not count either (W3C §3.3). */
  private static Optional<TraceContext> parent(HttpRequest request) {
    List<String> parents = new ArrayList<>(1);
    StringJoiner state = new StringJoiner(",");
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(TraceContext.PARENT_HEADER)) parents.add(header.value());
      else if (header.is(TraceContext.STATE_HEADER)) state.add(header.value());
    }
    return parents.size() == 1 && TraceParent.parse(parents.get(0)).isPresent()
        ? Optional.of(new TraceContext(parents.get(0), state.toString()))
        : Optional.empty();
  }
}
