package folkmoot.client;

import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.RetryRule;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Takes a lock. It waits in short rounds with one idempotency key, which keeps its place in the
 * queue.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or completes the result.
final class LockAttempt {
  private static final long MAX_ROUND_MILLIS = 20_000;

  private final Calls calls;
  private final String name;
  private final String owner;
  private final Duration ttl;
  private final Duration wait;
  private final String key;
  private volatile boolean mayBeGranted;
  private final long beganNanos = System.nanoTime();
  private final CompletableFuture<Optional<HeldLock>> result = new CompletableFuture<>();

  private LockAttempt(Calls calls, String name, String owner, Duration ttl, Duration wait) {
    this.calls = calls;
    this.name = name;
    this.owner = owner;
    this.ttl = ttl;
    this.wait = wait;
    this.key = calls.cluster().newKey();
  }

  static CompletableFuture<Optional<HeldLock>> start(
      Calls calls, String name, String owner, Duration ttl, Duration wait) {
    // A renewal must not wait behind the calls of a session.
    LockAttempt attempt =
        new LockAttempt(
            new Calls(calls.cluster(), calls.cluster()::run, calls.values(), false, calls.begun()),
            name,
            owner,
            ttl,
            wait);
    attempt.round();
    CompletableFuture<Optional<HeldLock>> told = calls.toUser(attempt.result, lock -> lock);
    // A caller that has cancelled its future, or let it time out, would never release the lock.
    told.whenComplete((lock, failure) -> {
      if (failure == null) return;
      attempt.result.cancel(false);
      attempt.result.thenAccept(late -> late.ifPresent(HeldLock::release));
    });
    return told;
  }

  private Duration left() {
    return wait.minusNanos(System.nanoTime() - beganNanos);
  }

  private String path() {
    return "/v1/locks/" + Text.escaped(name);
  }

  private CompletableFuture<HeldLock> acquire(long waitMillis, BooleanSupplier isCancelled) {
    long sentNanos = calls.cluster().threads().nanoTime();
    String body =
        Values.plain(Map.of("owner", owner, "ttlMs", ttl.toMillis(), "waitMs", waitMillis));
    // An attempt that has left may get the lock, so its answer is awaited after a cancellation.
    Calls untilCancelled =
        new Calls(
            calls.cluster(),
            call -> calls.cluster().run(call, response -> {}, isCancelled),
            calls.values(),
            false,
            calls.begun());
    // The lock remembers the key while it is held. Afterwards the stamp keeps attempts out.
    return untilCancelled
        .run(() ->
            Call.of("PUT", path(), body, Call.SERVICES)
                .withHeader(RetryRule.KEY_HEADER, key)
                .repeated(Repeat.FREELY))
        .thenApply(grant -> {
          // An earlier attempt has got the lock, and its time has run since.
          long sinceNanos =
              grant.header("Idempotent-Replay").isEmpty() ? sentNanos : sentNanos - ttl.toNanos();
          return new HeldLock(
              calls,
              path(),
              Fields.of(grant.body()).requiredNumber("fencingToken"),
              ttl,
              sinceNanos);
        });
  }

  private void round() {
    Duration longest = calls.cluster().attemptTimeout().dividedBy(2);
    long waitMillis =
        left().isNegative()
            ? 0
            : Math.min(
                MAX_ROUND_MILLIS, (left().compareTo(longest) < 0 ? left() : longest).toMillis());
    acquire(waitMillis, result::isCancelled)
        .thenCompose(lock ->
            lock.begin().whenComplete((renewed, failure) -> mayBeGranted |= failure != null))
        .whenComplete((lock, failure) -> {
          if (failure != null) onFailure(Calls.cause(failure));
          else if (!result.complete(Optional.of(lock))) lock.release();
        });
  }

  private void onFailure(Throwable failure) {
    FolkmootException refusal = failure instanceof FolkmootException known ? known : null;
    boolean isHeld =
        refusal != null
            && (refusal.code().equals("lock_held") || refusal.code().equals("lock_lost"));
    mayBeGranted |= refusal != null && refusal.outcome() == FolkmootException.Outcome.UNKNOWN;
    if (isHeld && !result.isDone() && left().compareTo(Duration.ofMillis(1)) >= 0) {
      round();
      return;
    }
    // A grant whose answer is lost would keep all others out for its TTL.
    if (mayBeGranted) acquire(0, () -> false).thenAccept(HeldLock::release);
    if (isHeld) result.complete(Optional.empty());
    else
      result.completeExceptionally(
          mayBeGranted && refusal != null ? refusal.withUnknownOutcome() : failure);
  }
}
