package folkmoot.gateway.routes.common;

import folkmoot.gateway.PekkoStages;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Times an answer whose parts come one by one. It leaves in one piece, or else as a stream. */
public final class AnswerParts {
  /** An answer in one piece costs much less than a stream, so the first parts wait for the last. */
  private static final Duration WAIT_FOR_ALL = Duration.ofMillis(20);

  /** A stream that has not begun by then has lost its connection. */
  private static final Duration UNREAD = Duration.ofSeconds(30);

  private AnswerParts() {}

  /** Completes when all parts are there, or when the first ones have waited long enough. */
  public static CompletionStage<Void> due(ActorSystem<?> system, CompletableFuture<?> all) {
    CompletableFuture<Void> waited = new CompletableFuture<>();
    Cancellable timer = after(system, WAIT_FOR_ALL, () -> waited.complete(null));
    return CompletableFuture.anyOf(all, waited).thenRun(timer::cancel);
  }

  /** Returns the parts as a stream that runs {@code onEnd} when it ends, or if nobody reads it. */
  public static Source<ByteString, ?> stream(
      ActorSystem<?> system, Source<ByteString, ?> parts, Runnable onEnd) {
    Cancellable unread = after(system, UNREAD, onEnd);
    return parts.watchTermination((started, done) -> {
      unread.cancel();
      PekkoStages.direct(done).whenComplete((ended, failure) -> onEnd.run());
      return started;
    });
  }

  private static Cancellable after(ActorSystem<?> system, Duration delay, Runnable step) {
    return system.scheduler().scheduleOnce(delay, step, system.executionContext());
  }
}
