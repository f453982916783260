package folkmoot.gateway.routes.services;

import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.Backends;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.gateway.services.StreamSubscription;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.SubscriptionRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/**
 * Sends the events of one stream, or of all, as Server-Sent Events. A {@link StreamSubscription}
 * lives only while the server reads the body of the response: that of a HEAD request, or of a
 * client that has left, may never be read.
 */
final class SubscriptionRoute {
  private static final String LIMIT = "subscriptions";
  private static final Duration SILENCE = Duration.ofMinutes(2);
  private static final Duration STOP_CHECK = Duration.ofMillis(200);

  private final RouteDependencies shared;
  private final Supplier<Optional<String>> leaving;
  private final ServiceClient client;
  private final Semaphore places;

  SubscriptionRoute(RouteDependencies shared, Supplier<Optional<String>> leaving) {
    this.shared = shared;
    this.leaving = leaving;
    Backends backends = shared.behind();
    this.client = new ServiceClient(backends.store(), backends.watches()::tell);
    this.places = new Semaphore(shared.settings().server().maxConnections() / 8);
  }

  /**
   * @param stream empty for all streams
   */
  CompletionStage<HttpResponse> serve(ServiceRequest request, Optional<String> stream)
      throws BadRequest {
    ServiceQuery query = request.query();
    query.allow("from", "consumer", "types");
    Selection selection = new Selection(stream, types(query));
    Optional<String> consumer = consumer(query);
    Optional<String> lastId = request.info().lastEventId();
    if (lastId.isPresent() && !lastId.get().matches("[0-9]{1,18}"))
      throw BadRequest.bad(
          "Last-Event-ID must be the id of an event of this subscription", "invalid_last_event_id");
    long after = lastId.map(Long::parseLong).orElse(query.after());
    if (places.availablePermits() == 0) return request.busy(LIMIT);
    return request.withServices(
        services ->
            consumer.isEmpty() || lastId.isPresent()
                ? begin(request, selection, after, lastId.isPresent())
                : request.read(
                    StreamKeys.consumer(consumer.get()),
                    ReadLevel.STRONG,
                    found -> begin(request, selection, number(found), true)));
  }

  private static long number(Optional<ClientReply.Found> counter) {
    return counter.map(stored -> Counters.decode(stored.value())).orElse(0L);
  }

  /**
   * Compares the start with the end of the stream. Only a start beyond this node's copy needs the
   * leader.
   *
   * @param wasSeen the client claims to have seen that event, and does not merely wait for it
   */
  private CompletionStage<HttpResponse> begin(
      ServiceRequest request, Selection selection, long after, boolean wasSeen) throws BadRequest {
    if (after == 0) return respond(request, selection, after, new JsonWriter(2));
    String counter = selection.stream().map(StreamKeys::version).orElse(StreamKeys.LAST_POSITION);
    return request.read(
        counter,
        ReadLevel.EVENTUAL,
        local ->
            after <= number(local)
                ? respond(request, selection, after, new JsonWriter(2))
                : request.read(
                    counter,
                    ReadLevel.STRONG,
                    latest -> beginNearEnd(request, selection, after, wasSeen, number(latest))));
  }

  private CompletionStage<HttpResponse> beginNearEnd(
      ServiceRequest request, Selection selection, long after, boolean wasSeen, long last) {
    if (after <= last) return respond(request, selection, after, new JsonWriter(2));
    if (!wasSeen)
      return respond(
          request, selection, after, new JsonWriter(40).field("ahead", true).field("last", last));
    String error =
        "The subscription is ahead of the stream: it begins after "
            + after
            + ", and the last event is "
            + last
            + ". Reset the consumer, or begin with from";
    return request.answer(409, Responses.error(error, "ahead_of_stream").field("last", last));
  }

  private static SortedSet<String> types(ServiceQuery query) throws BadRequest {
    SortedSet<String> types = new TreeSet<>();
    for (String type :
        query.text("types").map(list -> List.of(list.split(",", -1))).orElse(List.of()))
      types.add(Names.require(type, Names.MAX_BYTES, "Each of the types", "invalid_parameter"));
    return types;
  }

