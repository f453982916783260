package folkmoot.gateway.routes.entities;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lists, retries and ends the calls and activities of entities. The calls are read from their
 * partitions, and their hosts add what they know of the attempts.
 */
record CallsRoute(RouteDependencies shared) {
  /** The partition, the number in the stream of the type, the type and the idempotency key. */
  private static final Pattern ID =
      Pattern.compile("([0-9]{1,4})-([0-9]{1,18})-([a-z0-9-]{1,64})-(entity-[0-9a-f]{32})");

  private static final Pattern CURSOR = Pattern.compile("(?s)([0-9]{1,4})/(.*)");
  private static final String ALL_CALLS = "e/" + EntityKeys.CALLS;

  /** A list is still of use without the word of a host. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private record StoredCall(int partition, Due due, Call call) {
    static StoredCall of(int partition, ScanRange.Item item) {
      Call call = Call.of(item);
      return new StoredCall(partition, Due.ofEvent(item, data -> call.onFailure()), call);
    }

    EntityId entity() {
      return due.message().to();
    }

    long number() {
      return StreamKeys.numberOf(due.key());
    }

    String id() {
      return partition + "-" + number() + "-" + entity().type() + "-" + call.idempotencyKey();
    }
  }

  /** Some calls as JSON, and the cursor of the next ones. */
  record Listed(List<JsonWriter> calls, Optional<String> cursor) {
    boolean isEmpty() {
      return calls.isEmpty() && cursor.isEmpty();
    }
  }

