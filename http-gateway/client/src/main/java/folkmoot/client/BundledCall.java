package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A call that may go in a bundle.
 *
 * @param form says how its result is read, and how it is sent alone
 */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
record BundledCall<T>(
    Calls calls,
    Optional<Call.Place> place,
    Bundle.Item item,
    Form<T> form,
    long beganNanos,
    UserFuture<T> result) {
  /**
   * Describes one method of the client.
   *
   * @param parse reads a success, or the 404 of a missing key
   * @param alone makes the same call as a request of its own
   * @param typeVersion is the entry of a command for {@link TypeVersions}
   */
  record Form<T>(
      Function<Bundle.Result, T> parse,
      BiFunction<Calls, Bundle.Item, CompletableFuture<T>> alone,
      String typeVersion) {
    Form(
        Function<Bundle.Result, T> parse,
        BiFunction<Calls, Bundle.Item, CompletableFuture<T>> alone) {
      this(parse, alone, "");
    }
  }

  Duration left() {
    return calls.cluster().timeout().minusNanos(System.nanoTime() - beganNanos);
  }

  /** Returns about how many bytes a call keeps in the heap. */
  static int bytes(Bundle.Item item) {
    return item.key().length() + item.value().length;
  }

  /** Returns the span of a command. No other call of a bundle is sampled or passes its trace on. */
  Tracing.Span span() {
    return calls.begun().isPresent() && item.verb() == Bundle.Verb.COMMAND
        ? calls.begun().get().span()
        : Tracing.Span.NONE;
  }

  /** The node can choose the ids of an unsampled trace that begins with this call. */
  boolean needsTraceparent() {
    Tracing.Span span = span();
    return !span.equals(Tracing.Span.NONE) && (span.isSampled() || !span.isRoot());
  }

  void succeed(Bundle.Result answer) {
    end(
        null,
        answer.body().length,
        () -> {
          try {
            result.complete(form.parse().apply(answer));
          } catch (RuntimeException | Error unreadable) {
            result.completeExceptionally(unreadable);
          }
        });
  }

  void fail(FolkmootException failure) {
    end(failure, 0, () -> result.completeExceptionally(failure));
  }

  /** Forgets a call that its user has cancelled. */
  void drop() {
    calls.cluster().room().leave(bytes(item));
    calls.begun().ifPresent(trace -> trace.end(new CancellationException()));
  }

  private void end(FolkmootException failure, int answerBytes, Runnable callback) {
    calls.cluster().room().leave(bytes(item));
    CallTrace trace = calls.begun().orElse(null);
    if (trace != null) trace.end(failure);
    calls
        .cluster()
        .callBack(
            result,
            bytes(item) + answerBytes,
            trace == null ? callback : () -> trace.caller().execute(callback));
  }

  /** Sends it as a request of its own, in the time that is left. No bundle may have applied it. */
  void sendAlone(Runnable onEnd) {
    Duration left = left();
    if (result.isCancelled() || left.toMillis() < 1) {
      fail(FolkmootException.notSentInTime());
      onEnd.run();
      return;
    }
    Cluster cluster = calls.cluster();
    // The request counts as the call from now on, but the item stays in the heap until its end.
    cluster.room().leave(0);
    Calls plain =
        new Calls(
            cluster,
            call -> cluster.run(call, left, answer -> {}),
            calls.values(),
            false,
            calls.begun());
    CompletableFuture<T> sent = result.madeIn().make(() -> form.alone().apply(plain, item));
    Calls.cancelling(sent, result);
    if (sent instanceof UserFuture<T> inner) inner.standFor(result);
    sent.whenComplete((value, failure) -> {
      cluster.room().release(bytes(item));
      // The user may block in a callback of the result.
      onEnd.run();
      if (failure == null) result.complete(value);
      else result.completeExceptionally(Calls.cause(failure));
    });
  }
}
