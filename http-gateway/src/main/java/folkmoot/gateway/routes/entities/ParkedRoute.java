package folkmoot.gateway.routes.entities;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.TurnBuilder;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lists, retries and deletes parked commands. An id is the partition and the number in its stream,
 * as in {@code 2-17}.
 */
record ParkedRoute(RouteDependencies shared) {
  private static final Pattern ID = Pattern.compile("([0-9]{1,4})-([0-9]{1,18})");

  /** A place in the stream of one partition. */
  private record Place(int partition, long number) {
    static Optional<Place> parse(RequestInfo info, String id) {
      int partitions = info.keyspace().orElseThrow().groups().size();
      Matcher parts = ID.matcher(id);
      return parts.matches()
          ? Optional.of(new Place(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
              .filter(place -> place.partition() < partitions)
          : Optional.empty();
    }

    @Override
    public String toString() {
      return partition + "-" + number;
    }
  }

  CompletionStage<HttpResponse> list(RequestInfo info) throws BadRequest {
    ServiceQuery query = new ServiceQuery(info.target().parameters());
    query.allow("cursor", "limit");
    Place after =
        Place.parse(info, query.text("cursor").orElse("0-0"))
            .orElseThrow(() ->
                BadRequest.bad("cursor is not one that this list has told", "invalid_cursor"));
    int limit = query.limit(shared.settings().limits().scans());
    QueueRequest request = new QueueRequest(shared, info, query);
    return request.respond(list(request, after, limit));
  }

  /** A page has the commands of one partition: the first one that has any. */
  private static CompletionStage<HttpResponse> list(QueueRequest request, Place after, int limit) {
    ScanRange range =
        StreamKeys.after(StreamKeys.events(EntityKeys.PARKED), after.number(), limit, 1 << 20);
    return request
        .submit(
            after.partition(), new Operation.Scan(range, ReadLevel.STRONG), ClientReply.Page.class)
        .thenCompose(page -> {
          Optional<Place> following =
              Optional.of(new Place(after.partition() + 1, 0))
                  .filter(place -> place.partition() < request.groups().size());
          if (page.items().isEmpty() && following.isPresent())
            return list(request, following.get(), limit);
          List<StreamEvent> events = page.items().stream().map(StreamEvent::of).toList();
          Optional<Place> next =
              page.more()
                  ? Optional.of(new Place(after.partition(), events.getLast().version()))
                  : following;
          JsonWriter body =
              new JsonWriter(1024)
                  .objects(
                      "parked",
                      events.stream().map(event -> written(after.partition(), event)).toList())
                  .field("cursor", next.map(Place::toString).orElse(null));
          return request.answer(200, body);
        });
  }

  static String idOf(int partition, StreamEvent event) {
    return new Place(partition, event.version()).toString();
  }

  static JsonWriter written(int partition, StreamEvent event) {
    Parked parked = Parked.decode(event.data());
    Message message = parked.message();
    JsonWriter json =
        new JsonWriter(message.body().length + 256)
            .field("id", idOf(partition, event))
            .field("type", message.to().type())
            .field("entity", message.to().id())
            .field("command", message.command())
            .raw("body", message.body())
            .field("error", parked.error())
            .field("at", event.atMillis())
            .field("nonce", MessageRoute.nonceOf(message));
    return message.attached(Attachment.FailedActivity.class).isPresent() && message.namesActivity()
        ? json.field("activity", message.command().substring(Call.ACTIVITY.length()))
        : json;
  }

  /**
   * Deletes a command. A retry puts it at the end of the inbox or the calls of its type, in the
   * same transaction.
   */
  CompletionStage<HttpResponse> remove(RequestInfo info, String id, boolean isRetry)
      throws BadRequest {
    QueueRequest request =
        QueueRequest.toChange(shared, info, "a parked command is removed only once");
    Place place = Place.parse(info, id).orElseThrow(ParkedRoute::notFound);
    return request.respond(
        request
            .read(place.partition(), StreamKeys.event(EntityKeys.PARKED, place.number()))
            .thenCompose(item -> {
              if (item.isEmpty()) return request.refusal(notFound());
              Parked parked = Parked.decode(StreamEvent.of(item.get()).data());
              Due due = Due.ofEvent(item.get(), data -> parked.message());
              Removal removal = new Removal(request, place.partition(), due);
              return isRetry
                  ? retry(removal, parked)
                  : commit(removal, onDeletion(removal, parked), false);
            }));
  }

  private record Removal(QueueRequest request, int partition, Due due) {}

  /** The notice of a timer would wait for ever if its type was retired. */
  private Optional<Step> onDeletion(Removal removal, Parked parked) {
    Keyspace keyspace = removal.request().info().keyspace().orElseThrow();
    String group = keyspace.groups().get(removal.partition()).id();
    return parked
        .onDeletion()
        .filter(notice ->
            notice.attached(Attachment.ParkedTimer.class).isEmpty()
                || shared.behind().entityTypes().get().containsKey(notice.to().type()))
        .map(notice ->
            TurnBuilder.append(EntityKeys.streamTo(notice.to(), keyspace, group), notice.encode()));
  }

  /** A timer that was cancelled or replaced is dropped. The host checks that again. */
  private static CompletionStage<HttpResponse> retry(Removal removal, Parked parked) {
    Message message = removal.due().message();
    Optional<Attachment.ParkedTimer> timer = message.attached(Attachment.ParkedTimer.class);
    if (timer.isEmpty()) return commit(removal, Optional.of(parked.retry()), false);
    return removal
        .request()
        .read(removal.partition(), EntityKeys.record(message.to()))
        .thenCompose(record -> {
          boolean isWanted =
              record.isPresent()
                  && StoredEntity.decode(record.get().value())
                      .hasParked(timer.get().name(), message.nonce());
          return commit(removal, Optional.of(parked.retry()).filter(any -> isWanted), !isWanted);
        });
  }

  private static CompletionStage<HttpResponse> commit(
      Removal removal, Optional<Step> sent, boolean isDropped) {
    QueueRequest request = removal.request();
    List<Step> steps = new ArrayList<>(removal.due().deletion());
    sent.ifPresent(steps::add);
    Transaction transaction =
        new Transaction(List.of(removal.due().isThere()), steps, List.of(), 0);
    JsonWriter done = new JsonWriter(40).field("success", true);
    if (isDropped) done.field("dropped", true);
    return request
        .submit(
            removal.partition(),
            new Operation.Transact(transaction, new WriteConcern.Majority()),
            ClientReply.Ran.class)
        .thenCompose(
            ran -> ran.succeeded() ? request.answer(200, done) : request.refusal(notFound()));
  }

  private static BadRequest notFound() {
    return new BadRequest(404, "No parked command has this id", "parked_not_found");
  }
}
