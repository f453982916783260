package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.EntityFeed;
import folkmoot.gateway.client.FeedRule;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.entity.StoredEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves the events of the entities of a type, and their consumers. */
record FeedRoute(ControlRequest request, EntityFeed feed) {
  static FeedRoute of(ControlRequest request, String type) {
    StoreClient store = request.shared().behind().store();
    return new FeedRoute(
        request,
        new EntityFeed(
            FeedRule.STANDARD, store, request.keyspace, type, request.options(), request::fail));
  }

  CompletionStage<HttpResponse> events(String id) throws BadRequest {
    request.query().allow("after", "limit");
    long after = request.query().number("after", 0, ServiceQuery.MAX_NUMBER, 0);
    int limit = limit();
    // The number is read first, so that an event which comes in between is not taken for a gap.
    return request.run(() ->
        feed.lastNumber(
            id,
            last ->
                feed.events(
                    id, after, limit, page -> request.endWith(() -> checked(page, after, last)))));
  }

  /** Refuses a page before which events have expired. Those before an erasure are no gap. */
  private CompletionStage<HttpResponse> checked(EntityFeed.Page page, long after, long last) {
    Optional<EntityFeed.Event> first = page.events().stream().findFirst();
    long oldest = first.map(event -> event.entry().version()).orElse(last + 1);
    boolean isErased =
        first.filter(event -> event.content().kind() == StoredEvent.Kind.ERASED).isPresent();
    if (after > 0 && oldest > after + 1 && !isErased) {
      String error =
          "The events before "
              + oldest
              + " have expired: go on after "
              + (oldest - 1)
              + ", or after 0";
      return request.answer(410, Responses.error(error, "compacted").field("oldest", oldest));
    }
    CompletionStage<HttpResponse> response = request.answer(200, written(page));
    if (last > 0 || first.isPresent()) return response;
    UnknownType type = new UnknownType(request.shared(), request.info(), request.options());
    return response.thenCompose(empty -> type.refuseOr(feed.type(), empty));
  }

  CompletionStage<HttpResponse> consumers() throws BadRequest {
    request.query().allow();
    long now = request.shared().wallMillis();
    return request.run(() -> feed.lags(now, lags -> request.succeedWith(() -> written(lags))));
  }

  CompletionStage<HttpResponse> consumer(String name, Body body) throws BadRequest {
    if (!request.info().writes()) return read(name);
    if (request.info().method().equals("PUT")) return put(name, body);
    request.query().allow();
    BadRequest absent = new BadRequest(404, "No consumer has this name", EntityFeed.NO_CONSUMER);
    return request.run(() -> feed.delete(name, request.succeedOr(absent)));
  }

  private CompletionStage<HttpResponse> read(String name) throws BadRequest {
    request.query().allow("partition", "limit");
    int partitions = request.keyspace.groups().size();
    int partition = (int) request.query().number("partition", 0, partitions - 1, 0);
    int limit = limit();
    return request.run(() -> feed.read(name, partition, limit, this::answer));
  }

  private void answer(EntityFeed.Page page, EntityFeed.Token token) {
    request.succeedWith(() ->
        written(page)
            .field("token", token.text())
            .field("advances", token.advances())
            .field("partitions", request.keyspace.groups().size()));
  }

  private CompletionStage<HttpResponse> reset(String name, Body body) throws BadRequest {
    request.query().allow("reset");
    request.fields(body, "invalid_parameter");
    String to = request.query().text("reset").orElseThrow();
    if (!to.equals("oldest") && !to.equals("now"))
      throw BadRequest.bad("The parameter reset must be oldest or now", "invalid_parameter");
    return request.run(() -> feed.reset(name, to.equals("now"), request::succeed));
  }

  private CompletionStage<HttpResponse> put(String name, Body body) throws BadRequest {
    request.query().allow("token", "reset");
    if (request.query().text("reset").isPresent()) return reset(name, body);
    JsonFields fields = request.fields(body, "invalid_token", "token");
    Optional<String> inQuery = request.query().text("token");
    if (!fields.has("token") && inQuery.isEmpty())
      return request.run(() -> feed.create(name, request::succeed));
    if (fields.has("token") && inQuery.isPresent())
      throw fields.wrong("token", "must be in the body or in the query, not in both");
    EntityFeed.Token token =
        EntityFeed.Token.parse(inQuery.isPresent() ? inQuery.get() : fields.string("token"))
            .filter(given -> given.key().equals(feed.keyOf(name)))
            .filter(given -> Keyspace.nameOf(given.group()).equals(request.keyspace.name()))
            .orElseThrow(() -> fields.wrong("token", "must come from a read of this consumer"));
    BadRequest stale =
        new BadRequest(
            412, "The feed or the consumer has changed: read again", "precondition_failed");
    return request.run(() -> feed.advance(token, request.succeedOr(stale)));
  }

  private JsonWriter written(EntityFeed.Page page) {
    return StateAnswer.of(
        page,
        request
            .shared()
            .behind()
            .entityTypes()
            .get()
            .getOrDefault(feed.type(), new TreeMap<>())
            .values());
  }

  private int limit() throws BadRequest {
    int usual = request.shared().settings().limits().scans().defaultKeys();
    return (int) request.query().number("limit", 1, EntityFeed.MAX_LIMIT, usual);
  }

  private static JsonWriter written(SortedMap<String, Long> lags) {
    List<JsonWriter> all = new ArrayList<>();
    lags.forEach(
        (name, lag) -> all.add(new JsonWriter(64).field("name", name).field("lagMillis", lag)));
    return new JsonWriter(256).objects("consumers", all);
  }
}
