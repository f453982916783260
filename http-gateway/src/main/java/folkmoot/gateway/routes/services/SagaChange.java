package folkmoot.gateway.routes.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Cancels or resolves a saga: reads its record, replaces it if nobody else was faster, and else
 * tries again.
 *
 * <p>Each attempt has an idempotency key of its own, made of the request's key and its number. A
 * repeated request goes through the same keys, and so meets the attempt that has succeeded.
 * Otherwise a repeated "done" could skip the compensation of the next stuck step.
 *
 * @param required the only state in which the change is allowed
 */
record SagaChange(
    ServiceRequest request,
    String id,
    Optional<IdempotencyKey> key,
    Saga.State required,
    Function<StoredSaga, Saga> change) {
  private static final int MAX_BODY_BYTES = 4 << 10;
  private static final int MAX_NOTE_BYTES = 500;

  /** Always fails, unless the keyspace remembers another outcome for its idempotency key. */
  private static final Transaction PROBE =
      new Transaction(
          List.of(Comparison.of(SagaStore.SAGAS, Comparison.Relation.EXISTS)),
          List.of(),
          List.of(),
          0);

  static CompletionStage<HttpResponse> cancel(ServiceRequest request, String id, Body body)
      throws BadRequest {
    request.query().allow();
    byte[] text = body.bytes(MAX_BODY_BYTES, "Body");
    if (!new String(text, UTF_8).matches("\\s*+(\\{\\s*})?\\s*"))
      throw BadRequest.bad("The body must be empty or {}", SagaBody.INVALID);
    Optional<IdempotencyKey> key = Idempotency.of(request.info(), "cancel", id, text);
    return request.read(
        LockRule.GENERATION,
        ReadLevel.STRONG,
        recovery ->
            new SagaChange(
                    request, id, key, Saga.State.RUNNING, stored -> cancelled(stored, recovery))
                .run());
  }

  /** A record from before a recovery may name an earlier step than the saga had reached. */
  private static Saga cancelled(StoredSaga stored, Optional<ClientReply.Found> recovery) {
    return recovery.isPresent() && stored.version() < recovery.get().version()
        ? SagaRule.STANDARD.afterRecovery(stored.saga())
        : SagaRule.STANDARD.abort(stored.saga(), "cancelled");
  }

  static CompletionStage<HttpResponse> resolve(ServiceRequest request, String id, Body body)
      throws BadRequest {
    request.query().allow();
    byte[] text = body.bytes(MAX_BODY_BYTES, "Body");
    JsonFields fields = request.fields(text, SagaBody.INVALID, "as", "note");
    boolean isDone = fields.choice("as", "retry", "done").equals("done");
    String note = fields.line("note", MAX_NOTE_BYTES);
    return new SagaChange(
            request,
            id,
            Idempotency.of(request.info(), "resolve", id, text),
            Saga.State.STUCK,
            stored -> SagaRule.STANDARD.resolve(stored.saga(), isDone, note, request.wallMillis()))
        .run();
  }

  private CompletionStage<HttpResponse> run() throws BadRequest {
    return StoredSaga.read(request, id, stored -> attempt(0, stored, stored.saga().step()));
  }

  /**
   * @param step at which this request has first seen the saga; it resolves no other
   */
  private CompletionStage<HttpResponse> attempt(int number, StoredSaga stored, int step)
      throws BadRequest {
    stored.requireWritable(request.info().clearance());
    Saga saga = stored.saga();
    boolean isAllowed =
        saga.state() == required && (required != Saga.State.STUCK || saga.step() == step);
    if (!isAllowed && key.isEmpty()) return refuse(saga);
    Saga next = isAllowed ? change.apply(stored) : saga;
    return request.write(
        isAllowed ? SagaStore.STANDARD.update(next, stored.version()) : PROBE,
        key.map(sent -> numbered(sent, number)),
        ran -> {
          boolean isReplay = ran.firstLeader().isPresent();
          if (ran.succeeded())
            return request.answer(200, SagaAnswers.whole(isReplay ? saga : next, stored.steps()));
          if (!isAllowed && !isReplay) return refuse(saga);
          if (request.isOverdue())
            throw new BadRequest(503, "The saga has kept changing: try again", "unavailable");
          return StoredSaga.read(request, id, latest -> attempt(number + 1, latest, step));
        });
  }

  private static IdempotencyKey numbered(IdempotencyKey key, int number) {
    return new IdempotencyKey(
        new Digest(key.name().high(), key.name().low() + number), key.request());
  }

  private CompletionStage<HttpResponse> refuse(Saga saga) {
    String error =
        saga.state() == required
            ? "Somebody else has resolved the step, and the saga is stuck at another one"
            : "The saga is "
                + saga.state().label()
                + ", and this is only for one that is "
                + required.label();
    return request.answer(
        409, Responses.error(error, "saga_state").field("state", saga.state().label()));
  }
}