  private static Optional<String> consumer(ServiceQuery query) throws BadRequest {
    Optional<String> name = query.text("consumer");
    if (name.isEmpty()) return name;
    if (query.text("from").isPresent())
      throw BadRequest.bad(
          "Both from and consumer say where to begin: send one of them", "invalid_parameter");
    return Optional.of(Names.require(name.get(), Names.MAX_BYTES, "A name", "invalid_name"));
  }

  private CompletionStage<HttpResponse> respond(
      ServiceRequest request, Selection selection, long after, JsonWriter first) {
    // A plain concat would start the subscription also for a body that is only discarded.
    Source<ByteString, ?> events =
        Source.single(
                EventStream.RETRY.concat(
                    EventStream.written(Long.toString(after), "progress", first)))
            .concatLazy(Source.lazySource(() -> subscribe(selection, after)));
    Responses responses = shared.responses();
    return CompletableFuture.completedFuture(
        responses.streamed(
            request.info(),
            HttpEntities.create(WatchRoute.EVENTS, events),
            List.of(
                Responses.header("X-Served-By", responses.self()),
                Responses.header("X-Accel-Buffering", "no"))));
  }

  private Source<ByteString, NotUsed> subscribe(Selection selection, long after) {
    // Requests that arrive together may all have seen the last free place.
    if (!places.tryAcquire()) return end("busy");
    ActorRef<StreamSubscription.Command> actor =
        shared
            .system()
            .systemActorOf(
                StreamSubscription.create(
                    client, SubscriptionRule.STANDARD, selection.stream(), after),
                "subscription-" + UUID.randomUUID(),
                Props.empty());
    return Source.repeat(actor)
        .mapAsync(1, this::next)
        .map(selection::written)
        .merge(silenceUntilStop(), true)
        .watchTermination(
            (started, done) -> {
              done.whenComplete(
                  (ended, failure) -> {
                    places.release();
                    actor.tell(new StreamSubscription.Close());
                  });
              return started;
            })
        .concat(end("stopping"))
        .recoverWithRetries(1, TimeoutException.class, () -> end("busy"));
  }

  private CompletionStage<StreamSubscription.Batch> next(
      ActorRef<StreamSubscription.Command> actor) {
    return AskPattern.ask(
        actor, StreamSubscription.Next::new, SILENCE, shared.system().scheduler());
  }

  /** Returns a source without elements that ends when the node begins to stop. */
  private Source<ByteString, ?> silenceUntilStop() {
    return Source.tick(STOP_CHECK, STOP_CHECK, ByteString.emptyByteString())
        .takeWhile(tick -> leaving.get().isEmpty())
        .filter(tick -> false);
  }

  private static Source<ByteString, NotUsed> end(String reason) {
    return Source.single(
        EventStream.written("", "end", new JsonWriter(30).field("reason", reason)));
  }

  private static ByteString progress(String id) {
    return EventStream.written(id, "progress", new JsonWriter(2));
  }

  /**
   * Says which events a subscriber wants. No stream stands for all streams, and no type for all
   * types.
   */
  private record Selection(Optional<String> stream, SortedSet<String> types) {
    ByteString written(StreamSubscription.Batch batch) {
      if (batch.events().isEmpty()) return progress("");
      ByteStringBuilder all = ByteString.createBuilder();
      for (StreamEvent event : batch.events())
        if (wants(event))
          all.append(EventStream.written(id(event), "event", StreamRoute.written(event)));
      StreamEvent last = batch.events().get(batch.events().size() - 1);
      if (!wants(last)) all.append(progress(id(last)));
      return all.result();
    }

    private boolean wants(StreamEvent event) {
      return types.isEmpty() || types.contains(event.type());
    }

    private String id(StreamEvent event) {
      return Long.toString(stream.isPresent() ? event.version() : event.position());
    }
  }
}
