package folkmoot.gateway.routes.common;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Tells a part of the node that is slow or has ended from a bug. */
public final class Unanswered {
  public static final String REASON =
      "This node is overloaded or stops, and did not answer in time";

  private Unanswered() {}

  /** An ask also fails with a time-out if its recipient has ended. */
  public static boolean isCauseOf(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof TimeoutException || cause instanceof RejectedExecutionException;
  }

  /** Completes with {@code instead} if no answer comes. Other failures stay. */
  public static <T> CompletionStage<T> orElse(CompletionStage<T> asked, Supplier<T> instead) {
    return asked.exceptionally(failure -> {
      if (isCauseOf(failure)) return instead.get();
      throw failure instanceof CompletionException same ? same : new CompletionException(failure);
    });
  }
}
