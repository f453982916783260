package folkmoot.gateway.routes.common;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RangeDeletion;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.ScanQuorum;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Turns the headers of a request into options, and calls the {@link StoreClient}.
 *
 * @param responders turn the answers into responses
 */
public record StoreCalls(
    StoreClient store, SessionTokens tokens, Regions regions, Executor responders) {
  public CompletionStage<Answer> read(
      RequestInfo request, Operation.Query read, Optional<String> region, Duration timeout)
      throws BadRequest {
    return execute(request, read, options(request, timeout).withRegion(region));
  }

  public CompletionStage<Answer> write(
      RequestInfo request, Operation.Write write, Parameters asked, Optional<IdempotencyKey> key)
      throws BadRequest {
    return execute(
        request,
        write,
        options(request, asked.timeout())
            .withKey(Idempotency.withTimes(key, request, asked.timeout()))
            .withDefaultConcern(asked.concern().isEmpty()));
  }

  /** Gives half of the time to the scans, and half to the writes. */
  public CompletionStage<RangeDeletion.Result> deleteRange(
      RequestInfo request,
      String prefix,
      ScanRange.Bounds bounds,
      WriteConcern concern,
      Parameters asked,
      Optional<IdempotencyKey> key)
      throws BadRequest {
    CompletableFuture<RangeDeletion.Result> result = new CompletableFuture<>();
    RequestOptions options =
        options(request, asked.timeout())
            .withTimeout(left(request, asked.timeout()).dividedBy(2))
            .withKey(Idempotency.withTimes(key, request, asked.timeout()))
            .withDefaultConcern(asked.concern().isEmpty());
    new RangeDeletion(store, concern, options, result::complete)
        .start(request.keyspace().orElseThrow(), prefix, bounds);
    return result;
  }

  /** Scans a quorum keyspace. A success is always {@link Answer.Merged}. */
  public CompletionStage<Answer> scanReplicas(
      RequestInfo request, ScanQuery asked, ScanQuorum quorum) throws BadRequest {
    RequestOptions options = options(request, asked.timeout()).withRegion(asked.region());
    Keyspace keyspace = request.keyspace().orElseThrow();
    return ask(answer ->
        store.scanReplicas(
            keyspace, asked.operation(), quorum, new QuorumItems(), options, answer));
  }

  /** Does an operation of an engine without a log, such as a CRDT update. */
  public CompletionStage<Answer> toEngine(
      RequestInfo request, Operation operation, Duration timeout) throws BadRequest {
    return execute(request, operation, options(request, timeout));
  }

  public CompletionStage<Answer> readAt(
      String group, String nodeId, Operation read, Duration timeout) {
    return ask(answer -> store.submitAt(group, nodeId, read, timeout, answer));
  }

  /**
   * Asks a group for its status.
   *
   * @param keys how many of the first keys the status names
   */
  public CompletionStage<Answer> describe(
      RequestInfo request, String group, boolean mayForward, int keys, Duration timeout) {
    return submit(
        group,
        new Operation.Describe(keys),
        RequestOptions.of(timeout, mayForward, request.requestId()));
  }

  /** Asks the engine of a group for the report that the verb names. */
  public CompletionStage<Answer> report(
      RequestInfo request, String group, String verb, Duration timeout) {
    Operation call = new Operation.EngineCall(verb, "", new TreeMap<>(), new byte[0], false);
    return submit(group, call, RequestOptions.of(timeout, true, request.requestId()));
  }

  public CompletionStage<Answer> submit(String group, Operation operation, RequestOptions options) {
    return ask(answer -> store.submit(group, operation, options, answer));
  }

  public RequestOptions options(RequestInfo request, Duration timeout) throws BadRequest {
    return RequestOptions.of(timeout, request.mayForward(), request.requestId())
        .withToken(tokens.of(request))
        .withDeadline(request.deadline());
  }

  /** Returns the time for a step that begins now: at most {@code timeout}, and zero if too late. */
  public Duration left(RequestInfo request, Duration timeout) {
    return request.deadline().left(timeout, store.coordinator().nanos());
  }

  /** Before the catalog is known, the node itself tells why it cannot serve. */
  public CompletionStage<Answer> execute(
      RequestInfo request, Operation operation, RequestOptions options) {
    return request.keyspace().isEmpty()
        ? submit(Keyspace.DEFAULT, operation, options)
        : ask(answer -> store.execute(request.keyspace().get(), operation, options, answer));
  }

  private CompletionStage<Answer> ask(Consumer<Consumer<Answer>> call) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    call.accept(told -> responders.execute(() -> answer.complete(told)));
    return answer;
  }
}
