package folkmoot.pekko;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import folkmoot.client.FolkmootException;
import folkmoot.client.HeldLock;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/** Holds a lease as a lock of the same name. Only Pekko creates it. */
@SuppressWarnings("FutureReturnValueIgnored") // A callback only tells of a loss.
public final class FolkmootLease extends Lease {
  private final LeaseSettings settings;
  private final ExtendedActorSystem system;
  private final Config config;
  private final Turns turns = new Turns();

  /** Holds a lock with the callback for its loss. */
  private static final class Grant {
    final HeldLock lock;
    final AtomicBoolean isWatched = new AtomicBoolean();
    volatile Consumer<Optional<Throwable>> onLoss;

    Grant(HeldLock lock) {
      this.lock = lock;
    }
  }

  /** It stays after a failed release, so that a second one can free the lock. */
  private volatile Grant grant;

  private volatile boolean hasEnded;

  public FolkmootLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.system = system;
    this.config = PluginSettings.ofLease(system, settings.leaseConfig());
    // The client of a FolkmootSetup outlives the actor system.
    system.registerOnTermination(() -> {
      hasEnded = true;
      abandon();
    });
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  @Override
  public boolean checkLease() {
    Grant present = grant;
    return present != null && present.lock.isHeld();
  }

  @Override
  public CompletionStage<Boolean> acquire() {
    return acquire(cause -> {});
  }

  /** The holder gets true again, and its latest callback counts. */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> callback) {
    CompletableFuture<Optional<Grant>> acquired =
        turns.take(
            "",
            () -> checkLease() ? CompletableFuture.completedFuture(Optional.of(grant)) : take());
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    acquired.whenComplete((held, failure) -> {
      if (failure != null) result.completeExceptionally(failed("acquired", failure));
      else if (result.complete(held.isPresent()))
        held.ifPresent(granted -> watch(granted, callback));
    });
    return result;
  }

  /** The client releases a grant that comes after the timeout. */
  private CompletableFuture<Optional<Grant>> take() {
    return inTime(
            Connections.of(system)
                .client(config)
                .lock(
                    settings.leaseName(),
                    settings.ownerName(),
                    settings.timeoutSettings().getHeartbeatTimeout()))
        .thenApply(held -> held.map(lock -> grant = new Grant(lock)))
        .whenComplete((held, failure) -> {
          if (hasEnded) abandon();
        });
  }

  private void abandon() {
    Grant present = grant;
    if (present != null) present.lock.abandon();
  }

  private void watch(Grant held, Consumer<Optional<Throwable>> callback) {
    held.onLoss = callback;
    if (held.isWatched.getAndSet(true)) return;
    held.lock
        .lost()
        .thenRun(() ->
            held.onLoss.accept(
                Optional.of(
                    new LeaseException(
                        "The lease " + settings.leaseName() + " could not be renewed in time"))));
  }

  /**
   * Without a grant, it only tells whether the lease is free. An earlier process with the same
   * owner name may still be running, so its lease ends with its TTL.
   */
  @Override
  public CompletionStage<Boolean> release() {
    return turns
        .take("", () -> grant == null ? isFree() : releaseGrant())
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(failed("released", failure)));
  }

  private CompletableFuture<Boolean> releaseGrant() {
    return inTime(grant.lock.release())
        .thenApply(released -> {
          grant = null;
          return true;
        });
  }

  private CompletableFuture<Boolean> isFree() {
    String name = URLEncoder.encode(settings.leaseName(), UTF_8).replace("+", "%20");
    return inTime(Connections.of(system).client(config).call("GET", "/v1/locks/" + name, null))
        .thenApply(holder -> false)
        .exceptionallyCompose(failure ->
            Stages.cause(failure) instanceof FolkmootException refusal
                    && refusal.code().equals("lock_not_held")
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.failedFuture(failure));
  }

  private <T> CompletableFuture<T> inTime(CompletableFuture<T> call) {
    return call.orTimeout(
        settings.timeoutSettings().getOperationTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  private LeaseException failed(String verb, Throwable failure) {
    Throwable cause = Stages.cause(failure);
    String text = "The lease " + settings.leaseName() + " could not be " + verb + ": " + cause;
    LeaseException failed =
        cause instanceof TimeoutException
            ? new LeaseTimeoutException(text)
            : new LeaseException(text);
    failed.initCause(cause);
    return failed;
  }
}
