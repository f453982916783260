package folkmoot.gateway.routes.data;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Several keys at once, all or none: POST. */
public final class BatchRoute {
  /** A key takes several hundred bytes on its way to the disk, however short it is in the body. */
  private static final long BYTES_PER_KEY = 500;

  /** A batch of up to so many keys is not counted. */
  private static final int FEW_KEYS = 100;

  private final HeapAccount heldKeys;
  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;

  public BatchRoute(GatewaySettings settings, StoreCalls gateway, DataAnswers answers, Heap heap) {
    this.heldKeys = heap.account(Share.BATCH_KEYS);
    this.settings = settings;
    this.gateway = gateway;
    this.answers = answers;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.BATCH.methods());
    Parameters asked = Parameters.of(request.target(), Parameters.BATCH, settings.waits());
    request.conditions().requireNone();
    WriteConcern concern = asked.concern(request.keyspace(), settings.quorums());
    GatewaySettings.Limits limits = settings.limits();
    byte[] text = body.bytes(limits.maxBatchBytes(), "Batch");
    Operation.PutAll batch = new Operation.PutAll(BatchBody.parse(text, limits), concern);
    Optional<IdempotencyKey> key = Idempotency.of(request, "batch", "", text);
    int keys = batch.updates().size() > FEW_KEYS ? batch.updates().size() : 0;
    if (keys > 0 && !heldKeys.hasRoom())
      return CompletableFuture.completedFuture(answers.busy(request, Share.BATCH_KEYS));
    CompletionStage<Answer> written = gateway.write(request, batch, asked, key);
    heldKeys.add(keys * BYTES_PER_KEY);
    return written
        .whenComplete((answer, failure) -> heldKeys.add(-keys * BYTES_PER_KEY))
        .thenApply(answer -> answers.batch(request, batch.updates().keySet(), answer));
  }
}
