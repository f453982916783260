package folkmoot.gateway.routes.entities;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.FormatGate;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the entities of a type: by a prefix of their ids, or by the value of an index. */
record EntityListRoute(RouteDependencies shared, FormatGate gate, IndexHistory history) {
  CompletionStage<HttpResponse> serve(RequestInfo request, String type) throws BadRequest {
    ServiceQuery asked = new ServiceQuery(request.target().parameters());
    Optional<String> index = asked.text("index");
    if (index.isPresent()) asked.allow("index", "value", "limit", "cursor");
    else asked.allow("prefix", "consistency", "limit", "cursor");
    String prefix = idPrefix(asked.text("prefix").orElse(""));
    Optional<String> after =
        asked.text("cursor").isPresent()
            ? Optional.of(Cursors.read(asked.text("cursor").get()))
            : Optional.empty();
    if (after.isPresent() && !EntityLimits.isName(after.get())) throw Cursors.refused();
    if (after.isPresent() && !after.get().startsWith(prefix)) throw Cursors.ofAnotherPrefix();
    GatewaySettings.Scans scans = shared.settings().limits().scans();
    Duration timeout = asked.timeout(shared.settings().waits());
    EntityQuery query =
        new EntityQuery(
            shared.behind().store(),
            request.keyspace().orElseThrow(),
            type,
            after,
            asked.limit(scans),
            scans.maxBytes(),
            shared.submitter().options(request, timeout));
    ReadLevel level = asked.level();
    if (level != ReadLevel.STRONG && level != ReadLevel.EVENTUAL)
      throw BadRequest.notOffered(
          "The consistency " + level.label(), List.of("strong", "eventual"));
    if (index.isEmpty())
      return history.respond(
          request,
          query.keyspace().groups().get(0).id(),
          type,
          level,
          query.options(),
          past -> run(request, query, level, "", past, then -> query.list(prefix, level, then)));

    String value =
        asked
            .text("value")
            .orElseThrow(
                () -> BadRequest.bad("An index needs the parameter value", "invalid_parameter"));
    if (!IndexKeys.isValue(value))
      throw BadRequest.bad(
          "The parameter value is too long: at most " + EntityLimits.INDEX_VALUE_BYTES + " bytes",
          "invalid_parameter");
    if (!index.get().matches("[A-Za-z0-9-]{1,64}")) throw unknownIndex(query, index.get());
    // Without that format the index is never built, and waiting for it would not help.
    Format format =
        offeredIndexes(query).contains(index.get()) ? Format.ASK_AND_INDEX : Format.FOUNDING;
    return gate.require(
        format,
        request,
        timeout,
        passed ->
            history
                .steps(query.keyspace().groups().get(0).id(), type, query.options())
                .thenCompose(
                    steps ->
                        run(
                            request,
                            query,
                            level,
                            index.get(),
                            new TypeHistory(true, steps),
                            then ->
                                query.find(
                                    IndexRule.STANDARD,
                                    offeredCode(type),
                                    index.get(),
                                    value,
                                    then))));
  }

  static String idPrefix(String text) throws BadRequest {
    return text.isEmpty()
        ? text
        : Names.require(text, EntityLimits.ID_BYTES, "A prefix of ids", "invalid_id");
  }

  private CompletionStage<HttpResponse> run(
      RequestInfo request,
      EntityQuery query,
      ReadLevel level,
      String index,
      TypeHistory past,
      Consumer<Consumer<EntityQuery.Result>> start) {
    CompletableFuture<EntityQuery.Result> result = new CompletableFuture<>();
    start.accept(result::complete);
    return result.thenApplyAsync(
        found -> {
          HttpResponse response = response(request, query, index, past, level, found);
          return found instanceof EntityQuery.Page page && page.entities().isEmpty()
              ? EntityRoute.warnedIfUnknown(shared, query.type(), response)
              : response;
        },
        shared.submitter().responders());
  }

  private HttpResponse response(
      RequestInfo request,
      EntityQuery query,
      String index,
      TypeHistory past,
      ReadLevel level,
      EntityQuery.Result result) {
    String type = query.type();
    if (result instanceof EntityQuery.Failed failed)
      return shared.answers().failure(request, failed.answer());
    if (result instanceof EntityQuery.Page page)
      return shared
          .responses()
          .json(
              request,
              200,
              index.isEmpty()
                  ? StateAnswer.of(type, page, past, shared.behind().entityTypes().get())
                  : StateAnswer.ofIndex(
                      type,
                      page,
                      past.steps(),
                      shared.behind().entityTypes().get(),
                      query.oldestHostCode(offeredCode(type))),
              shared.answers().headersOf(page.scan(), level));
    if (!((EntityQuery.Incomplete) result).isListed() && !offeredIndexes(query).contains(index))
      return shared.responses().refusal(request, unknownIndex(query, index));
    return shared
        .responses()
        .json(
            request,
            503,
            Responses.error(
                "The index " + index + " of " + type + " is not complete yet", "index_building"),
            Responses.header("Retry-After", "1"));
  }

  private Collection<OfferedCode> offeredCode(String type) {
    return shared.behind().entityTypes().get().getOrDefault(type, new TreeMap<>()).values();
  }

  /** An index of other code than that of the hosts is not being built. */
  private List<String> offeredIndexes(EntityQuery query) {
    Collection<OfferedCode> offered = offeredCode(query.type());
    Optional<Integer> hosting = query.oldestHostCode(offered).map(OfferedCode::version);
    return offered.stream()
        .filter(code -> hosting.isEmpty() || hosting.get() == code.version())
        .flatMap(code -> code.indexes().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private BadRequest unknownIndex(EntityQuery query, String index) {
    return BadRequest.unknown(
        "index \"" + BadRequest.brief(index) + "\" of the entity type " + query.type(),
        "unknown_index",
        offeredIndexes(query));
  }
}
