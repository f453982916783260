package folkmoot.gateway.routes;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.admin.KeyspaceRoute;
import folkmoot.gateway.routes.backup.ImportRoute;
import folkmoot.gateway.routes.bundle.BundleRoute;
import folkmoot.gateway.routes.common.AdmissionControl;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.InnerRequests;
import folkmoot.gateway.routes.common.RateLimiter;
import folkmoot.gateway.routes.common.RequestIds;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RequestLog;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServerSpans;
import folkmoot.gateway.routes.common.Unanswered;
import folkmoot.gateway.routes.services.LockRoute;
import folkmoot.protocol.Format;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.workflow.run.RunValues;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;

/**
 * Handles an HTTP request from its arrival to its response: admits or refuses it, reads its body,
 * has {@link Routes} answer it, and records duration and result.
 */
public final class RequestPipeline {
  /** The error for a connection beyond the limit. */
  public static final String TOO_MANY_CONNECTIONS =
      "This node has too many connections: try another node, or again later";

  private final RequestIds ids;
  private final KeyspaceCache keyspaces;
  private final Responses responses;
  private final DataAnswers answers;
  private final RequestLog log;
  private final Guard guard;
  private final AdmissionControl admission;
  private final Optional<RateLimiter> rates;
  private final BodyReader bodies;

  /** For requests that may wait: a body of unknown size counts as the largest until its answer. */
  private final BodyReader smallBodies;

  private final BodyReader inputsOfRuns;

  private final BodyReader importBodies;
  private final BodyReader systemBodies;
  private final HttpInput input;
  private final Routes routes;
  private final RouteMeters meters;
  private final ServerSpans spans;
  private final UnsentResponses unsent;
  private final HeapAccount unsentLines;

  /**
   * @param ids for requests that bear none
   * @param leaving why this node takes no more requests, if it does not
   */
  public RequestPipeline(
      ActorSystem<?> system,
      GatewaySettings settings,
      Backends backends,
      RequestIds ids,
      Supplier<Optional<String>> leaving,
      String scheme) {
    RouteDependencies shared = RouteDependencies.of(system, settings, backends, scheme);
    this.ids = ids;
    this.keyspaces = backends.keyspaces();
    this.responses = shared.responses();
    this.answers = shared.answers();
    this.log = shared.log();
    this.guard = new Guard(shared);
    this.admission = new AdmissionControl(settings.limits(), backends.heap(), backends.meters());
    GatewaySettings.Rate rate = settings.limits().rate();
    this.rates = rate.perSecond() == 0 ? Optional.empty() : Optional.of(new RateLimiter(rate));
    this.bodies =
        new BodyReader(
            system,
            settings,
            Math.max(settings.limits().maxValueBytes(), settings.limits().maxBatchBytes()));
    this.smallBodies = new BodyReader(system, settings, LockRoute.MAX_BODY_BYTES);
    this.inputsOfRuns = new BodyReader(system, settings, RunValues.MOST_BYTES);
    this.importBodies = new BodyReader(system, settings, ImportRoute.MAX_BODY_BYTES);
    this.systemBodies = new BodyReader(system, settings, KeyspaceRoute.MOST_BYTES);
    this.input = new HttpInput(backends.heap());
    this.unsent = new UnsentResponses(backends.heap());
    this.unsentLines = backends.heap().account(Share.UNSENT_LINES);
    this.meters = new RouteMeters(backends.meters());
    this.spans = shared.spans();
    this.routes =
        new Routes(
            shared, leaving, this::answer, new BundleAccounts(rates, meters, unsent, admission));
  }

  /** Returns the count that the connections of this node keep up to date. */
  public UnsentResponses unsent() {
    return unsent;
  }

  /** Returns the count of the input of all connections. */
  public HttpInput input() {
    return input;
  }

