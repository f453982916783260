package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Appends, reads and trims the events of a stream. */
final class StreamRoute {
  private final GatewaySettings.Limits limits;

  StreamRoute(GatewaySettings.Limits limits) {
    this.limits = limits;
  }

  CompletionStage<HttpResponse> serve(ServiceRequest request, String stream, Body body)
      throws BadRequest {
    return switch (request.info().method()) {
      case "POST" -> append(request, stream, body);
      case "DELETE" -> new StreamTrim(request, stream).serve();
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
    query.allow("from", "limit", "reverse", "gaps", "consistency", "max_staleness", "max_lag");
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
    boolean refusesGap =
        RefusedGaps.of(query, RefusedGaps.ANY) == RefusedGaps.ANY
            && !range.reverse()
            && query.after() > 0;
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
              found -> {
                List<StreamEvent> events = events(found);
                long oldest = events.isEmpty() ? version + 1 : events.getFirst().version();
                return refusesGap && oldest > query.after() + 1
                    ? request.answer(410, RefusedGaps.refusal(oldest))
                    : request.answer(
                        200, page(version, events, found.orElseThrow().more(), range.reverse()));
              });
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

  private ScanRange range(String stream, long after, int limit) {
    return StreamKeys.after(StreamKeys.events(stream), after, limit, limits.scans().maxBytes());
  }

  private static List<StreamEvent> events(Optional<ClientReply.Page> page) {
    return page.map(ClientReply.Page::items).orElse(List.of()).stream()
        .map(StreamEvent::of)
        .toList();
  }
}
