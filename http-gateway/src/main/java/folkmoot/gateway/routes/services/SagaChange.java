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
 * @param stepName the only step at which it is allowed, if the request names one
 */
record SagaChange(
    ServiceRequest request,
    String id,
    Optional<IdempotencyKey> key,
    Saga.State required,
    Optional<String> stepName,
    Change change) {
  interface Change {
    Saga apply(StoredSaga stored) throws BadRequest;
  }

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
                    request,
                    id,
                    key,
                    Saga.State.RUNNING,
                    Optional.empty(),
                    stored -> cancelled(stored, recovery))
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
    JsonFields fields = request.fields(text, SagaBody.INVALID, "as", "note", "step");
    String how = fields.choice("as", "retry", "done", "completed");
    String note = fields.line("note", MAX_NOTE_BYTES);
    Optional<String> step =
        fields.has("step") ? Optional.of(fields.line("step", MAX_NOTE_BYTES)) : Optional.empty();
    if (how.equals("done") && step.isEmpty())
      throw fields.wrong(
          "step", "must name the step that is done, so that a repetition skips no other one");
    return new SagaChange(
            request,
            id,
            Idempotency.of(request.info(), "resolve", id, text),
            Saga.State.STUCK,
            step,
            stored -> resolved(stored, how, note, request.wallMillis()))
        .run();
  }

  private static Saga resolved(StoredSaga stored, String how, String note, long nowMillis)
      throws BadRequest {
    Saga saga = stored.saga();
    if (!how.equals("completed"))
      return SagaRule.STANDARD.resolve(saga, how.equals("done"), note, nowMillis);
    if (SagaRule.STANDARD.isDecisive(saga, stored.steps().get(saga.step())))
      return SagaRule.STANDARD.complete(saga, note, nowMillis);
    throw new BadRequest(
        409,
        "Only a saga that is stuck at a last step without a compensation can be completed: use retry or done",
        "saga_state");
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
        saga.state() == required
            && (required != Saga.State.STUCK || saga.step() == step)
            && stepName.map(nameOfStep(stored)::equals).orElse(true);
    if (!isAllowed && key.isEmpty()) return refuse(stored);
    Saga next = isAllowed ? change.apply(stored) : saga;
    return request.write(
        isAllowed ? SagaStore.STANDARD.update(next, stored.version()) : PROBE,
        key.map(sent -> numbered(sent, number)),
        ran -> {
          boolean isReplay = ran.firstLeader().isPresent();
          if (ran.succeeded())
            return request.answer(200, SagaAnswers.whole(isReplay ? saga : next, stored.steps()));
          if (!isAllowed && !isReplay) return refuse(stored);
          if (request.isOverdue())
            throw new BadRequest(503, "The saga has kept changing: try again", "unavailable");
          return StoredSaga.read(request, id, latest -> attempt(number + 1, latest, step));
        });
  }

  private static IdempotencyKey numbered(IdempotencyKey key, int number) {
    return new IdempotencyKey(
        new Digest(key.name().high(), key.name().low() + number), key.request());
  }

  /** A name that several steps have gets the number of the step, as in {@code pay#2}. */
  private static String nameOfStep(StoredSaga stored) {
    String name = stored.steps().get(stored.saga().step()).name();
    boolean isShared = stored.steps().stream().filter(step -> step.name().equals(name)).count() > 1;
    return isShared ? name + "#" + stored.saga().step() : name;
  }

  private CompletionStage<HttpResponse> refuse(StoredSaga stored) {
    Saga saga = stored.saga();
    String error =
        saga.state() == required
            ? "The saga is stuck at another step, "
                + nameOfStep(stored)
                + stepName
                    .map(name -> ", and not at " + name)
                    .orElse(": somebody else has resolved the first")
            : "The saga is "
                + saga.state().label()
                + ", and this is only for one that is "
                + required.label();
    return request.answer(
        409, Responses.error(error, "saga_state").field("state", saga.state().label()));
  }
}
