package folkmoot.gateway.routes.entities;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Shows an entity with all that it waits for. The parts are read one after the other. */
record EntityDetails(RouteDependencies shared, CallsRoute calls, RecordedSteps recorded) {
  private static final int MAX_LISTED = 100;

  /** Holds the timers, open calls and parked commands of an entity. */
  private record Waiting(
      List<JsonWriter> timers, CallsRoute.Listed calls, QueueRequest.Page parked) {}

  CompletionStage<HttpResponse> serve(RequestInfo info, EntityId entity) throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    query.allow("details");
    QueueRequest request = new QueueRequest(shared, info, query);
    String group = EntityRoute.groupOf(info, entity);
    int partition = EntityKeys.partitionOf(group);
    return request.respond(
        request
            .read(partition, EntityKeys.record(entity))
            .thenCompose(record ->
                waiting(request, partition, entity, stored(record))
                    .thenCompose(waiting ->
                        recorded
                            .of(group, entity.type(), request.options())
                            .thenCompose(
                                steps -> response(request, entity, record, steps, waiting)))));
  }

  private static StoredEntity stored(Optional<ScanRange.Item> record) {
    return record.map(item -> StoredEntity.decode(item.value())).orElse(StoredEntity.NONE);
  }

  private CompletionStage<Waiting> waiting(
      QueueRequest request, int partition, EntityId entity, StoredEntity stored) {
    QueueRequest.Search ofParked =
        new QueueRequest.Search(
            StreamKeys.events(EntityKeys.PARKED),
            partition,
            MAX_LISTED,
            item -> Parked.decode(StreamEvent.of(item).data()).message().to().equals(entity));
    return timers(request, partition, entity, stored)
        .thenCompose(timers ->
            calls
                .list(
                    request,
                    Optional.of(entity.type()),
                    Optional.of(entity.id()),
                    Optional.empty(),
                    MAX_LISTED)
                .thenCombine(
                    request.search(ofParked, new QueueRequest.Place(partition, "")),
                    (open, parked) -> new Waiting(timers, open, parked)));
  }

  /** A timer that has fired since the record was read is left out. */
  private static CompletionStage<List<JsonWriter>> timers(
      QueueRequest request, int partition, EntityId entity, StoredEntity stored) {
    List<CompletionStage<Optional<ScanRange.Item>>> reads = new ArrayList<>();
    stored
        .timers()
        .forEach((name, dueMillis) -> {
          if (!EntityKeys.isDeadline(name))
            reads.add(request.read(partition, EntityKeys.timer(entity, name, dueMillis)));
        });
    return QueueRequest.all(reads)
        .thenApply(items ->
            items.stream()
                .flatMap(Optional::stream)
                .map(item -> written(Due.ofTimer(item)))
                .toList());
  }

  private static JsonWriter written(Due timer) {
    return new JsonWriter(timer.message().body().length + 200)
        .field("name", timer.timer().orElseThrow())
        .field("time", timer.atMillis())
        .field("command", timer.message().command())
        .raw("body", timer.message().body());
  }

  private CompletionStage<HttpResponse> response(
      QueueRequest request,
      EntityId entity,
      Optional<ScanRange.Item> record,
      StepList steps,
      Waiting waiting) {
    StoredEntity stored = stored(record);
    boolean isCutOff = waiting.calls().cursor().isPresent() || waiting.parked().next().isPresent();
    if (record.isEmpty()
        && waiting.calls().calls().isEmpty()
        && waiting.parked().events().isEmpty()
        && !isCutOff)
      return request.answer(404, Responses.error("Entity not found", "entity_not_found"));
    JsonWriter body =
        stored.hasState()
            ? StateAnswer.of(entity.type(), stored, steps, shared.behind().entityTypes())
            : new JsonWriter(1024);
    body.field("version", record.map(ScanRange.Item::version).orElse(0L).longValue())
        .objects("timers", waiting.timers())
        .objects(
            "asks",
            stored.timers().entrySet().stream()
                .filter(timer -> EntityKeys.isDeadline(timer.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .map(time -> new JsonWriter(32).field("deadline", time.longValue()))
                .toList())
        .objects("calls", waiting.calls().calls())
        .objects(
            "parked",
            waiting.parked().events().stream()
                .map(event -> ParkedRoute.written(event.partition(), StreamEvent.of(event.item())))
                .toList());
    if (stored.isErased()) body.field("erased", true);
    if (isCutOff) body.field("more", true);
    HttpHeader[] etag =
        record.stream().map(item -> DataAnswers.etag(item.version())).toArray(HttpHeader[]::new);
    return request.answer(200, body, etag);
  }
}
