package folkmoot.gateway.routes.services;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.common.Continuation;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.RouteDependencies;
import folkmoot.protocol.client.ReadLevel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lets requests wait for a key of the services, by reading the replica of this node. They may take
 * only a quarter of the connections and of the requests in flight, so that the request for which
 * they wait still gets in.
 */
public final class KeyPoller {
  public static final long MAX_WAIT_MILLIS = 30_000;

  /** Most waits are short, so the pause between two reads begins small, and doubles. */
  private static final long FIRST_PAUSE_MILLIS = 20;

  private static final long LONGEST_PAUSE_MILLIS = 200;

  /** A repeated read pauses for this part of the time that it has waited, within these bounds. */
  private static final long PAUSES_IN_WAIT = 6;

  private static final long SHORTEST_PAUSE_MILLIS = 3;

  private final ActorSystem<?> system;
  private final Supplier<Optional<String>> leaving;
  private final Semaphore places;

  KeyPoller(RouteDependencies shared, Supplier<Optional<String>> leaving) {
    this.system = shared.system();
    this.leaving = leaving;
    GatewaySettings settings = shared.settings();
    this.places =
        new Semaphore(
            Math.min(settings.limits().maxInFlight(), settings.server().maxConnections()) / 4);
  }

  /** Tells whether a request has waited enough. Nobody waits at a node that stops. */
  boolean isOver(ServiceRequest request, Duration wait) {
    return request.isOlderThan(wait) || leaving.get().isPresent();
  }

  /** Tells whether the client has closed its connection, or this node stops. */
  boolean isAbandoned(ServiceRequest request) {
    return request.info().isClosed().getAsBoolean() || leaving.get().isPresent();
  }

  /**
   * Repeats a read until its answer is the awaited one, or the wait is over, and returns the last
   * answer. It returns nothing if no place is free.
   */
  public <T> Optional<CompletionStage<T>> repeat(
      RequestInfo request,
      Duration wait,
      Supplier<CompletionStage<T>> read,
      Predicate<T> isAwaited) {
    if (!places.tryAcquire()) return Optional.empty();
    long startNanos = System.nanoTime();
    Predicate<T> isLast =
        answer ->
            isAwaited.test(answer)
                || System.nanoTime() - startNanos >= wait.toNanos()
                || request.isClosed().getAsBoolean()
                || leaving.get().isPresent();
    return Optional.of(repeat(read, isLast, startNanos).whenComplete((_, _) -> places.release()));
  }

  /** The ticks of Pekko's scheduler are longer than the first pauses. */
  private <T> CompletionStage<T> repeat(
      Supplier<CompletionStage<T>> read, Predicate<T> isLast, long startNanos) {
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    long pauseMillis =
        Math.clamp(waitedMillis / PAUSES_IN_WAIT, SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
    return CompletableFuture.supplyAsync(
            read,
            CompletableFuture.delayedExecutor(
                pauseMillis, TimeUnit.MILLISECONDS, system.executionContext()))
        .thenCompose(asked -> asked)
        .thenCompose(answer ->
            isLast.test(answer)
                ? CompletableFuture.completedFuture(answer)
                : repeat(read, isLast, startNanos));
  }

  private static long longer(long pauseMillis) {
    return Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  private CompletionStage<Void> pause(long millis) {
    CompletableFuture<Void> paused = new CompletableFuture<>();
    var _ =
        system
            .scheduler()
            .scheduleOnce(
                Duration.ofMillis(millis), () -> paused.complete(null), system.executionContext());
    return paused;
  }

  /** Lets a request wait if a place is free. */
  CompletionStage<HttpResponse> admit(
      ServiceRequest request, Supplier<CompletionStage<HttpResponse>> waiting) {
    if (!places.tryAcquire()) return request.busy("waiting_requests");
    return waiting.get().whenComplete((response, failure) -> places.release());
  }

  /**
   * Goes on when the key seems to be absent or to have the awaited value, or when the wait is over.
   * The replica may lag, so this is only a hint.
   */
  CompletionStage<HttpResponse> await(
      ServiceRequest request,
      String key,
      Predicate<byte[]> isAwaited,
      Duration wait,
      Continuation<ServiceRequest> then) {
    if (!places.tryAcquire()) return request.busy("waiting_requests");
    // The place is free before the request goes on, since it may have to wait again.
    CompletableFuture<Boolean> left = new CompletableFuture<>();
    var _ = left.thenRun(places::release);
    return poll(
            request,
            key,
            isAwaited,
            wait,
            FIRST_PAUSE_MILLIS,
            woken -> {
              left.complete(true);
              return then.apply(woken);
            })
        .whenComplete((response, failure) -> left.complete(true));
  }

  private CompletionStage<HttpResponse> poll(
      ServiceRequest request,
      String key,
      Predicate<byte[]> isAwaited,
      Duration wait,
      long pauseMillis,
      Continuation<ServiceRequest> then) {
    return request.after(
        pause(pauseMillis).thenApply(_ -> isOver(request, wait)),
        isOver ->
            isOver
                ? then.apply(request)
                : request.read(
                    key,
                    ReadLevel.EVENTUAL,
                    found ->
                        found.isEmpty() || isAwaited.test(found.get().value())
                            ? then.apply(request)
                            : poll(request, key, isAwaited, wait, longer(pauseMillis), then)));
  }
}
