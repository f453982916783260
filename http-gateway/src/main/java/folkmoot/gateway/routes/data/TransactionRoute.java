package folkmoot.gateway.routes.data;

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
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Compare, then or else, all or none: POST. */
public final class TransactionRoute {
  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;
  private final HeapAccount unsentResponses;

  public TransactionRoute(
      GatewaySettings settings, StoreCalls gateway, DataAnswers answers, Heap heap) {
    this.unsentResponses = heap.account(Share.UNSENT_RESPONSES);
    this.settings = settings;
    this.gateway = gateway;
    this.answers = answers;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    if (!request.method().equals("POST")) throw BadRequest.method(Route.TRANSACTION.methods());
    Parameters asked = Parameters.of(request.target(), Parameters.BATCH, settings.waits());
    request.conditions().requireNone();
    byte[] text = body.bytes(settings.limits().maxBatchBytes(), "Transaction");
    Transaction transaction = TransactionBody.parse(text, settings.limits());
    Operation.Transact operation =
        new Operation.Transact(transaction, asked.concern(request.keyspace(), settings.quorums()));
    Optional<IdempotencyKey> key = Idempotency.of(request, "txn", "", text);
    // An answer cannot be refused once the transaction has run.
    if (transaction.readsValues() && !unsentResponses.hasRoom())
      return CompletableFuture.completedFuture(answers.busy(request, Share.UNSENT_RESPONSES));
    return gateway
        .write(request, operation, asked, key)
        .thenApply(answer -> answers.transaction(request, transaction, answer));
  }
}
