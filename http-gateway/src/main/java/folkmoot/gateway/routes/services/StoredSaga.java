package folkmoot.gateway.routes.services;

import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Clearance;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.access.AccessRole;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Holds a saga as a strong read has found it.
 *
 * @param version of its record
 */
record StoredSaga(Saga saga, long version, List<SagaStep> steps) {

  /** Refuses a request that may not write to all keyspaces of the steps. */
  void requireWritable(Clearance clearance) throws BadRequest {
    for (SagaStep step : steps)
      if (step.action() instanceof SagaStep.Txn txn)
        clearance.require(AccessRole.WRITE, Keyspace.nameOf(txn.group()));
  }

  /**
   * Goes on with the saga, or answers that there is none. Its steps have all results that its
   * record implies.
   */
  static CompletionStage<HttpResponse> read(
      ServiceRequest request, String id, Continuation<StoredSaga> then) throws BadRequest {
    return readRecord(request, id, found -> readSteps(request, id, found, then));
  }

  /** Does the first half of {@link #read}. */
  static CompletionStage<HttpResponse> readRecord(
      ServiceRequest request, String id, Continuation<ClientReply.Found> then) throws BadRequest {
    return find(request, SagaStore.SAGAS + id, then);
  }

  /** Does the second half of {@link #read}. */
  static CompletionStage<HttpResponse> readSteps(
      ServiceRequest request, String id, ClientReply.Found record, Continuation<StoredSaga> then)
      throws BadRequest {
    return find(
        request,
        SagaStore.STEPS + id,
        steps ->
            then.apply(
                new StoredSaga(
                    SagaCodec.saga(record.value()),
                    record.version(),
                    SagaCodec.steps(steps.value()))));
  }

  private static CompletionStage<HttpResponse> find(
      ServiceRequest request, String key, Continuation<ClientReply.Found> then) throws BadRequest {
    return request.read(
        key,
        ReadLevel.STRONG,
        found ->
            found.isPresent()
                ? then.apply(found.get())
                : request.answer(
                    404,
                    Responses.error(
                        "Saga not found; a finished saga is kept for "
                            + SagaStore.KEPT.toDays()
                            + " days",
                        "saga_not_found")));
  }
}
