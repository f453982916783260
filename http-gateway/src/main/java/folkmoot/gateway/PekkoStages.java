package folkmoot.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.RecipientRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;

/**
 * Takes the futures of Pekko off the common pool, on which they run all their callbacks. That pool
 * has one thread on a small machine, and the application of an embedded node may block it.
 */
public final class PekkoStages {
  private PekkoStages() {}

  /** Asks an actor. The callbacks run on the dispatcher of the system. */
  public static <Q, R> CompletionStage<R> ask(
      RecipientRef<Q> actor,
      Function<ActorRef<R>, Q> request,
      Duration timeout,
      ActorSystem<?> system) {
    return on(
        system.executionContext(), AskPattern.ask(actor, request, timeout, system.scheduler()));
  }

  /** The callbacks run on the thread that completes the stage, so they must be short. */
  public static <T> CompletionStage<T> direct(CompletionStage<T> stage) {
    return on(Runnable::run, stage);
  }

  /** A system that has ended has no dispatcher, so the callbacks are {@link #direct}. */
  public static CompletionStage<Done> termination(ActorSystem<?> system) {
    return direct(system.getWhenTerminated());
  }

  private static <T> CompletionStage<T> on(Executor executor, CompletionStage<T> stage) {
    CompletableFuture<T> plain = new CompletableFuture<>();
    stage.whenCompleteAsync(
        (value, failure) -> {
          if (failure == null) plain.complete(value);
          else plain.completeExceptionally(failure);
        },
        executor);
    return plain;
  }
}
