package folkmoot.gateway.routes.data;

import folkmoot.gateway.Answer;
import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.DataAnswers;
import folkmoot.gateway.routes.common.FormatGate;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.gateway.routes.common.StoreCalls;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.ClientReply;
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
  private static final int SMALL_BYTES = 256;

  private final GatewaySettings settings;
  private final StoreCalls gateway;
  private final DataAnswers answers;
  private final FormatGate gate;
  private final HeapAccount unsentResponses;

  public TransactionRoute(
      GatewaySettings settings,
      StoreCalls gateway,
      DataAnswers answers,
      FormatGate gate,
      Heap heap) {
    this.unsentResponses = heap.account(Share.UNSENT_RESPONSES);
    this.gate = gate;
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
    Format format = gateway.formatForKeys(request, operation);
    if (format != Format.FOUNDING)
      return gate.require(
          format, request, asked.timeout(), passed -> run(request, operation, asked, key));
    return transaction.hasNewSteps()
        ? gate.requireSteps(
            request, false, asked.timeout(), catalog -> run(request, operation, asked, key))
        : run(request, operation, asked, key);
  }

  private CompletionStage<HttpResponse> run(
      RequestInfo request,
      Operation.Transact operation,
      Parameters asked,
      Optional<IdempotencyKey> key)
      throws BadRequest {
    return gateway
        .write(request, operation, asked, key)
        .thenApply(answer -> {
          if (key.isPresent()) gate.preferToSave(Format.BYTES_OF_STORED_ANSWERS, bytesRead(answer));
          return answers.transaction(request, operation.transaction(), answer);
        });
  }

  /** Small values do not count: the number of idempotency keys limits them well enough. */
  private static long bytesRead(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Ran ran
        ? ran.results().stream()
            .mapToLong(step -> step.value().length)
            .filter(bytes -> bytes > SMALL_BYTES)
            .sum()
        : 0;
  }
}
