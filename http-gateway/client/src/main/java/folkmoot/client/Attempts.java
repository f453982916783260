package folkmoot.client;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.AnswerCheck;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.LongestWait;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes the attempts of one call, one after the other, for as long as {@link RetryRule} says. */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or ends the call.
final class Attempts implements Cluster.Open {

  private static final long MAX_NODE_TIMEOUT_MILLIS = 30_000;

  private static final RetryRule RULE = RetryRule.STANDARD;

  private final Cluster cluster;
  private final Call call;
  private final Duration limit;
  private final Consumer<Response> onAnswer;
  private final Partitions.Keyspace keyspace;
  private final BooleanSupplier isCancelled;
  private final CompletableFuture<Response> result = new CompletableFuture<>();
  private final long beganNanos = System.nanoTime();
  private final Backoff backoff = new Backoff();
  private final LongestWait<FolkmootException> waited;
  private volatile CallState state;
  private int node;

  /** An attempt is open, and may be applied. */
  private volatile boolean isSending;

  private boolean isClosed;

  /** The size of the last answer that has found no room, or 0. */
  private int droppedBytes;

  Attempts(
      Cluster cluster,
      Call call,
      Duration limit,
      Consumer<Response> onAnswer,
      BooleanSupplier isCancelled) {
    this.isCancelled = isCancelled;
    this.cluster = cluster;
    this.call = call;
    this.limit = limit;
    this.onAnswer = onAnswer;
    this.keyspace = cluster.partitions().of(call.place());
    this.state = firstState();
    this.waited = new LongestWait<>(beganNanos, limit);
  }

  @Override
  public int bytes() {
    return call.bytes();
  }

  CompletableFuture<Response> start() {
    node = cluster.nodes().choose(keyspace.leader(call.place()));
    if (cluster.begin(this)) attempt();
    return result;
  }

  private CallState firstState() {
    Repeat repeat = call.repeat();
    if (repeat == Repeat.READ || repeat == Repeat.NEVER) return CallState.first(repeat);
    String key = call.headers().getOrDefault(RetryRule.KEY_HEADER, "");
    boolean needsKey = repeat == Repeat.WITH_KEY && key.isEmpty();
    if (needsKey && keyspace.refusesKeys()) return CallState.first(Repeat.NEVER);
    long stamp = cluster.stamps().next(this::partition);
    return needsKey
        ? CallState.first(Repeat.WITH_OPTIONAL_KEY, cluster.newKey(), stamp)
        : CallState.first(repeat, key, stamp);
  }

  private String partition() {
    return keyspace.nameOf(call.place());
  }

  private Duration left() {
    return limit.minusNanos(System.nanoTime() - beganNanos);
  }

  private void attempt() {
    if (result.isCancelled() || isCancelled.getAsBoolean()) {
      fail(FolkmootException.refused("cancelled", "The call is cancelled", null));
      return;
    }
    if (waitsForRoom(droppedBytes)) return;
    synchronized (this) {
      if (isClosed) return;
      isSending = true;
    }
    Duration left = left();
    Duration share = Duration.ofNanos(limit.toNanos() / 5 * 2);
    Duration patience = state.repeat() == Repeat.NEVER || left.compareTo(share) < 0 ? left : share;
    send(patience)
        .whenComplete((response, failure) -> {
          try {
            if (failure == null) onResponse(response);
            else onFailure(Calls.cause(failure));
          } catch (RuntimeException broken) {
            note(AttemptResult.WRONG_ANSWER);
            fail(
                FolkmootException.refused(
                    "invalid_answer", "The answer is not what a node gives", broken));
          }
        });
  }

  /** An agent that traces the HTTP client of the JDK replaces the traceparent by the thread's. */
  private CompletableFuture<Response> send(Duration patience) {
    if (!call.span().equals(Tracing.Span.NONE)) cluster.addressOf(node).forEach(call.span()::set);
    Runnable leave = call.span().enter();
    try {
      return cluster.send(node, request(patience), patience);
    } finally {
      leave.run();
    }
  }

  private Request request(Duration patience) {
    Map<String, String> headers =
        RULE.headers(state, call.headers(), System.nanoTime() - beganNanos);
    long millis = timeoutOfNode(patience);
    String path =
        call.takesTimeout() ? Text.withParameter(call.path(), "timeout", millis) : call.path();
    return new Request(call.method(), path, headers, call.body(), call.fitsInLine());
  }

