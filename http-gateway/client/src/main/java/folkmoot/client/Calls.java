package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the calls of a client or of a session, and gives their results to the user's executor.
 *
 * @param runner returns a success, or the 404 of a missing key; it fails with a {@link
 *     FolkmootException}
 * @param begun the trace of the only call that will be made, if its span has begun already
 */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
record Calls(
    Cluster cluster,
    Function<Call, CompletableFuture<Response>> runner,
    Values values,
    boolean mayBundle,
    Optional<CallTrace> begun) {
  Calls(
      Cluster cluster,
      Function<Call, CompletableFuture<Response>> runner,
      Values values,
      boolean mayBundle) {
    this(cluster, runner, values, mayBundle, Optional.empty());
  }

  /** Makes calls that each go alone. */
  Calls(Cluster cluster, Function<Call, CompletableFuture<Response>> runner, Values values) {
    this(cluster, runner, values, false);
  }

  /** Returns these calls, or the same without bundles. */
  Calls bundlingIf(boolean fitsInBundle) {
    return fitsInBundle ? this : new Calls(cluster, runner, values);
  }

  /** Runs a call in a bundle if it can, and else alone. */
  <T> CompletableFuture<T> bundled(
      String keyspace, Supplier<Bundle.Item> call, BundledCall.Form<T> form) {
    Bundle.Item item;
    try {
      item = call.get();
      Text.wellFormed(keyspace);
      Text.wellFormed(item.key());
    } catch (FolkmootException refused) {
      return toUser(CompletableFuture.<T>failedFuture(refused), never -> never);
    }
    if (!mayBundle) return form.alone().apply(this, item);
    if (cluster.tracing().equals(Tracing.NONE))
      return cluster.bundles().run(this, keyspace, item, form);
    CallTrace trace = CallTrace.begin(cluster, keyspace, item);
    Calls traced = new Calls(cluster, runner, values, true, Optional.of(trace));
    return trace.fitsInBundle(item)
        ? cluster.bundles().run(traced, keyspace, item, form)
        : form.alone().apply(traced, item);
  }

  /** Runs a call. What cannot be sent fails the future, as all else. */
  CompletableFuture<Response> run(Supplier<Call> call) {
    try {
      Call made = call.get();
      return cluster.tracing().equals(Tracing.NONE)
          ? runner.apply(made)
          : begun.orElseGet(() -> CallTrace.begin(cluster, made)).run(made, runner);
    } catch (FolkmootException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** Runs a call that may write. A missing key is a failure. */
  <T> CompletableFuture<T> ask(Supplier<Call> call, Function<Response, T> parse) {
    return toUser(
        run(call),
        response -> {
          if (!response.isOk()) throw FolkmootException.of(response);
          try {
            return parse.apply(response);
          } catch (FolkmootException unreadable) {
            throw unreadable.withUnknownOutcome();
          }
        });
  }

  /** Runs a call that changes nothing, so no failure has an unknown outcome. */
  <T> CompletableFuture<T> read(Supplier<Call> call, Function<Fields, T> parse) {
    return toUser(
        run(call),
        response -> {
          if (!response.isOk()) throw FolkmootException.of(response);
          return parse.apply(Fields.of(response.body()));
        });
  }

  /** Runs a call that returns nothing for a missing key. */
  <T> CompletableFuture<Optional<T>> find(Supplier<Call> call, Function<Fields, T> parse) {
    return toUser(
        run(call),
        response ->
            response.isOk()
                ? Optional.ofNullable(parse.apply(Fields.of(response.body())))
                : Optional.empty());
  }

  <R, T> CompletableFuture<T> toUser(CompletableFuture<R> inner, Function<R, T> parse) {
    // A loop of refused calls must not fill the queue of the callbacks.
    if (inner.isCompletedExceptionally()
        && cause(inner.handle((value, failure) -> failure).join())
            instanceof FolkmootException refusal
        && refusal.code().equals(FolkmootException.TOO_MANY_CALLS))
      return CompletableFuture.failedFuture(refusal);
    // This costs each call less than a further callback would.
    UserFuture<T> result =
        new UserFuture<>() {
          @Override
          public boolean cancel(boolean mayInterrupt) {
            boolean isCancelled = super.cancel(mayInterrupt);
            if (isCancelled) inner.cancel(false);
            return isCancelled;
          }
        };
    Executor caller = begun.map(CallTrace::caller).orElseGet(cluster.tracing()::presentContext);
    inner.whenComplete((value, failure) ->
        cluster.callBack(
            result,
            value instanceof Response answer ? answer.body().length() : 0,
            () ->
                caller.execute(() -> {
                  try {
                    if (failure == null) result.complete(parse.apply(value));
                    else result.completeExceptionally(cause(failure));
                  } catch (RuntimeException | Error failed) {
                    result.completeExceptionally(failed);
                  }
                })));
    return result;
  }

  /** Returns a future that depends on another one, and makes its cancellation reach that one. */
  static <T> CompletableFuture<T> cancelling(Future<?> source, CompletableFuture<T> dependent) {
    dependent.whenComplete((value, failure) -> {
      if (dependent.isCancelled()) source.cancel(false);
    });
    return dependent;
  }

  /** Creates a feed in the trace of this thread. */
  EventFeed feed(String path, Optional<String> from, Set<String> wanted) {
    EventFeed feed = new EventFeed(cluster, path, from, wanted);
    return cluster.tracing().equals(Tracing.NONE)
        ? feed
        : feed.in(begun.orElseGet(() -> CallTrace.beginFeed(cluster, path)));
  }

  /** Publishes the items of pages. Each subscriber reads pages of its own. */
  <R, T> Flow.Publisher<T> publish(Supplier<Pages<R>> pages, Function<R, T> parse) {
    return subscriber -> new PageSubscription<>(pages, parse, subscriber, cluster).start();
  }

  /**
   * Reads the pages of a route.
   *
   * @param next returns the call for the page after this one, if there is one
   */
  Pages<Fields> pages(Supplier<Call> first, String field, Function<Fields, Optional<Call>> next) {
    return new Pages<>() {
      private volatile Optional<Supplier<Call>> call = Optional.of(first);
      private volatile CompletableFuture<Response> running = new CompletableFuture<>();

      private volatile int bytes;

      @Override
      public int pageBytes() {
        return bytes;
      }

      @Override
      public void close() {
        running.cancel(false);
      }

      @Override
      public boolean isAtEnd() {
        return call.isEmpty();
      }

      @Override
      public CompletableFuture<Optional<List<Fields>>> next() {
        if (call.isEmpty()) return CompletableFuture.completedFuture(Optional.empty());
        running = run(call.get());
        return running.thenApply(response -> {
          bytes = response.body().length();
          Fields page = Fields.of(response.body());
          call = next.apply(page).map(following -> () -> following);
          return Optional.of(page.objects(field));
        });
      }
    };
  }

  /**
   * Repeats a deletion while its answer has {@code more}, and returns how much is {@code deleted}.
   */
  CompletableFuture<Long> deleteAll(Supplier<Call> call) {
    CompletableFuture<Long> total = new CompletableFuture<>();
    deleteMore(call, 0, total);
    return toUser(total, deleted -> deleted);
  }

  private void deleteMore(Supplier<Call> call, long before, CompletableFuture<Long> total) {
    if (total.isCancelled()) return;
    CompletableFuture<Response> running = run(call);
    cancelling(running, total);
    running
        .thenApply(response -> Fields.of(response.body()))
        .whenComplete((answer, failure) -> {
          if (failure != null) {
            boolean isPartial = before > 0 && cause(failure) instanceof FolkmootException;
            total.completeExceptionally(
                isPartial ? ((FolkmootException) cause(failure)).withUnknownOutcome() : failure);
          } else if (answer.flag("more")) {
            deleteMore(call, before + answer.number("deleted"), total);
          } else {
            total.complete(before + answer.number("deleted"));
          }
        });
  }

  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
