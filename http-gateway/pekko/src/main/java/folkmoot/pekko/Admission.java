package folkmoot.pekko;

import folkmoot.client.FolkmootException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats a call for which the client has no room, because a failure would stop an actor. The actor
 * waits meanwhile, and so sends no more.
 */
final class Admission {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long FIRST_PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 640;

  private Admission() {}

  static <T> CompletableFuture<T> awaiting(Supplier<CompletableFuture<T>> call) {
    return attempt(call, System.nanoTime() + PATIENCE.toNanos(), FIRST_PAUSE_MILLIS);
  }

  private static <T> CompletableFuture<T> attempt(
      Supplier<CompletableFuture<T>> call, long endNanos, long pauseMillis) {
    return call.get()
        .exceptionallyCompose(failure ->
            hasFoundNoRoom(failure) && System.nanoTime() - endNanos < 0
                ? CompletableFuture.runAsync(() -> {}, after(pauseMillis))
                    .thenCompose(paused ->
                        attempt(call, endNanos, Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis)))
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean hasFoundNoRoom(Throwable failure) {
    return Stages.cause(failure) instanceof FolkmootException refusal
        && refusal.code().equals("too_many_calls")
        && refusal.outcome() == FolkmootException.Outcome.NOT_APPLIED;
  }

  /** No call blocks, so the thread of the timer makes it. The default may start one for each. */
  private static Executor after(long millis) {
    long shortened = millis - ThreadLocalRandom.current().nextLong(millis / 2);
    return CompletableFuture.delayedExecutor(shortened, TimeUnit.MILLISECONDS, Runnable::run);
  }
}
