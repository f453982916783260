package folkmoot.client;

import folkmoot.client.tracing.TraceContext;
import folkmoot.client.transport.AttemptResult;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.CallState;
import folkmoot.client.transport.CallState.Next;
import folkmoot.client.transport.CallTraces;
import folkmoot.client.transport.LongestWait;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import folkmoot.client.transport.TypeVersions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Makes the attempts of one bundle. Each has the same calls, idempotency key and stamp, and names
 * the calls that are done. {@link RetryRule} decides on each call by itself.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on or ends the calls.
final class BundleAttempts implements Cluster.Open {
  /**
   * A partition that is silent for so long after the last answer of the others gets its calls
   * alone, and so delays them no more. If all are slow, single calls would only add to the load of
   * the node.
   */
  static final Duration LATE = Duration.ofMillis(250);

  private static final RetryRule RULE = RetryRule.STANDARD;

  private final Cluster cluster;
  private final Bundle bundle;
  private final List<BundledCall<?>> calls;
  private final Runnable onEnd;
  private final Partitions.Keyspace keyspace;

  /** All calls begin in this state. Reads have neither a key nor a stamp. */
  private final CallState first;

  private final CallState[] states;
  private final Map<Integer, String> traces = new HashMap<>();
  private final Backoff backoff = new Backoff();
  private final BitSet done = new BitSet();

  /** The open attempt may apply these calls. */
  private final BitSet unanswered = new BitSet();

  private final FolkmootException[] lastFailures;
  private final Map<Integer, LongestWait<FolkmootException>> waited = new HashMap<>();

  /** Runs after the lock is released, since it takes other locks. */
  private List<Runnable> due = new ArrayList<>();

  private Optional<Response> lastRefusal = Optional.empty();
  private Future<?> late = CompletableFuture.completedFuture(null);
  private int node;
  private int attempts;
  private boolean hasEnded;

  BundleAttempts(
      Cluster cluster, BundleLane.Address to, List<BundledCall<?>> calls, Runnable onEnd) {
    List<Bundle.Item> items = new ArrayList<>(calls.size());
    for (BundledCall<?> call : calls) {
      Optional<TraceContext> context = call.span().context();
      if (context.isPresent() && call.needsTraceparent())
        traces.put(items.size(), context.get().traceparent());
      else if (context.isPresent()) traces.put(CallTraces.ALL_OTHERS, CallTraces.UNSAMPLED);
      items.add(call.item());
    }
    this.cluster = cluster;
    this.bundle = new Bundle(to.keyspace(), to.kind(), items);
    this.calls = calls;
    this.onEnd = onEnd;
    this.keyspace = cluster.partitions().of(calls.get(0).place());
    this.first =
        to.kind() == Bundle.Kind.READS
            ? CallState.first(Repeat.READ)
            : CallState.first(
                Repeat.IN_BUNDLE, cluster.newKey(), cluster.stamps().next(() -> partitionOf(0)));
    this.states = new CallState[calls.size()];
    Arrays.fill(states, first);
    this.lastFailures = new FolkmootException[calls.size()];
    this.node = to.node();
  }

  void start() {
    if (cluster.begin(this)) locked(this::attempt);
  }

  private void locked(Runnable step) {
    List<Runnable> now;
    synchronized (this) {
      step.run();
      now = due;
      due = new ArrayList<>();
    }
    now.forEach(Runnable::run);
  }

  private void forEachOpen(IntConsumer position) {
    for (int at = done.nextClearBit(0); at < calls.size(); at = done.nextClearBit(at + 1))
      position.accept(at);
  }

  private boolean isAllDone() {
    return done.cardinality() == calls.size();
  }

  private String partitionOf(int at) {
    return keyspace.nameOf(calls.get(at).place());
  }

  private Duration left() {
    return calls.get(0).left();
  }

