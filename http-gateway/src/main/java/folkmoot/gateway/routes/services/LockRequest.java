package folkmoot.gateway.routes.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Idempotency;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.gateway.services.LockWaiter;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.GrantRule;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves one request that takes a lock: at once if it is free, and else in its queue. */
final class LockRequest {
  /** Waits in the queue, whose waiters up to an index of the log are seen. */
  interface Waiting {
    CompletionStage<Optional<Answer>> queue(LockWaiter.Request waiter, long index);
  }

  private final ServiceRequest request;
  private final String name;
  private final LockHolder wanted;
  private final LockRoute.Lease lease;
  private final Duration wait;
  private final Optional<GrantRule.StampedCall> call;

  /** An earlier attempt of the call may still be on its way. */
  private final boolean isRetry;

  LockRequest(
      ServiceRequest request, String name, LockHolder wanted, LockRoute.Lease lease, Duration wait)
      throws BadRequest {
    this.request = request;
    this.name = name;
    this.wanted = wanted;
    this.lease = lease;
    this.wait = wait;
    this.call =
        Idempotency.stamp(request.info())
            .flatMap(
                stamp -> wanted.key().map(key -> new GrantRule.StampedCall(key.name(), stamp)));
    this.isRetry = call.isPresent() && Idempotency.attemptAge(request.info()).isPresent();
  }

  CompletionStage<HttpResponse> start(KeyPoller poller, Waiting waiting) throws BadRequest {
    return request.write(
        once(QueueRule.STANDARD.acquireAlone(name, wanted.encode(), lease.storedMillis())),
        Optional.empty(),
        ran -> {
          if (isFinal(ran)) return answer(ran);
          LockWaiter.Request waiter = waiter(() -> poller.isAbandoned(request));
          Supplier<CompletionStage<HttpResponse>> inTurn =
              () -> request.after(waiting.queue(waiter, ran.seen().index()), this::afterWait);
          return wait.isZero() ? inTurn.get() : poller.admit(request, inTurn);
        });
  }

  private Transaction once(Transaction acquire) {
    return call.map(stamped -> GrantRule.STANDARD.once(acquire, stamped)).orElse(acquire);
  }

  private boolean isFinal(ClientReply.Ran ran) {
    return ran.succeeded()
        || GrantRule.hasEnded(ran.results())
        || holder(ran).filter(holder -> wait.isZero() || wanted.sharesKeyWith(holder)).isPresent();
  }

  private LockWaiter.Request waiter(BooleanSupplier isAbandoned) throws BadRequest {
    return new LockWaiter.Request(
        name,
        wanted
            .key()
            .map(key -> new UUID(key.name().high(), key.name().low()))
            .orElseGet(UUID::randomUUID)
            .toString(),
        wanted.encode(),
        lease.storedMillis(),
        this::once,
        value -> wanted.sharesKeyWith(LockHolder.decode(value)),
        wait,
        wanted.key().isPresent(),
        isAbandoned,
        request.options());
  }

  private CompletionStage<HttpResponse> afterWait(Optional<Answer> last) throws BadRequest {
    if (last.isPresent())
      return request.replied(
          CompletableFuture.completedFuture(last.get()), reply -> answer((ClientReply.Ran) reply));
    if (isRetry) return endCall();
    return request.read(
        LockRule.key(name),
        ReadLevel.EVENTUAL,
        found -> held(found.map(lock -> LockHolder.decode(lock.value()))));
  }

  private CompletionStage<HttpResponse> answer(ClientReply.Ran ran) throws BadRequest {
    if (ran.succeeded()) return request.answer(200, granted(ran));
    if (!GrantRule.hasEnded(ran.results())) return isRetry ? endCall() : notTaken(ran);
    return holder(ran).isPresent()
        ? notTaken(ran)
        : request.answer(
            409,
            Responses.error(
                "Another attempt has ended this call, and does not hold the lock: send a new stamp",
                "lock_lost"));
  }

  private CompletionStage<HttpResponse> endCall() throws BadRequest {
    return request.write(
        GrantRule.STANDARD.end(name, call.orElseThrow()), Optional.empty(), this::notTaken);
  }

  /** Answers if this attempt has not taken the lock. An earlier one may have. */
  private CompletionStage<HttpResponse> notTaken(ClientReply.Ran ran) {
    Optional<LockHolder> holder = holder(ran);
    return holder.filter(wanted::sharesKeyWith).isPresent()
        ? request.replay(wanted.asksTheSameAs(holder.get()), 200, granted(ran))
        : held(holder);
  }

  private JsonWriter granted(ClientReply.Ran ran) {
    return lease.granted(LockRule.token(ran.results()));
  }

  private static Optional<LockHolder> holder(ClientReply.Ran refused) {
    return Optional.of(refused.results().get(0))
        .filter(StepResult::found)
        .map(lock -> LockHolder.decode(lock.value()));
  }

  private CompletionStage<HttpResponse> held(Optional<LockHolder> holder) {
    return request.answer(
        409,
        holder
            .map(known -> known.writeTo(Responses.error("The lock is held", "lock_held")))
            .orElseGet(() ->
                Responses.error("The lock is kept for a waiter that came earlier", "lock_held")
                    .field("owner", null)
                    .field("data", null)));
  }
}
