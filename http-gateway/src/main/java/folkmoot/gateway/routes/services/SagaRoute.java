package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Creates, shows and lists sagas. */
final class SagaRoute {
  private static final List<String> STATES =
      Arrays.stream(Saga.State.values()).map(Saga.State::label).toList();

  private final GatewaySettings.Scans scans;
  private final GatewaySettings settings;
  private final KeyspaceCache keyspaces;
  private final KeyPoller poller;

  SagaRoute(GatewaySettings settings, KeyspaceCache keyspaces, KeyPoller poller) {
    this.scans = settings.limits().scans();
    this.settings = settings;
    this.keyspaces = keyspaces;
    this.poller = poller;
  }

  CompletionStage<HttpResponse> create(ServiceRequest request, Body body) throws BadRequest {
    request.query().allow();
    byte[] text = body.bytes(SagaBody.MAX_BYTES, "Saga");
    try {
      return store(request, text);
    } catch (BadRequest refusal) {
      if (!refusal.code().equals(SagaBody.UNKNOWN_KEYSPACE)) throw refusal;
      return request.withLatestKeyspaces(latest -> store(request, text));
    }
  }

  /**
   * The id follows from the {@code Idempotency-Key}, so that key is remembered for as long as the
   * saga.
   */
  private CompletionStage<HttpResponse> store(ServiceRequest request, byte[] text)
      throws BadRequest {
    SagaBody.Definition asked =
        new SagaBody(settings, keyspaces, request.info().clearance()).parse(text);
    String id =
        Idempotency.ofBytes(request.info(), "sagas", "", text)
            .map(key -> new UUID(key.name().high(), key.name().low()))
            .orElseGet(UUID::randomUUID)
            .toString()
            .replace("-", "");
    long now = request.wallMillis();
    Saga.Header header =
        new Saga.Header(
            id,
            asked.name(),
            Idempotency.orAlike(request.info(), Digest.of(text), text, Digest::of),
            asked.steps().size(),
            now,
            now + request.doubtMillis() + asked.deadlineMillis(),
            request.info().traceContext());
    JsonWriter created = new JsonWriter(50).field("id", id);
    return request.write(
        request.once(SagaStore.STANDARD.create(Saga.begin(header), asked.steps()), SagaStore.KEPT),
        Optional.empty(),
        ran ->
            ran.succeeded()
                ? request.answer(202, created)
                : request.read(
                    SagaStore.SAGAS + id,
                    ReadLevel.STRONG,
                    earlier ->
                        earlier.isEmpty()
                            ? refuseAsTooMany(request)
                            : request.replay(isSame(earlier.get(), header), 202, created)));
  }

  private static boolean isSame(ClientReply.Found earlier, Saga.Header header) {
    return SagaCodec.saga(earlier.value()).header().request().isAlike(header.request());
  }

  private static CompletionStage<HttpResponse> refuseAsTooMany(ServiceRequest request) {
    return request.answer(
        429,
        Responses.error(
            "At most "
                + SagaStore.MAX_UNFINISHED
                + " sagas may be unfinished: wait, or resolve those that are stuck",
            "too_many_sagas"),
        Responses.header("Retry-After", "1"));
  }

  CompletionStage<HttpResponse> show(ServiceRequest request, String id) throws BadRequest {
    request.query().allow("waitMs");
    Duration wait =
        Duration.ofMillis(request.query().number("waitMs", 0, KeyPoller.MAX_WAIT_MILLIS, 0));
    request.allowWait(wait);
    Predicate<byte[]> hasEnded = value -> !SagaCodec.saga(value).state().isActive();
    Continuation<StoredSaga> answer =
        stored -> request.answer(200, SagaAnswers.whole(stored.saga(), stored.steps()));
    return StoredSaga.readRecord(
        request,
        id,
        found ->
            hasEnded.test(found.value()) || poller.isOver(request, wait)
                ? StoredSaga.readSteps(request, id, found, answer)
                : poller.await(
                    request, SagaStore.SAGAS + id, hasEnded, wait, woken -> show(woken, id)));
  }

  /** Scans once, so a page may have few sagas or none, and still a cursor. */
  CompletionStage<HttpResponse> list(ServiceRequest request) throws BadRequest {
    ServiceQuery query = request.query();
    query.allow("state", "name", "limit", "cursor");
    Optional<Saga.State> state = state(query);
    Optional<String> name = query.text("name");
    Optional<String> cursor = query.text("cursor");
    if (cursor.isPresent() && !cursor.get().matches("[0-9a-f]{32}")) throw Cursors.refused();
    int limit = query.limit(scans);
    String prefix =
        state.map(Saga.State::isFinished).orElse(true) ? SagaStore.SAGAS : SagaStore.UNFINISHED;
    ScanRange range =
        new ScanRange(
            prefix,
            cursor.map(prefix::concat),
            state.isEmpty() && name.isEmpty() ? limit : scans.maxKeys(),
            scans.maxBytes());
    Predicate<Saga> isWanted =
        saga ->
            state.map(saga.state()::equals).orElse(true)
                && name.map(saga.header().name()::equals).orElse(true);
    return request.read(
        new Operation.Scan(range, ReadLevel.STRONG),
        ClientReply.Page.class,
        found -> request.answer(200, page(found, isWanted, limit)));
  }

  private static Optional<Saga.State> state(ServiceQuery query) throws BadRequest {
    Optional<String> label = query.text("state");
    if (label.isPresent() && !STATES.contains(label.get()))
      throw BadRequest.unknown("state", "invalid_parameter", STATES);
    return label.map(known -> Saga.State.values()[STATES.indexOf(known)]);
  }

  private static JsonWriter page(
      Optional<ClientReply.Page> found, Predicate<Saga> isWanted, int limit) {
    Iterator<ScanRange.Item> items =
        found.map(ClientReply.Page::items).orElse(List.of()).iterator();
    List<JsonWriter> sagas = new ArrayList<>();
    String lastId = null;
    while (items.hasNext() && sagas.size() < limit) {
      Saga saga = SagaCodec.saga(items.next().value());
      if (isWanted.test(saga)) sagas.add(SagaAnswers.summary(saga));
      lastId = saga.id();
    }
    boolean hasMore = items.hasNext() || found.filter(ClientReply.Page::more).isPresent();
    return new JsonWriter(1024).objects("sagas", sagas).field("cursor", hasMore ? lastId : null);
  }
}
