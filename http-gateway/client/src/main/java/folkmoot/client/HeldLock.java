package folkmoot.client;

import folkmoot.client.transport.Repeat;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Holds a lock, and renews it every third of its TTL until it is released or lost.
 *
 * <p>A holder may be paused at any time, so a lock alone excludes nobody. Let the resource refuse a
 * {@link #fencingToken} that is below the highest that it has seen.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or ends the lock.
public final class HeldLock {
  private final Calls calls;
  private final String path;
  private final long token;
  private final Duration ttl;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private final Cluster.Open open = this::lose;

  /** When the last request was sent that the cluster has granted. */
  private volatile long sentNanos;

  private boolean hasEnded;

  HeldLock(Calls calls, String path, long token, Duration ttl, long sentNanos) {
    this.calls = calls;
    this.path = path;
    this.token = token;
    this.ttl = ttl;
    this.sentNanos = sentNanos;
  }

  /** Returns a number that is higher than that of all earlier holders. */
  public long fencingToken() {
    return token;
  }

  /** Tells whether the lock still holds. It asks no node, only a monotonic clock. */
  public synchronized boolean isHeld() {
    if (!hasEnded && left().isNegative()) lose();
    return !hasEnded;
  }

  /**
   * Completes when the work must stop: the cluster has refused a renewal, the client is closed, or
   * only a sixth of the TTL is left. It never completes after {@link #release}.
   */
  public CompletableFuture<Void> lost() {
    return lost.copy();
  }

  /** Frees the lock. It also succeeds if the lock is lost already. */
  public CompletableFuture<Void> release() {
    end();
    CompletableFuture<?> freeing = free();
    CompletableFuture<Object> released =
        freeing.handle((response, failure) -> failure == null ? response : Calls.cause(failure));
    return calls.toUser(
        Calls.cancelling(freeing, released),
        answer -> {
          if (answer instanceof FolkmootException refusal && !refusal.code().equals("lock_lost"))
            throw refusal;
          return null;
        });
  }

  /** Stops renewing the lock, which then runs out. {@link #lost} does not complete. */
  public void abandon() {
    end();
  }

  private CompletableFuture<?> free() {
    Cluster cluster = calls.cluster();
    return new Calls(
            cluster, call -> cluster.run(call, cluster.timeout(), response -> {}), calls.values())
        .run(() ->
            Call.of("DELETE", path + "?fencingToken=" + token, "", Call.SERVICES)
                .repeated(Repeat.FREELY));
  }

  /** Begins to renew. A grant that has taken long is renewed first. */
  CompletableFuture<HeldLock> begin() {
    CompletableFuture<?> fresh =
        untilRenewal().isNegative()
            ? renew(calls.cluster().timeout())
            : CompletableFuture.completedFuture(null);
    return fresh.thenApply(renewed -> {
      if (calls.cluster().begin(open)) renewLater();
      return this;
    });
  }

  private long nanoTime() {
    return calls.cluster().threads().nanoTime();
  }

  private Duration untilRenewal() {
    return ttl.dividedBy(3).minusNanos(nanoTime() - sentNanos);
  }

  private Duration left() {
    return ttl.minus(ttl.dividedBy(6)).minusNanos(nanoTime() - sentNanos);
  }

  private void renewLater() {
    calls.cluster().threads().after(untilRenewal(), this::keep);
  }

  /** No call outlasts the time that is left, so the loss is told in time. */
  private void keep() {
    if (!isHeld()) return;
    Duration left = left();
    renew(left.compareTo(calls.cluster().timeout()) < 0 ? left : calls.cluster().timeout())
        .whenComplete((renewed, failure) -> {
          if (failure == null) renewLater();
          else if (Calls.cause(failure) instanceof FolkmootException refusal
              && refusal.code().equals("lock_lost")) lose();
          else
            calls
                .cluster()
                .threads()
                .after(Duration.ofMillis(Math.min(100, left().toMillis() + 1)), this::keep);
        });
  }

  private CompletableFuture<Void> renew(Duration limit) {
    long now = nanoTime();
    String body = "{\"fencingToken\":" + token + ",\"ttlMs\":" + ttl.toMillis() + "}";
    return calls
        .cluster()
        .run(
            Call.of("POST", path + "/renew", body, Call.SERVICES).repeated(Repeat.FREELY),
            limit,
            response -> {})
        .thenAccept(response -> {
          if (Fields.of(response.body()).requiredNumber("fencingToken") != token)
            throw FolkmootException.invalidAnswer(
                response.status(), "The answer renews another grant");
          sentNanos = now;
        });
  }

  private synchronized boolean end() {
    calls.cluster().end(open);
    boolean isFirst = !hasEnded;
    hasEnded = true;
    return isFirst;
  }

  private void lose() {
    if (end()) calls.cluster().threads().callBack(() -> lost.complete(null));
  }
}
