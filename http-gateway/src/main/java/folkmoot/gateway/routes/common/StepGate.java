package folkmoot.gateway.routes.common;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Keeps the newer steps of transactions out of all logs until every node can apply them. */
public record StepGate(KeyspaceCache keyspaces, CatalogAsker catalog, Responses responses) {
  /**
   * Goes on once the catalog allows these steps.
   *
   * @param withServices true also creates the keyspace of the services, unless it is there
   */
  public CompletionStage<HttpResponse> pass(
      RequestInfo request, boolean withServices, Duration timeout, Continuation<Catalog> then)
      throws BadRequest {
    Optional<Catalog> ready =
        keyspaces
            .catalog()
            .filter(known -> known.level() >= Transaction.NEW_STEPS_LEVEL)
            .filter(known -> !withServices || known.find(Keyspace.SERVICES).isPresent());
    if (ready.isPresent()) return then.apply(ready.get());
    // Whatever becomes of the catalog, the request itself is not sent before its answer.
    return catalog
        .consult(timeout, to -> new CatalogRequest.EnableSteps(withServices, timeout, to))
        .thenCompose(
            reply ->
                reply instanceof CatalogReply.Shown
                    ? then.respond(keyspaces.catalog().orElseThrow(), request, responses)
                    : CompletableFuture.completedFuture(refusal(request, reply)));
  }

  /** Goes on when the catalog has this level, and raises it if all nodes have it. */
  public CompletionStage<HttpResponse> passAt(
      int level, RequestInfo request, Duration timeout, Continuation<CatalogReply> then) {
    return catalog
        .consult(timeout, to -> new CatalogRequest.RaiseLevel(level, timeout, to))
        .thenCompose(
            reply ->
                reply instanceof CatalogReply.Shown
                    ? then.respond(reply, request, responses)
                    : CompletableFuture.completedFuture(refusal(request, reply)));
  }

  /** Goes on at the newer level if all nodes have it, or else at the older, and tells at which. */
  public CompletionStage<HttpResponse> passAtEither(
      int newer, int older, RequestInfo request, Duration timeout, Continuation<Boolean> then) {
    return catalog
        .consult(timeout, to -> new CatalogRequest.RaiseLevel(newer, timeout, to))
        .thenCompose(
            reply -> {
              if (reply instanceof CatalogReply.Shown)
                return then.respond(true, request, responses);
              return reply instanceof CatalogReply.NotAllUpdated
                  ? passAt(older, request, timeout, raised -> then.apply(false))
                  : CompletableFuture.completedFuture(refusal(request, reply));
            });
  }

  /** Sends a request at once if the catalog has the level, and else as {@link #passAt}. */
  public CompletionStage<HttpResponse> require(
      int level, RequestInfo request, Duration timeout, Continuation<RequestInfo> then)
      throws BadRequest {
    return level <= keyspaces.level()
        ? then.apply(request)
        : passAt(level, request, timeout, raised -> then.apply(request));
  }

  /** Tries to raise the catalog to a level, and tells {@code then} whether it has that level. */
  public CompletionStage<HttpResponse> prefer(
      int level, RequestInfo request, Duration timeout, Continuation<Boolean> then)
      throws BadRequest {
    if (level <= keyspaces.level()) return then.apply(true);
    return catalog
        .consult(timeout, to -> new CatalogRequest.RaiseLevel(level, timeout, to))
        .thenCompose(
            reply -> then.respond(reply instanceof CatalogReply.Shown, request, responses));
  }

  /** Sends a scan once all nodes can obey its bounds. */
  public CompletionStage<HttpResponse> require(
      ScanRange range, RequestInfo request, Duration timeout, Continuation<RequestInfo> then)
      throws BadRequest {
    return range.bounds().isEmpty()
        ? then.apply(request)
        : require(ScanRange.BOUNDS_LEVEL, request, timeout, then);
  }

  /** Answers a request for which the catalog could not be changed. */
  public HttpResponse refusal(RequestInfo request, CatalogReply reply) {
    if (reply instanceof CatalogReply.NotAllUpdated behind) {
      String error =
          behind
              .hold()
              .orElse(
                  "This request needs a newer release on "
                      + String.join(", ", behind.nodes())
                      + ": update them first");
      return responses.json(
          request,
          409,
          Responses.error(error, "not_all_updated")
              .list("nodes", behind.nodes())
              .field("outcome", Responses.NOT_APPLIED));
    }
    return catalog.failure(request, reply);
  }
}