  private void attempt() {
    dropCancelled();
    Duration left = left();
    if (left.toMillis() < 1) forEachOpen(this::fail);
    if (isAllDone()) {
      end();
      return;
    }
    Duration patience = Collections.min(List.of(left, cluster.attemptTimeout()));
    long elapsedNanos = cluster.timeout().minus(left).toNanos();
    long age = 0;
    for (CallState state : states) age = Math.max(age, RULE.ageMillis(state, elapsedNanos));
    Bundle.Attempt attempt =
        new Bundle.Attempt(
            bundle,
            first.key(),
            age,
            first.stamp(),
            Attempts.timeoutOfNode(patience),
            (BitSet) done.clone(),
            traces,
            bundle.kind() == Bundle.Kind.COMMANDS
                ? TypeVersions.join(calls.stream().map(call -> call.form().typeVersion()))
                : "");
    int number = ++attempts;
    int to = node;
    forEachOpen(unanswered::set);
    lastRefusal = Optional.empty();
    due.add(() -> send(number, to, attempt, patience));
  }

  /** Without a call that may be applied, its entry would no longer match its idempotency key. */
  private void dropCancelled() {
    BitSet cancelled = new BitSet();
    forEachOpen(at -> cancelled.set(at, calls.get(at).result().isCancelled()));
    if (cancelled.cardinality() + done.cardinality() < calls.size())
      forEachOpen(at -> cancelled.set(at, cancelled.get(at) && !states[at].mayBeApplied()));
    cancelled.stream().forEach(at -> finish(at, BundledCall::drop));
  }

  private void send(int number, int to, Bundle.Attempt attempt, Duration patience) {
    if (!traces.isEmpty())
      for (BundledCall<?> call : calls) cluster.addressOf(to).forEach(call.span()::set);
    cluster
        .send(to, attempt, patience, part -> locked(() -> onResults(number, part)))
        .whenComplete((response, failure) -> locked(() -> onAttemptEnded(response, failure)));
  }

  private void avoidOpenPartitions() {
    forEachOpen(at -> keyspace.pauseBundles(calls.get(at).place()));
  }

  private void onResults(int number, Bundle.Results part) {
    if (number != attempts) return;
    boolean isFirst = true;
    int leftOut = 0;
    for (Bundle.Result result : part.results()) {
      int at = result.position();
      if (!unanswered.get(at)) continue;
      if (isFirst) keyspace.learn(calls.get(at).place(), part.leader());
      isFirst = false;
      unanswered.clear(at);
      if (result.status() == 200 || (result.status() == 404 && result.body().length == 0)) {
        onSuccess(at, result);
      } else if (result.status() == Bundle.Result.SEND_ALONE) {
        // A held key, a slow entity or a pause of its host does not end the bundles of the others.
        if (bundle.kind() == Bundle.Kind.READS || ++leftOut > part.results().size() / 2)
          keyspace.pauseBundles(calls.get(at).place());
        decide(at, AttemptResult.LEFT_OUT);
      } else {
        Map<String, String> headers = Map.of("Retry-After", Long.toString(result.number()));
        String body = new String(result.body(), StandardCharsets.UTF_8);
        onRefusal(at, Refusal.of(new Response(result.status(), headers, body)));
      }
    }
    late.cancel(false);
    if (!unanswered.isEmpty())
      late = cluster.threads().timer(LATE, () -> locked(this::avoidOpenPartitions));
  }

  /** Treats the answer as lost if too many others wait for their callbacks. */
  private void onSuccess(int at, Bundle.Result result) {
    Optional<String> full = cluster.room().limitForAnswer(result.body().length);
    if (full.isEmpty()) {
      finish(at, call -> call.succeed(result));
    } else {
      lastFailures[at] = FolkmootException.tooManyCalls(full.get());
      decide(at, AttemptResult.NO_ANSWER);
    }
  }

  private void onRefusal(int at, Refusal refusal) {
    cluster.nodes().refusedByNode(node, refusal);
    Next next = note(at, refusal.result());
    lastFailures[at] = next == Next.UNKNOWN ? refusal.finalError() : refusal.error();
    if (next == Next.AGAIN) lastRefusal = Optional.of(refusal.response());
    // The stamp of the next bundle may not fit this partition either.
    if (next == Next.ALONE) keyspace.pauseBundles(calls.get(at).place());
    goOn(at);
  }