  CompletionStage<HttpResponse> list(RequestInfo info) throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    query.allow("type", "entity", "cursor", "limit");
    Optional<String> type = query.text("type");
    Optional<String> id = query.text("entity");
    if (type.isPresent()) EntityRoute.type(type.get());
    if (id.isPresent()) Names.require(id.get(), EntityLimits.ID_BYTES, "An id", "invalid_id");
    QueueRequest request = new QueueRequest(shared, info, query);
    Optional<QueueRequest.Place> from = Optional.empty();
    if (query.text("cursor").isPresent())
      from = Optional.of(place(query.text("cursor").get(), prefix(type), request));
    return request.respond(
        list(request, type, id, from, query.limit(shared.settings().limits().scans()))
            .thenCompose(listed ->
                request
                    .answer(
                        200,
                        new JsonWriter(1024)
                            .objects("calls", listed.calls())
                            .field("cursor", listed.cursor().orElse(null)))
                    .thenCompose(response ->
                        type.isPresent() && listed.isEmpty() && query.text("cursor").isEmpty()
                            ? new UnknownType(shared, info, request.options())
                                .refuseOr(type.get(), response)
                            : CompletableFuture.completedFuture(response))));
  }

  private static String prefix(Optional<String> type) {
    return type.map(name -> StreamKeys.events(EntityKeys.calls(name))).orElse(ALL_CALLS);
  }

  private static QueueRequest.Place place(String cursor, String prefix, QueueRequest request)
      throws BadRequest {
    Matcher parts = CURSOR.matcher(Cursors.read(cursor));
    if (!parts.matches()
        || Integer.parseInt(parts.group(1)) >= request.groups().size()
        || !(parts.group(2).isEmpty() || parts.group(2).startsWith(prefix)))
      throw Cursors.refused();
    return new QueueRequest.Place(Integer.parseInt(parts.group(1)), parts.group(2));
  }

  /** Reads only one partition if it knows both names of an entity. */
  CompletionStage<Listed> list(
      QueueRequest request,
      Optional<String> type,
      Optional<String> id,
      Optional<QueueRequest.Place> from,
      int limit) {
    Optional<Integer> only =
        type.flatMap(name -> id.map(known -> new EntityId(name, known)))
            .map(entity -> EntityKeys.partitionOf(EntityRoute.groupOf(request.info(), entity)));
    QueueRequest.Search search =
        new QueueRequest.Search(
            prefix(type),
            only.orElse(request.groups().size() - 1),
            limit,
            item -> id.isEmpty() || Call.of(item).onFailure().to().id().equals(id.get()));
    return request
        .search(search, from.orElse(new QueueRequest.Place(only.orElse(0), "")))
        .thenCompose(page ->
            described(page.events(), id.isPresent(), request)
                .thenApply(calls ->
                    new Listed(
                        calls,
                        page.next()
                            .map(next -> next.partition() + "/" + next.afterKey())
                            .map(Cursors::written))));
  }

  private CompletionStage<List<JsonWriter>> described(
      List<QueueRequest.Event> events, boolean showsInputs, QueueRequest request) {
    Map<String, List<StoredCall>> byQueue = new LinkedHashMap<>();
    for (QueueRequest.Event event : events) {
      StoredCall call = StoredCall.of(event.partition(), event.item());
      byQueue
          .computeIfAbsent(
              call.partition() + "/" + call.entity().type(), first -> new ArrayList<>())
          .add(call);
    }
    List<CompletionStage<List<JsonWriter>>> parts = new ArrayList<>();
    for (List<StoredCall> calls : byQueue.values())
      parts.add(
          askHost(Repairs.SHOW_CALLS, calls, request, briefly(request))
              .thenApply(answer -> written(calls, answer, showsInputs)));
    return QueueRequest.all(parts).thenApply(all -> all.stream().flatMap(List::stream).toList());
  }

  /** A request goes on without the answer of a host, so it keeps half of its time. */
  private static RequestOptions briefly(QueueRequest request) {
    return RequestOptions.of(Collections.min(List.of(PATIENCE, request.left().dividedBy(2))));
  }

  /** Its result is empty if no node has the type. The calls must be of one queue. */
  private CompletionStage<Optional<Answer>> askHost(
      String command, List<StoredCall> calls, QueueRequest request, RequestOptions options) {
    String type = calls.get(0).entity().type();
    if (!shared.behind().entityTypes().get().containsKey(type))
      return CompletableFuture.completedFuture(Optional.empty());
    Operation.Ask ask =
        Repairs.aboutCalls(
            command,
            type,
            calls.stream().map(StoredCall::number).toList(),
            EntityRoute.newKey(),
            shared.wallMillis());
    return shared
        .submitter()
        .submit(request.groups().get(calls.get(0).partition()).id(), ask, options)
        .thenApply(Optional::of);
  }

  /** Returns none if the host has not told them. */
  private static List<Repairs.Status> statuses(Optional<Answer> ofHost) {
    return ofHost.flatMap(Answer::clientReply).orElse(null) instanceof ClientReply.EntityAnswer told
        ? Stored.read(() -> Repairs.Status.decode(told.json())).orElse(List.of())
        : List.of();
  }

  private static List<JsonWriter> written(
      List<StoredCall> calls, Optional<Answer> ofHost, boolean showsInputs) {
    List<Repairs.Status> known = statuses(ofHost);
    String silence =
        ofHost.isEmpty() ? "a node that has its type" : "its host, which does not answer";
    List<JsonWriter> written = new ArrayList<>();
    for (int index = 0; index < calls.size(); index++) {
      Call call = calls.get(index).call();
      JsonWriter json =
          written(
              calls.get(index),
              index < known.size() ? known.get(index) : new Repairs.Status(0, "", silence, false));
      written.add(
          showsInputs && call.activity().isPresent() ? json.raw("input", call.body()) : json);
    }
    return written;
  }

  private static JsonWriter written(StoredCall stored, Repairs.Status status) {
    Call call = stored.call();
    JsonWriter json =
        new JsonWriter(400)
            .field("id", stored.id())
            .field("type", stored.entity().type())
            .field("entity", stored.entity().id());
    if (call.activity().isPresent()) json.field("activity", call.activity().get());
    else json.field("participant", call.participant()).field("path", call.path());
    call.name().ifPresent(name -> json.field("name", name));
    json.field("since", call.firstStoredMillis(stored.due().atMillis()));
    if (call.hasDeadline()) json.field("deadline", call.deadlineMillis(stored.due().atMillis()));
    json.field(
        "attempts", Math.max(status.attempts(), call.retry().map(Call.Retry::failures).orElse(0)));
    String lastError =
        status.lastError().isEmpty()
            ? call.retry().map(Call.Retry::lastError).orElse("")
            : status.lastError();
    if (!lastError.isEmpty()) json.field("lastError", lastError);
    call.retry().ifPresent(retry -> json.field("nextAttempt", retry.nextMillis()));
    return json.field("waitsFor", status.waitsFor());
  }

  /** Begins the next attempt of a call at once, or ends its attempts. */
  CompletionStage<HttpResponse> change(RequestInfo info, String id, boolean isRetry)
      throws BadRequest {
    QueueRequest request =
        QueueRequest.toChange(shared, info, "the id of a call is never used again");
    Matcher parts = ID.matcher(id);
    if (!parts.matches() || Integer.parseInt(parts.group(1)) >= request.groups().size())
      throw notFound();
    int partition = Integer.parseInt(parts.group(1));
    String key = StreamKeys.event(EntityKeys.calls(parts.group(3)), Long.parseLong(parts.group(2)));
    return request.respond(
        request
            .read(partition, key)
            .thenCompose(item ->
                item.map(found -> StoredCall.of(partition, found))
                    .filter(call -> call.call().idempotencyKey().equals(parts.group(4)))
                    .map(call -> isRetry ? retry(call, request) : cancel(call, request))
                    .orElseGet(() -> request.refusal(notFound()))));
  }

  private CompletionStage<HttpResponse> retry(StoredCall call, QueueRequest request) {
    return askHost(Repairs.RETRY_CALLS, List.of(call), request, request.options())
        .thenCompose(answer -> {
          if (answer.isEmpty())
            return request.refusal(
                new BadRequest(
                    503,
                    EntityRefusals.noHost("no node that answers runs " + call.entity().type()),
                    "no_entity_host"));
          byte[] told = QueueRequest.reply(answer.get(), ClientReply.EntityAnswer.class).json();
          Repairs.Status before = Repairs.Status.decode(told).get(0);
          JsonWriter body = new JsonWriter(80).field("success", true);
          if (!before.isWaiting()) body.field("waitsFor", before.waitsFor());
          return request.answer(200, body);
        });
  }

  /** A host that misses the news finds the call gone at its next attempt. */
  private CompletionStage<HttpResponse> cancel(StoredCall call, QueueRequest request) {
    return askHost(Repairs.SHOW_CALLS, List.of(call), request, briefly(request))
        .thenCompose(answer -> commit(call, statuses(answer).stream().findFirst(), request));
  }

  private CompletionStage<HttpResponse> commit(
      StoredCall call, Optional<Repairs.Status> status, QueueRequest request) {
    String lastError = status.map(Repairs.Status::lastError).orElse("");
    Operation cancellation =
        new Operation.Transact(
            CallRule.STANDARD.cancel(call.due(), call.call(), lastError),
            new WriteConcern.Majority());
    JsonWriter done = new JsonWriter(20).field("success", true);
    return request
        .submit(call.partition(), cancellation, ClientReply.Ran.class)
        .thenCompose(ran ->
            ran.succeeded()
                ? askHost(Repairs.STOP_CALLS, List.of(call), request, briefly(request))
                    .thenCompose(any -> request.answer(200, done))
                : request.refusal(notFound()));
  }

  private static BadRequest notFound() {
    return new BadRequest(404, "No open call has this id", "call_not_found");
  }
}
