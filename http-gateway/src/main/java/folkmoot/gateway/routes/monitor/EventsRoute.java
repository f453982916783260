package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.PekkoStages;
import folkmoot.gateway.json.RecordJson;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.gateway.routes.common.Unanswered;
import folkmoot.gateway.routes.data.WatchRoute;
import folkmoot.protocol.access.AccessGrant;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Metric;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.ClusterEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Streams the view of this node and its events as Server-Sent Events. A stream asks for the next
 * view only when its client has taken the last one, so a slow client skips views and nothing piles
 * up.
 */
public final class EventsRoute {
  static final int MAX_VIEWERS = 32;

  private static final ByteString END = ByteString.fromString("\n\n");

  /** Holds a view as it is sent, so that it is written once for all who may see all keys. */
  private record Snapshot(Assessment assessment, ViewJson view) {}

  /** Tells how far a stream has come. */
  private record StreamPosition(boolean isFirst, long lastEventId) {}

  private final MonitorClient monitor;
  private final RouteDependencies shared;
  private final Supplier<Optional<String>> leaving;
  private final AtomicInteger viewers = new AtomicInteger();
  private final Gauge viewersGauge;
  private CompletableFuture<Snapshot> next;

  public EventsRoute(
      MonitorClient monitor, RouteDependencies shared, Supplier<Optional<String>> leaving) {
    this.monitor = monitor;
    this.shared = shared;
    this.leaving = leaving;
    this.viewersGauge =
        shared
            .behind()
            .meters()
            .gauge(Metric.gauge("folkmoot_monitor_viewers", "Open streams of /v1/events."));
  }

  public HttpResponse serve(RequestInfo request) throws BadRequest {
    Parameters.requireNone(request.target());
    monitor.requireEnabled();
    String lastId = request.lastEventId().orElse("0");
    if (!lastId.matches("[0-9]{1,18}"))
      throw BadRequest.bad(
          "Last-Event-ID must be the id of an event of this stream", "invalid_last_event_id");
    if (viewers.get() >= MAX_VIEWERS) return shared.answers().busy(request, "viewers", 5);
    Source<ByteString, ?> stream =
        Source.unfoldAsync(
                new StreamPosition(true, Long.parseLong(lastId)),
                position -> Unanswered.orElse(step(request, position), Optional::empty))
            .watchTermination((started, done) -> {
              viewersGauge.set(viewers.incrementAndGet());
              return PekkoStages.direct(done)
                  .whenComplete((ended, failure) -> viewersGauge.set(viewers.decrementAndGet()));
            });
    return shared
        .responses()
        .streamed(
            request,
            HttpEntities.create(WatchRoute.EVENTS, stream),
            List.of(
                Responses.header("X-Served-By", shared.responses().self()),
                Responses.header("X-Accel-Buffering", "no")));
  }

  private CompletionStage<Optional<Pair<StreamPosition, ByteString>>> step(
      RequestInfo request, StreamPosition position) {
    // Requests that arrive together may all pass the limit before the first stream is counted.
    if (leaving.get().isPresent() || position.isFirst() && viewers.get() > MAX_VIEWERS)
      return CompletableFuture.completedFuture(Optional.empty());
    return (position.isFirst() ? monitor.current(true).thenApply(this::snapshot) : next())
        .thenApply(all ->
            request.clearance().mayRead(AccessGrant.ALL)
                ? all
                : snapshot(MonitorClient.visibleTo(request, all.assessment())))
        .thenApply(snapshot -> Optional.of(chunk(request, snapshot, position.lastEventId())));
  }

  private synchronized CompletableFuture<Snapshot> next() {
    if (next == null || next.isDone()) next = monitor.next().thenApply(this::snapshot);
    return next;
  }

  private Snapshot snapshot(Assessment assessment) {
    return new Snapshot(assessment, monitor.view(assessment));
  }

  private static Pair<StreamPosition, ByteString> chunk(
      RequestInfo request, Snapshot snapshot, long lastEventId) {
    List<ClusterEvent> events = snapshot.assessment().events();
    long latest = events.isEmpty() ? 0 : events.getLast().id();
    ByteString chunk = ByteString.emptyByteString();
    if (latest != lastEventId) {
      // A higher id than the latest is one of a former disk of this node.
      long after = lastEventId > latest ? 0 : lastEventId;
      for (ClusterEvent event : events)
        if (event.id() > after) chunk = chunk.concat(happened(event));
    }
    ByteString view = event("event: view", snapshot.view().withGrantsOf(request.clearance()));
    return Pair.create(new StreamPosition(false, latest), chunk.concat(view));
  }

  private static ByteString happened(ClusterEvent event) {
    return event(
        "id: " + event.id() + "\nevent: happened",
        ByteString.fromArrayUnsafe(RecordJson.of(event)));
  }

  private static ByteString event(String head, ByteString data) {
    return ByteString.fromString(head + "\ndata: ").concat(data).concat(END);
  }
}
