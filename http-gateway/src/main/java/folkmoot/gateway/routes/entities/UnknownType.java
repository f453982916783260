package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityRefusals;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Keeps the list of a misspelt entity type from passing for an empty one. */
record UnknownType(RouteDependencies shared, RequestInfo request, RequestOptions options) {
  /** Returns the empty list if a node has the type, or if an entity of it is stored. */
  CompletionStage<HttpResponse> refuseOr(String type, HttpResponse empty) {
    if (shared.behind().entityTypes().get().containsKey(type))
      return CompletableFuture.completedFuture(empty);
    CompletableFuture<EntityQuery.Result> first = new CompletableFuture<>();
    new EntityQuery(
            shared.behind().store(),
            request.keyspace().orElseThrow(),
            type,
            Optional.empty(),
            1,
            1,
            options)
        .list("", ScanRange.Bounds.NONE, ReadLevel.STRONG, first::complete);
    return first.thenApplyAsync(
        result -> {
          if (result instanceof EntityQuery.Failed failed)
            return shared.answers().failure(request, failed.answer());
          boolean isStored =
              result instanceof EntityQuery.Page page && !page.scan().items().isEmpty();
          return isStored ? empty : shared.responses().refusal(request, refusal(type));
        },
        shared.submitter().responders());
  }

  private static BadRequest refusal(String type) {
    return new BadRequest(
        404,
        "No node that answers has the entity type "
            + type
            + ", and no entity of it is stored: check its name, or deploy it first",
        EntityRefusals.UNKNOWN_TYPE);
  }
}
