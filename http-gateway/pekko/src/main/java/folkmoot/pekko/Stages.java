package folkmoot.pekko;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.function.Creator;
import org.apache.pekko.stream.javadsl.Source;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/** Passes the results of stages to Pekko, with their real causes. */
final class Stages {
  private Stages() {}

  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  static <T> Future<T> toScala(CompletionStage<T> stage) {
    Promise<T> promise = Promise.apply();
    stage.whenComplete((value, failure) -> {
      if (failure == null) promise.success(value);
      else promise.failure(cause(failure));
    });
    return promise.future();
  }

  /** Returns a source that is made anew for each run. */
  static <T> Source<T, NotUsed> later(Creator<CompletionStage<Source<T, NotUsed>>> source) {
    return Source.lazyCompletionStageSource(source)
        .mapMaterializedValue(started -> NotUsed.notUsed());
  }

  /** Blocks until the result is there. */
  static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get();
    } catch (ExecutionException failed) {
      throw new CompletionException(failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted");
    }
  }
}
