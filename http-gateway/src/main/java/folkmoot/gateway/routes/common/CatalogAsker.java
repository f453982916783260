package folkmoot.gateway.routes.common;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Asks the catalog of this node, and words what it may answer to any question. */
public final class CatalogAsker {
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final GatewaySettings.Waits waits;
  private final ActorRef<CatalogRequest> catalog;
  private final KeyspaceCache keyspaces;
  private final Responses responses;

  public CatalogAsker(
      ActorSystem<?> system,
      GatewaySettings.Waits waits,
      ActorRef<CatalogRequest> catalog,
      KeyspaceCache keyspaces,
      Responses responses) {
    this.system = system;
    this.waits = waits;
    this.catalog = catalog;
    this.keyspaces = keyspaces;
    this.responses = responses;
  }

  /**
   * How long the request may take. What means nothing here is refused, never ignored.
   *
   * @param about what the request is about, for the refusal
   */
  public Duration timeout(RequestInfo exchange, String about) throws BadRequest {
    exchange.conditions().requireNone();
    if (exchange.idempotencyKey().isPresent())
      throw BadRequest.notOffered("Idempotency-Key of " + about, List.of()).ofIdempotencyKey();
    if (!exchange.mayForward()) throw BadRequest.notOffered("X-Forward of " + about, List.of());
    return Parameters.of(exchange.target(), Parameters.CATALOG, waits).timeout();
  }

  /**
   * Returns how long a request may wait for the catalog before its route has read the parameters.
   * The route refuses a timeout that is not valid.
   */
  public Duration patience(RequestInfo request) {
    try {
      Duration asked = new ServiceQuery(request.target().parameters()).timeout(waits);
      return Collections.min(List.of(asked, waits.defaultTimeout()));
    } catch (BadRequest invalid) {
      return waits.defaultTimeout();
    }
  }

  /** If the catalog is silent, the reply is {@code Unknown}. */
  public CompletionStage<CatalogReply> ask(
      Duration timeout, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    return Unanswered.orElse(
        PekkoStages.<CatalogRequest, CatalogReply>ask(
            catalog, request::apply, timeout.plus(GRACE), system),
        () -> new CatalogReply.Unknown(Unanswered.REASON));
  }

  /**
   * Asks for a request that has no effect if the reply is missing: the reply is never {@code
   * Unknown}.
   */
  public CompletionStage<CatalogReply> consult(
      Duration timeout, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    return ask(timeout, request)
        .thenApply(reply ->
            reply instanceof CatalogReply.Unknown unknown
                ? new CatalogReply.Unavailable(unknown.reason())
                : reply);
  }

  /** Goes on with the keyspace of the services, and creates it first if it is missing. */
  public CompletionStage<HttpResponse> withServices(
      RequestInfo request, Duration timeout, Continuation<Keyspace> then) throws BadRequest {
    Optional<Keyspace> known = keyspaces.find(Keyspace.SERVICES);
    if (known.isPresent()) return then.apply(known.get());
    // Whatever becomes of the catalog, the request itself is not sent before its answer.
    return consult(timeout, to -> new CatalogRequest.CreateServices(timeout, to))
        .thenCompose(reply ->
            reply instanceof CatalogReply.Shown
                ? then.respond(keyspaces.find(Keyspace.SERVICES).orElseThrow(), request, responses)
                : CompletableFuture.completedFuture(failure(request, reply)));
  }

  /** The answer to {@code reply}, which is {@code Unavailable} or {@code Unknown}. */
  public HttpResponse failure(RequestInfo exchange, CatalogReply reply) {
    if (reply instanceof CatalogReply.Unavailable no) {
      boolean isFull = no.reason().endsWith(ClientReply.DiskFull.REASON);
      JsonWriter body = Responses.error(no.reason(), isFull ? "disk_full" : "unavailable");
      if (exchange.writes()) body.field("outcome", Responses.NOT_APPLIED);
      return responses.json(exchange, 503, body);
    }
    String reason = ((CatalogReply.Unknown) reply).reason();
    JsonWriter body = Responses.error(reason, "unknown").field("outcome", "unknown");
    return responses.json(exchange, 504, body);
  }
}
