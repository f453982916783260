package folkmoot.gateway.routes.services;

import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.EventStream;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Sends what an actor reads as Server-Sent Events. The actor lives only while the server reads the
 * body of the response: that of a HEAD request, or of a client that has left, may never be read.
 */
final class ServiceEvents {
  /** This reason says that the last batch has its own last event, so no {@code end} follows. */
  static final String ALREADY_ENDED = "";

  private static final String LIMIT = "subscriptions";
  private static final Duration SILENCE = Duration.ofMinutes(2);
  private static final Duration MAJORITY_CHECK = Duration.ofSeconds(3);
  private static final Duration STOP_CHECK = Duration.ofMillis(200);

  /**
   * Describes the actor of one response.
   *
   * @param next asks it for a batch
   * @param written renders the batches in their order
   * @param reasonToEnd is present if the batch that was rendered last ends the response
   */
  record Feed<C, B>(
      Function<ServiceClient, Behavior<C>> actor,
      Function<ActorRef<B>, C> next,
      C close,
      Function<B, ByteString> written,
      Supplier<Optional<String>> reasonToEnd) {}

  private record Rendered(ByteString batch, Optional<String> reasonToEnd) {}

  private final RouteDependencies shared;
  private final Supplier<Optional<String>> leaving;
  private final Semaphore places;
  private final Set<UnsentEvents> holders = ConcurrentHashMap.newKeySet();

  ServiceEvents(RouteDependencies shared, Supplier<Optional<String>> leaving) {
    this.shared = shared;
    this.leaving = leaving;
    this.places = new Semaphore(shared.settings().server().maxConnections() / 8);
  }

  /** Goes on if a place is free, and creates the keyspace of the services. */
  CompletionStage<HttpResponse> admit(ServiceRequest request, Continuation<Keyspace> then)
      throws BadRequest {
    return places.availablePermits() == 0 ? request.busy(LIMIT) : request.withServices(then);
  }

  CompletionStage<HttpResponse> respond(ServiceRequest request, ByteString first, Feed<?, ?> feed) {
    // A plain concat would start the actor also for a body that is only discarded.
    Source<ByteString, ?> events =
        Source.single(EventStream.RETRY.concat(first))
            .concatLazy(Source.lazySource(() -> follow(feed, request.streamsGroup())));
    Responses responses = shared.responses();
    return CompletableFuture.completedFuture(
        responses.streamed(
            request.info(),
            HttpEntities.create(WatchRoute.EVENTS, events),
            List.of(
                Responses.header("X-Served-By", responses.self()),
                Responses.header("X-Accel-Buffering", "no"))));
  }

  private <C, B> Source<ByteString, NotUsed> follow(
      Feed<C, B> feed, Optional<Keyspace.Group> ofStreams) {
    // Requests that arrive together may all have seen the last free place.
    if (!places.tryAcquire()) return end("busy");
    ServiceClient client =
        new ServiceClient(
            shared.behind().store(),
            shared.behind().watches()::tell,
            ofStreams,
            shared.settings().waits().leaderWait());
    ActorRef<C> actor =
        shared
            .system()
            .systemActorOf(
                feed.actor().apply(client), "subscription-" + UUID.randomUUID(), Props.empty());
    UnsentEvents unsent =
        new UnsentEvents(
            shared.behind().heap().account(Share.UNSENT_EVENTS), holders, System::nanoTime);
    // A merge that ends drops the batch that waits in it, so only one that has passed counts.
    AtomicReference<Optional<String>> ofFeed = new AtomicReference<>(Optional.empty());
    // Unlike mapAsync, unfoldAsync keeps no batch in reserve, which would not be counted.
    Source<ByteString, NotUsed> batches =
        Source.unfoldAsync(
                actor,
                same ->
                    PekkoStages.<C, B>ask(actor, feed.next()::apply, SILENCE, shared.system())
                        .thenApply(batch -> Optional.of(Pair.create(actor, batch))))
            .map(feed.written()::apply)
            .takeWhile(unsent::tryAdd)
            .map(written -> new Rendered(written, feed.reasonToEnd().get()))
            .takeWhile(rendered -> rendered.reasonToEnd().isEmpty(), true)
            .merge(silenceUntilCutOff(client), true)
            .merge(silenceUntilStop(client), true)
            .map(rendered -> {
              ofFeed.set(rendered.reasonToEnd());
              return rendered.batch();
            })
            .watchTermination((started, done) -> {
              PekkoStages.direct(done)
                  .whenComplete((ended, failure) -> {
                    places.release();
                    actor.tell(feed.close());
                  });
              return started;
            });
    return unsent
        .releasing(batches)
        .concatLazy(
            Source.lazySource(
                () -> end(unsent.wasRefused() ? "busy" : reasonOfEnd(ofFeed.get(), client))))
        .recoverWithRetries(1, TimeoutException.class, () -> end("busy"));
  }

  private String reasonOfEnd(Optional<String> ofFeed, ServiceClient client) {
    if (client.isDropped()) return "dropped";
    return ofFeed.orElse(leaving.get().isPresent() ? "stopping" : "unavailable");
  }

  /**
   * Returns a source without elements that ends when the node begins to stop, or the keyspace is
   * dropped or split.
   */
  private Source<Rendered, ?> silenceUntilStop(ServiceClient client) {
    return Source.tick(STOP_CHECK, STOP_CHECK, ByteString.emptyByteString())
        .takeWhile(tick -> leaving.get().isEmpty() && !client.isGone())
        .mapConcat(tick -> List.of());
  }

  /** A subscriber must not wait at a node that gets no more events. */
  private static Source<Rendered, ?> silenceUntilCutOff(ServiceClient client) {
    return Source.tick(MAJORITY_CHECK, MAJORITY_CHECK, client)
        .mapAsync(1, ServiceClient::reachesMajority)
        .takeWhile(reaches -> reaches)
        .mapConcat(reaches -> List.of());
  }

  private static Source<ByteString, NotUsed> end(String reason) {
    if (reason.equals(ALREADY_ENDED)) return Source.empty();
    return Source.single(
        EventStream.written("", "end", new JsonWriter(30).field("reason", reason)));
  }
}
