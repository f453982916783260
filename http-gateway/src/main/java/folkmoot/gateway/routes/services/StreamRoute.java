package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.once.LateCallRule;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.stream.StreamRule;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Appends, reads and trims the events of a stream. */
final class StreamRoute {
  private static final int MAX_EVENTS = Append.MAX_EVENTS;

  private final GatewaySettings.Limits limits;

  StreamRoute(GatewaySettings.Limits limits) {
    this.limits = limits;
  }

  CompletionStage<HttpResponse> serve(ServiceRequest request, String stream, Body body)
      throws BadRequest {
    return switch (request.info().method()) {
      case "POST" -> append(request, stream, body);
      case "DELETE" -> {
        request.query().allow("before");
        yield trim(
            request, stream, request.query().number("before", 1, ServiceQuery.MAX_NUMBER), 0, 0);
      }
      default -> read(request, stream);
    };
  }

  static JsonWriter written(StreamEvent event) {
    JsonWriter body =
        new JsonWriter(event.data().length + 160)
            .field("stream", StreamKeys.idOf(event.stream()))
            .field("version", event.version())
            .field("position", event.position())
            .field("type", event.type())
            .raw("data", event.data())
            .field("at", event.atMillis());
    if (!event.id().isEmpty()) body.field("id", event.id());
    return event.metadata().length == 0 ? body : body.raw("metadata", event.metadata());
  }

  private CompletionStage<HttpResponse> append(ServiceRequest request, String stream, Body body)
      throws BadRequest {
    request.query().allow();
    Append append = Append.of(body, limits);
    return request.write(
        // An expected version comes again only after an erasure.
        request.info().idempotencyKey().isEmpty()
            ? request.once(append.to(stream), ErasureRule.QUARANTINE)
            : append.to(stream),
        Idempotency.of(request.info(), "events", stream, append.text()),
        ran ->
            ran.succeeded()
                ? request.answer(200, append.success(ran))
                : request.answer(409, append.mismatch(ran)));
  }

  /**
   * Reads the version before the events, so that the last page never names a version whose event it
   * has missed.
   */
  private CompletionStage<HttpResponse> read(ServiceRequest request, String stream)
      throws BadRequest {
    ServiceQuery query = request.query();
    query.allow("from", "limit", "reverse", "consistency", "max_staleness", "max_lag");
    int limit = query.limit(limits.scans());
    if (!query.flag("reverse", false))
      return read(request, stream, range(stream, query.after(), limit));
    ScanRange newest =
        range(
                stream,
                query.number("from", 1, ServiceQuery.MAX_NUMBER, ServiceQuery.MAX_NUMBER) + 1,
                limit)
            .within(new ScanRange.Bounds("", Optional.empty(), true, ScanRange.Content.VALUES));
    return read(request, stream, newest);
  }

  private static CompletionStage<HttpResponse> read(
      ServiceRequest request, String stream, ScanRange range) throws BadRequest {
    ServiceQuery query = request.query();
    return request.read(
        new Operation.Read(StreamKeys.version(stream), query.level(), 0, query.bound()),
        ClientReply.Found.class,
        counter -> {
          if (counter.isEmpty()) return request.answer(200, page(0, List.of(), false, false));
          if (ErasureRule.isMark(counter.get().value()))
            return request.answer(200, page(0, List.of(), false, false).field("erased", true));
          long version = Counters.decode(counter.get().value());
          long index = Math.min(counter.get().version(), counter.get().seen().index());
          return request.read(
              new Operation.Scan(range, query.level(), index, query.bound()),
              ClientReply.Page.class,
              found ->
                  request.answer(
                      200,
                      page(version, events(found), found.orElseThrow().more(), range.reverse())));
        });
  }

  private static JsonWriter page(
      long version, List<StreamEvent> events, boolean hasMore, boolean reverse) {
    long last = events.isEmpty() ? 0 : events.getLast().version();
    JsonWriter body =
        new JsonWriter(1024)
            .field(
                "version",
                events.stream().mapToLong(StreamEvent::version).reduce(version, Math::max))
            .objects("events", events.stream().map(StreamRoute::written).toList());
    return hasMore ? body.field("next", reverse ? last - 1 : last + 1) : body.field("next", null);
  }

  /** Deletes one page after the other, until all are gone or the time is over. */
  private CompletionStage<HttpResponse> trim(
      ServiceRequest request, String stream, long before, long after, long deleted)
      throws BadRequest {
    return request.read(
        new Operation.Scan(range(stream, after, MAX_EVENTS), ReadLevel.STRONG),
        ClientReply.Page.class,
        found -> {
          List<StreamEvent> old =
              events(found).stream().filter(event -> event.version() < before).toList();
          Optional<IdempotencyKey> key =
              after == 0 && Idempotency.stamp(request.info()).isPresent()
                  ? Idempotency.of(request.info(), "trim", stream, Counters.encode(before))
                  : Optional.empty();
          if (old.isEmpty() && !LateCallRule.STANDARD.writesEmptyPage(key.isPresent()))
            return trimmed(request, deleted, false);
          long last = old.isEmpty() ? after : old.getLast().version();
          long sum = deleted + old.size();
          // The callback must not keep the page, which no share of the heap counts.
          boolean hasOld = !old.isEmpty();
          boolean hasMore = hasOld && found.orElseThrow().more() && last + 1 < before;
          return request.write(
              StreamRule.STANDARD.delete(old),
              key,
              ran -> {
                // A repetition has not deleted this page.
                if (ran.firstLeader().isPresent()) return trimmed(request, 0, hasOld);
                if (!hasMore || request.isOverdue()) return trimmed(request, sum, hasMore);
                // The error of a later page would say that nothing was applied.
                return trim(request, stream, before, last, sum)
                    .thenCompose(rest ->
                        rest.status().isSuccess()
                            ? CompletableFuture.completedFuture(rest)
                            : trimmed(request, sum, true));
              });
        });
  }

  private static CompletionStage<HttpResponse> trimmed(
      ServiceRequest request, long deleted, boolean hasMore) {
    return request.answer(200, new JsonWriter(40).field("deleted", deleted).field("more", hasMore));
  }

  private ScanRange range(String stream, long after, int limit) {
    return StreamKeys.after(StreamKeys.events(stream), after, limit, limits.scans().maxBytes());
  }

  private static List<StreamEvent> events(Optional<ClientReply.Page> page) {
    return page.map(ClientReply.Page::items).orElse(List.of()).stream()
        .map(StreamEvent::of)
        .toList();
  }
}