  /** The node gives up first, since it may know that nothing was applied. */
  static long timeoutOfNode(Duration patience) {
    return Math.clamp(patience.toMillis() * 9 / 10, 1, MAX_NODE_TIMEOUT_MILLIS);
  }

  /** Tells whether there is time for a pause, and for an attempt after it. */
  static boolean hasTime(Duration pause, Duration left) {
    return pause.plusMillis(Math.min(1000, pause.toMillis())).compareTo(left) <= 0;
  }

  /** Lets the rule decide on the result of an attempt. */
  private void note(AttemptResult attempt) {
    state = RULE.after(state, attempt, cluster.stamps().learn(this::partition, attempt));
    isSending = false;
  }

  private void onFailure(Throwable failure) {
    note(failure instanceof Transport.NotSent ? AttemptResult.NOT_SENT : AttemptResult.NO_ANSWER);
    cluster.nodes().failed(node);
    goOn(FolkmootException.noAnswer(failure), backoff::next);
  }

  private void onInvalid(int status, AnswerCheck.Problem problem) {
    note(problem.isFinal() ? AttemptResult.WRONG_ANSWER : AttemptResult.NO_ANSWER);
    if (!problem.isFinal()) cluster.nodes().failed(node);
    goOn(FolkmootException.invalidAnswer(status, problem.message()), backoff::next);
  }

  private void onResponse(Response response) {
    Optional<AnswerCheck.Problem> problem =
        AnswerCheck.problem(call.method(), call.path(), response);
    if (problem.isPresent()) {
      onInvalid(response.status(), problem.get());
      return;
    }
    onAnswer.accept(response);
    Response.warningsIn(response.header("Warning")).forEach(Log::warnRarely);
    keyspace.learn(call.place(), response.header("X-Leader-Id"));
    if (!response.isOk()) onRefusal(Refusal.of(response));
    // An answer that only repeats the request takes the place of that.
    else if (!waitsForRoom(response.body().length() - call.body().length())) succeed(response);
  }

  private void onRefusal(Refusal refusal) {
    Repeat before = state.repeat();
    note(refusal.result());
    if (state.next() == Next.DONE) {
      succeed(refusal.response());
      return;
    }
    cluster.nodes().refused(node, refusal);
    if (state.repeat() != before) keyspace.noteThatItRefusesKeys();
    goOn(
        state.next() == Next.UNKNOWN ? refusal.finalError() : refusal.error(),
        () -> backoff.next(refusal.response(), cluster.nodes().count()));
  }

  /** Treats an answer of this size as lost, if too many others wait for their callbacks. */
  private boolean waitsForRoom(int answerBytes) {
    Optional<String> full = cluster.room().limitForAnswer(answerBytes);
    // A call that is never repeated could not get its answer again.
    if (full.isEmpty() || state.repeat() == Repeat.NEVER) return false;
    droppedBytes = answerBytes;
    note(AttemptResult.NO_ANSWER);
    goOn(FolkmootException.tooManyCalls(full.get()), backoff::next);
    return true;
  }

  /** Does what the rule has decided after an attempt that has failed. */
  private void goOn(FolkmootException last, Supplier<Duration> pause) {
    if (state.next() == Next.AT_ONCE && left().toMillis() > 0) attempt();
    else if (state.next() == Next.AT_ONCE || state.next() == Next.AGAIN) retry(last, pause.get());
    else fail(last);
  }

  private void retry(FolkmootException last, Duration pause) {
    FolkmootException longest = waited.add(last.code(), last, pause);
    if (hasTime(pause, left())) {
      node = cluster.nodes().after(node);
      cluster.threads().after(pause, this::attempt);
    } else {
      fail(longest);
    }
  }

  private void succeed(Response response) {
    cluster.end(this);
    result.complete(response);
  }

  private void fail(FolkmootException last) {
    cluster.end(this);
    boolean mayBeApplied = (isSending && call.repeat() != Repeat.READ) || state.mayBeApplied();
    result.completeExceptionally(mayBeApplied ? last.withUnknownOutcome() : last);
  }

  @Override
  public void onClose() {
    synchronized (this) {
      isClosed = true;
    }
    fail(FolkmootException.closed());
  }
}
