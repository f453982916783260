package folkmoot.gateway.routes.entities;

import static java.util.concurrent.CompletableFuture.completedFuture;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.StepList;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the entities of a type, as an {@link EntityListing} selects them. */
record EntityListRoute(RouteDependencies shared, RecordedSteps recorded) {
  private record Asked(
      RequestInfo request, EntityListing listing, EntityQuery query, ReadLevel level) {}

  CompletionStage<HttpResponse> serve(RequestInfo request, String type) throws BadRequest {
    ServiceQuery parameters = new ServiceQuery(request.target().parameters());
    EntityListing listing = EntityListing.of(type, parameters);
    GatewaySettings.Scans scans = shared.settings().limits().scans();
    Duration timeout = parameters.timeout(shared.settings().waits());
    EntityQuery query =
        new EntityQuery(
            shared.behind().store(),
            request.keyspace().orElseThrow(),
            type,
            listing.after(),
            parameters.limit(scans),
            scans.maxBytes(),
            shared.submitter().options(request, timeout));
    ReadLevel level = parameters.level();
    if (level != ReadLevel.STRONG && level != ReadLevel.EVENTUAL)
      throw BadRequest.notOffered(
          "The consistency " + level.label(), List.of("strong", "eventual"));
    Asked asked = new Asked(request, listing, query, level);
    String group = query.keyspace().groups().get(0).id();
    if (listing.index().isPresent()) {
      if (!listing.index().get().matches("[A-Za-z0-9-]{1,64}"))
        throw unknownIndex(query, listing.index().get());
      listing.requireOrder(query.offeredIndexes(offeredCode(type)));
    }
    return recorded.of(group, type, query.options()).thenCompose(steps -> run(asked, steps));
  }

  private CompletionStage<HttpResponse> run(Asked asked, StepList steps) {
    String type = asked.listing().type();
    CompletableFuture<EntityQuery.Result> result = new CompletableFuture<>();
    asked
        .listing()
        .read(
            asked.query(), asked.level(), IndexRule.STANDARD, offeredCode(type), result::complete);
    return result.thenComposeAsync(
        found ->
            switch (found) {
              case EntityQuery.Failed failed ->
                  completedFuture(shared.answers().failure(asked.request(), failed.answer()));
              case EntityQuery.Incomplete incomplete -> completedFuture(refusal(asked, incomplete));
              case EntityQuery.Page entities -> {
                EntityQuery.Page page = asked.listing().withCursor(entities);
                HttpResponse response = response(asked, steps, page);
                yield page.scan().items().isEmpty()
                    ? new UnknownType(shared, asked.request(), asked.query().options())
                        .refuseOr(type, response)
                    : completedFuture(response);
              }
            },
        shared.submitter().responders());
  }

  private HttpResponse response(Asked asked, StepList steps, EntityQuery.Page page) {
    String type = asked.listing().type();
    var code = shared.behind().entityTypes().get();
    return shared
        .responses()
        .json(
            asked.request(),
            200,
            asked.listing().index().isEmpty()
                ? StateAnswer.of(type, page, steps, code)
                : StateAnswer.ofIndex(
                    type, page, steps, code, asked.query().oldestHostCode(offeredCode(type))),
            shared.answers().headersOf(page.scan(), asked.level()));
  }

  private HttpResponse refusal(Asked asked, EntityQuery.Incomplete incomplete) {
    String type = asked.listing().type();
    String index = asked.listing().index().orElseThrow();
    if (!incomplete.isListed() && !indexNames(asked.query()).contains(index))
      return shared.responses().refusal(asked.request(), unknownIndex(asked.query(), index));
    return shared
        .responses()
        .json(
            asked.request(),
            503,
            Responses.error(
                "The index " + index + " of " + type + " is not complete yet", "index_building"),
            Responses.header("Retry-After", "1"));
  }

  private Collection<OfferedCode> offeredCode(String type) {
    return shared.behind().entityTypes().get().getOrDefault(type, new TreeMap<>()).values();
  }

  private List<String> indexNames(EntityQuery query) {
    return query.offeredIndexes(offeredCode(query.type())).stream().map(IndexKeys::nameOf).toList();
  }

  private BadRequest unknownIndex(EntityQuery query, String index) {
    return BadRequest.unknown(
        "index \"" + BadRequest.brief(index) + "\" of the entity type " + query.type(),
        "unknown_index",
        indexNames(query));
  }
}
