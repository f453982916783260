package folkmoot.gateway.routes.common;

import folkmoot.client.tracing.ServerAddress;
import folkmoot.client.tracing.TraceContext;
import folkmoot.client.tracing.Tracing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Gives a request its span, which ends when the response begins.
 *
 * @param scheme by which the node is reached
 */
public record ServerSpans(Tracing tracing, String scheme) {
  /** All other variables of a path may be keys. */
  private static final Set<String> SHOWN = Set.of("{keyspace}", "{type}", "{command}");

  /** Calls {@code answer} with the request as a part of its trace. That stage must not fail. */
  public CompletionStage<HttpResponse> around(
      HttpRequest request,
      RequestInfo exchange,
      Function<RequestInfo, CompletionStage<HttpResponse>> answer) {
    TraceContext parent = parent(request);
    Route route = exchange.route();
    if (parent.traceparent().isEmpty() && !beginsTrace(route)) return answer.apply(exchange);
    boolean isKnown = HttpMethods.lookup(request.method().name()).isPresent();
    String method = isKnown ? request.method().name() : "_OTHER";
    Map<String, Object> attributes = attributes(method, route, exchange);
    String name =
        (isKnown ? method : "HTTP") + (route == Route.OTHER ? "" : " " + route.template());
    Tracing.Span span = tracing.begin(Tracing.Kind.SERVER, name, Optional.of(parent), attributes);
    // Only commands and sagas take the context further.
    boolean isContinued = route.subject() == Route.Subject.ENTITIES || route == Route.SAGAS;
    return answer
        .apply(isContinued ? exchange.in(span.context().map(TraceContext::text)) : exchange)
        .thenApply(response -> {
          end(span, response.status().intValue());
          return response;
        });
  }

  /** Returns what a sampler may know of a request, by the semantic conventions for HTTP. */
  public Map<String, Object> attributes(String method, Route route, RequestInfo exchange) {
    Function<String, Optional<String>> headers = exchange.headers();
    Map<String, Object> all =
        new HashMap<>(ServerAddress.attributes(scheme, headers.apply("host").orElse("")));
    all.put("http.request.method", method);
    all.put("url.scheme", scheme);
    all.put("url.path", pathWithoutKeys(exchange));
    if (route != Route.OTHER) all.put("http.route", route.template());
    exchange.address().ifPresent(client -> all.put("client.address", client.getHostAddress()));
    headers.apply("user-agent").ifPresent(agent -> all.put("user_agent.original", agent));
    return all;
  }

  private static String pathWithoutKeys(RequestInfo exchange) {
    Route route = exchange.route();
    if (route == Route.OTHER) return "/REDACTED";
    String[] segments = route.template().split("/", -1);
    String[] given = exchange.target().path().split("/", -1);
    for (int at = 0; at < segments.length; at++) {
      if (!segments[at].startsWith("{")) continue;
      boolean isEntity = route.subject() == Route.Subject.ENTITIES && segments[at].equals("{id}");
      boolean isShown = at < given.length && (isEntity || SHOWN.contains(segments[at]));
      segments[at] = isShown ? given[at] : "REDACTED";
    }
    return String.join("/", segments);
  }

  public static void end(Tracing.Span span, int status) {
    span.set("http.response.status_code", status);
    if (status >= 500) span.fail(Integer.toString(status));
    span.end();
  }

  /**
   * Probes, dashboards and the renewals of locks would drown the traces, and a bundle has the calls
   * of many callers.
   */
  private static boolean beginsTrace(Route route) {
    return route.isAboutData()
        && route != Route.MULTI
        && route != Route.LOCK_RENEWAL
        && !route.has(Route.Trait.BUNDLE);
  }

  /**
   * Without exactly one valid traceparent, the tracestate does not count either (W3C §3.3). The
   * baggage does.
   */
  private static TraceContext parent(HttpRequest request) {
    List<String> parents = new ArrayList<>(1);
    StringJoiner state = new StringJoiner(",");
    StringJoiner baggage = new StringJoiner(",");
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(TraceContext.PARENT_HEADER)) parents.add(header.value());
      else if (header.is(TraceContext.STATE_HEADER)) state.add(header.value());
      else if (header.is(TraceContext.BAGGAGE_HEADER)) baggage.add(header.value());
    }
    return parents.size() == 1 && TraceParent.parse(parents.get(0)).isPresent()
        ? new TraceContext(parents.get(0), state.toString(), baggage.toString())
        : new TraceContext("", "", baggage.toString());
  }
}