  private void decide(int at, AttemptResult result) {
    note(at, result);
    goOn(at);
  }

  /** Lets the rule decide on what an attempt has brought for one call. */
  private Next note(int at, AttemptResult result) {
    long newStamp = cluster.stamps().learn(() -> partitionOf(at), result);
    states[at] = RULE.after(states[at], result, newStamp);
    return states[at].next();
  }

  /** Does what the rule has decided. A call that is sent again waits for the next attempt. */
  private void goOn(int at) {
    switch (states[at].next()) {
      case ALONE -> finish(at, call -> call.sendAlone(() -> {}));
      // A bundle reports what is absent without an error, so no error is the result of a call.
      case DONE, FAILED, UNKNOWN -> fail(at);
      case AGAIN, AT_ONCE -> {}
    }
  }

  private void onAttemptEnded(Response response, Throwable failure) {
    late.cancel(false);
    if (failure != null) onNoAnswer(Calls.cause(failure));
    else if (response.status() >= 400) onBundleRefused(Refusal.of(response));
    else if (!unanswered.isEmpty())
      onNoAnswer(
          FolkmootException.invalidAnswer(
              response.status(),
              "The answer with the status "
                  + response.status()
                  + " is not from a node: check the URL and its proxy"));
    unanswered.clear();
    if (isAllDone()) {
      end();
      return;
    }
    avoidOpenPartitions();
    Duration pause =
        lastRefusal.isPresent()
            ? backoff.next(lastRefusal.get(), cluster.nodes().count())
            : backoff.next();
    forEachOpen(at -> lastFailures[at] = longestFailure(at, pause));
    if (Attempts.hasTime(pause, left())) {
      node = cluster.nodes().after(node);
      cluster.threads().after(pause, () -> locked(this::attempt));
    } else {
      forEachOpen(this::fail);
      end();
    }
  }

  private FolkmootException longestFailure(int at, Duration pause) {
    return waited
        .computeIfAbsent(at, any -> new LongestWait<>(calls.get(0).beganNanos(), cluster.timeout()))
        .add(lastFailures[at].code(), lastFailures[at], pause);
  }

  private void onNoAnswer(Throwable cause) {
    if (unanswered.isEmpty()) return;
    cluster.nodes().failed(node);
    FolkmootException failure =
        cause instanceof FolkmootException invalid ? invalid : FolkmootException.noAnswer(cause);
    AttemptResult result =
        cause instanceof Transport.NotSent ? AttemptResult.NOT_SENT : AttemptResult.NO_ANSWER;
    for (int at : unanswered.stream().toArray()) {
      lastFailures[at] = failure;
      decide(at, result);
    }
  }

  private void onBundleRefused(Refusal refusal) {
    cluster.nodes().refused(node, refusal);
    boolean isBusy = refusal.response().status() == 429;
    if (!isBusy) keyspace.bundles(bundle.kind()).onRefusal(refusal.response().status());
    lastRefusal = Optional.of(refusal.response());
    forEachOpen(at -> {
      lastFailures[at] = refusal.error();
      decide(at, refusal.result().ofBundle());
    });
  }

  private void fail(int at) {
    FolkmootException last =
        lastFailures[at] == null ? FolkmootException.notSentInTime() : lastFailures[at];
    FolkmootException failure = states[at].mayBeApplied() ? last.withUnknownOutcome() : last;
    finish(at, call -> call.fail(failure));
  }

  private void finish(int at, Consumer<BundledCall<?>> how) {
    done.set(at);
    due.add(() -> how.accept(calls.get(at)));
  }

  private void end() {
    if (hasEnded) return;
    hasEnded = true;
    cluster.end(this);
    due.add(onEnd);
  }

  @Override
  public void onClose() {
    locked(() -> {
      unanswered.stream().forEach(at -> note(at, AttemptResult.NO_ANSWER));
      unanswered.clear();
      Arrays.fill(lastFailures, FolkmootException.closed());
      forEachOpen(this::fail);
      end();
    });
  }
}
