package folkmoot.client;

import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for one state of an entity. Its first read says which changes of the watch are too old. */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or completes the result.
final class StateWait<S> implements Cluster.Open {
  static final Duration PAUSE = Duration.ofMillis(250);

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final Calls calls;
  private final Executor caller;
  private final Callback madeIn = Callback.present();
  private final EntityType<?, S, ?> type;
  private final String id;
  private final Supplier<Call> read;
  private final Predicate<? super S> condition;
  private final CompletableFuture<S> result = new CompletableFuture<>();

  /** All states above this version have come after the wait began. */
  private long readVersion = UNKNOWN;

  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

  /** The read that is under way may be too early. */
  private boolean wantsRead;

  /** The latest state that has met the condition before the first read has ended. */
  private Optional<Versioned<S>> early = Optional.empty();

  StateWait(
      Calls calls,
      EntityType<?, S, ?> type,
      String id,
      Supplier<Call> read,
      Predicate<? super S> condition) {
    this.calls = calls;
    this.caller = calls.cluster().tracing().presentContext();
    this.type = type;
    this.id = id;
    this.read = read;
    this.condition = Objects.requireNonNull(condition, "condition");
  }

  static FolkmootException timedOut(Duration timeout) {
    return FolkmootException.refused(
        "timeout", "The state has not met the condition within " + timeout, null);
  }

  CompletableFuture<S> result() {
    return result;
  }

  CompletableFuture<S> within(Duration timeout) {
    Cluster cluster = calls.cluster();
    Duration longest = Duration.ofDays(36_500);
    Future<?> timer =
        cluster
            .threads()
            .timer(
                timeout.compareTo(longest) > 0 ? longest : timeout, () -> fail(timedOut(timeout)));
    cluster.begin(this);
    result.whenComplete((state, failure) -> {
      timer.cancel(false);
      cluster.end(this);
    });
    return result;
  }

  /**
   * Reads the state until a node answers, with one call at a time. The future completes after that
   * call.
   */
  CompletableFuture<Void> read() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    synchronized (this) {
      wantsRead = !reading.isDone();
      if (wantsRead || result.isDone()) return reading;
      reading = ended;
    }
    caller.execute(() -> read(ended));
    return ended;
  }

  private void read(CompletableFuture<Void> ended) {
    calls
        .toUser(calls.run(read), this::onRead)
        .whenComplete((nothing, failure) -> {
          if (failure instanceof FolkmootException refusal && mayPass(refusal))
            calls.cluster().threads().after(PAUSE, () -> endRead(ended, true));
          else {
            if (failure != null) fail(failure);
            endRead(ended, false);
          }
        });
  }

  private void endRead(CompletableFuture<Void> ended, boolean hasFailed) {
    ended.complete(null);
    synchronized (this) {
      if (!hasFailed && !wantsRead) return;
    }
    read();
  }

  private static boolean mayPass(FolkmootException refusal) {
    return AttemptResult.isTemporary(refusal.status())
        || refusal.code().equals("no_answer")
        || refusal.code().equals(FolkmootException.TOO_MANY_CALLS);
  }

  private Void onRead(Response response) {
    Fields found = Fields.of(response.body());
    Optional<Versioned<S>> matching = response.isOk() ? matching(found) : Optional.empty();
    synchronized (this) {
      if (readVersion == UNKNOWN) readVersion = found.number(response.isOk() ? "version" : "index");
      matching = matching.or(() -> early.filter(state -> state.version() > readVersion));
    }
    matching.ifPresent(this::succeed);
    return null;
  }

  /** Takes a state that the watch has told. It runs code of the user. */
  void onChange(Fields change) {
    try {
      caller.execute(() -> matching(change).filter(this::isNew).ifPresent(this::succeed));
    } catch (RuntimeException | Error failed) {
      fail(failed);
    }
  }

  private synchronized boolean isNew(Versioned<S> state) {
    if (readVersion == UNKNOWN) early = Optional.of(state);
    return state.version() > readVersion;
  }

  private Optional<Versioned<S>> matching(Fields found) {
    S state = EntityValues.state(type, found, id, "");
    return condition.test(state)
        ? Optional.of(new Versioned<>("", state, found.number("version")))
        : Optional.empty();
  }

  /** What the user does next may block, so it runs apart from the watch. */
  private void succeed(Versioned<S> state) {
    calls
        .cluster()
        .threads()
        .callBack(madeIn, () -> caller.execute(() -> result.complete(state.value())));
  }

  private void fail(Throwable reason) {
    calls
        .cluster()
        .threads()
        .callBack(madeIn, () -> caller.execute(() -> result.completeExceptionally(reason)));
  }

  @Override
  public void onClose() {
    fail(FolkmootException.closed());
  }
}