  /** Answers {@code request}; the stage never fails. */
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    long began = System.nanoTime();
    RequestInfo exchange = infoOf(request);
    return spans.tracing() == Tracing.NONE
        ? answer(request, exchange, began)
        : spans.around(request, exchange, traced -> answer(request, traced, began));
  }

  private RequestInfo infoOf(HttpRequest request) {
    return RequestInfo.of(request, ids, keyspaces.has(Format.SAFE_DEFAULTS));
  }

  private CompletionStage<HttpResponse> answer(
      HttpRequest request, RequestInfo exchange, long began) {
    Route route = exchange.route();
    try {
      guard.admit(request, exchange);
      if (!route.fitsInLine() && request.getAttribute(InnerRequests.IS_LINE).isPresent())
        throw BadRequest.bad(
            "A line of /v1/multi needs a route about data that neither streams nor waits, unlike "
                + route.template(),
            "not_offered");
    } catch (BadRequest refusal) {
      HttpResponse response = answered(exchange, began, responses.refusal(exchange, refusal));
      return bodies.discard(request).thenApply(gone -> response);
    }
    // No public route needs a body, and strangers must not use up what admission control counts.
    if (exchange.clearance().isAnonymous())
      return bodies
          .discard(request)
          .thenCompose(gone -> respond(exchange, gone))
          .handle((answer, failure) -> answered(exchange, began, answer, failure));
    if (!route.isAboutData()) return answerAboutSystem(request, exchange, began);
    CompletionStage<HttpResponse> answer = answerAboutData(request, exchange, began);
    return route.has(Route.Trait.FOLLOWS_DATA) && EventSourceRefusal.isFor(request)
        ? answer.thenApply(EventSourceRefusal::of)
        : answer;
  }

  /**
   * Answers the request of a connection beyond the limit, and ends the connection. Only a probe is
   * served. No body is awaited, and refusals are counted but not logged, since they come in floods.
   */
  public CompletionStage<HttpResponse> answerExcess(HttpRequest request) {
    long began = System.nanoTime();
    RequestInfo exchange = infoOf(request);
    Route route = exchange.route();
    HttpHeader close = Connection.create("close");
    if (route.has(Route.Trait.PROBE) && request.entity().isStrict())
      return answer(request, exchange, began).thenApply(response -> response.addHeader(close));
    JsonWriter body =
        Responses.error(TOO_MANY_CONNECTIONS, "too_many_connections")
            .field("outcome", Responses.NOT_APPLIED);
    HttpResponse refusal =
        responses.json(exchange, 503, body, Responses.header("Retry-After", "1"));
    meters.answered(route, exchange.method(), 503, System.nanoTime() - began);
    boolean isEventSource =
        route.has(Route.Trait.FOLLOWS_DATA) && EventSourceRefusal.isFor(request);
    return done((isEventSource ? EventSourceRefusal.of(refusal) : refusal).addHeader(close));
  }

  /** Answers a bundle of the embedded client. The response has a refusal, or else no body. */
  public CompletionStage<HttpResponse> answer(
      Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
    RequestInfo exchange = RequestInfo.ofEmbedded(BundleRoute.target(attempt.bundle()), ids);
    return admit(
        exchange,
        System.nanoTime(),
        attempt.bundle().items().stream().mapToLong(BundleCodec::mostBytes).sum(),
        () -> respond(exchange, new Body.Calls(attempt, onResults)),
        () -> CompletableFuture.completedFuture(null));
  }

  private CompletionStage<HttpResponse> answerAboutSystem(
      HttpRequest request, RequestInfo exchange, long began) {
    long size = systemBodies.size(request);
    if (!input.tryResize(0, size))
      return bodies
          .discard(request)
          .thenApply(gone -> answered(exchange, began, answers.busy(exchange, Share.HTTP_INPUT)));
    return serve(request, exchange, systemBodies)
        .handle((answer, failure) -> {
          input.release(size);
          return answered(exchange, began, answer, failure);
        });
  }

  private CompletionStage<HttpResponse> answerAboutData(
      HttpRequest request, RequestInfo exchange, long began) {
    BodyReader reader = bodiesOf(exchange.route());
    return admit(
        exchange,
        began,
        reader.size(request),
        () -> serve(request, exchange, reader),
        () -> bodies.discard(request));
  }

  /** Serves a request about data within the limits, or refuses it and discards its body. */
  private CompletionStage<HttpResponse> admit(
      RequestInfo exchange,
      long began,
      long size,
      Supplier<CompletionStage<HttpResponse>> serve,
      Supplier<CompletionStage<?>> discard) {
    OptionalLong wait = rate(exchange, began);
    Optional<String> limit =
        wait.isPresent() ? Optional.of(RateLimiter.LIMIT) : admission.enter(size);
    if (limit.isPresent()) {
      admission.refused(limit.get());
      HttpResponse refusal =
          limit.get().equals(AdmissionControl.BYTES)
              ? answers.busy(exchange, Share.REQUEST_BODIES)
              : answers.busy(exchange, limit.get(), (wait.orElse(1000) + 999) / 1000);
      return discard.get().thenApply(gone -> answered(exchange, began, refusal));
    }
    return serve
        .get()
        .handle((answer, failure) -> {
          admission.leave(size);
          if (failure == null && !exchange.writes() && !unsent.hasRoomFor(answer, this::heldBytes))
            return answered(exchange, began, answers.busy(exchange, Share.UNSENT_RESPONSES));
          return answered(exchange, began, answer, failure);
        });
  }

  private long heldBytes() {
    return admission.heldBytes() + unsentLines.used();
  }

  private CompletionStage<HttpResponse> serve(
      HttpRequest request, RequestInfo exchange, BodyReader reader) {
    return reader.serve(request, body -> respond(exchange, body));
  }

  private BodyReader bodiesOf(Route route) {
    if (route == Route.IMPORT || route == Route.STAGE) return importBodies;
    if (route == Route.RUN) return inputsOfRuns;
    return route.has(Route.Trait.MAY_WAIT) ? smallBodies : bodies;
  }

  /** Returns in how many milliseconds the client may ask, if it may not now. */
  private OptionalLong rate(RequestInfo exchange, long nowNanos) {
    // The lines of a multi request count by themselves.
    return rates.isEmpty() || exchange.route() == Route.MULTI
        ? OptionalLong.empty()
        : rates.get().take(RateLimiter.client(exchange), nowNanos);
  }

  private CompletionStage<HttpResponse> respond(RequestInfo exchange, Body body) {
    try {
      return routes.serve(exchange, body);
    } catch (BadRequest refusal) {
      return done(responses.refusal(exchange, refusal));
    } catch (RuntimeException failure) {
      return done(failed(exchange, failure));
    }
  }

  private HttpResponse answered(
      RequestInfo exchange, long began, HttpResponse response, Throwable failure) {
    return answered(exchange, began, failure == null ? response : failed(exchange, failure));
  }

  private HttpResponse answered(RequestInfo exchange, long began, HttpResponse response) {
    long nanos = System.nanoTime() - began;
    int status = response.status().intValue();
    meters.answered(exchange.route(), exchange.method(), status, nanos);
    log.answered(exchange, status, nanos);
    return guard.release(exchange, response);
  }

  private HttpResponse failed(RequestInfo exchange, Throwable failure) {
    if (Unanswered.isCauseOf(failure)) return unanswered(exchange);
    log.broke(exchange, failure);
    JsonWriter body = Responses.error("Internal error", "internal");
    if (exchange.writes()) body.field("outcome", "unknown");
    return responses.json(exchange, 500, body);
  }

  /** A write may have been sent on before the answer failed to come. */
  private HttpResponse unanswered(RequestInfo exchange) {
    if (!exchange.writes())
      return responses.refusal(exchange, new BadRequest(503, Unanswered.REASON, "unavailable"));
    JsonWriter body = Responses.error(Unanswered.REASON, "unknown").field("outcome", "unknown");
    return responses.json(exchange, 504, body);
  }

  private static CompletionStage<HttpResponse> done(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
