package folkmoot.client;

import folkmoot.client.tracing.ServerAddress;
import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Holds what all calls of a client share: its transport, what it knows of the nodes, and all that
 * is open.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks only clean up.
final class Cluster {
  /** Something that must end when the client is closed. */
  interface Open {
    void onClose();

    /** Returns the size of its request, which never changes. */
    default int bytes() {
      return 0;
    }
  }

  private static final int MAX_SHARED_WATCHES = 4096;

  /** A node that keeps an attempt waiting for so long is asked whether it is ready. */
  private static final Duration SLOW_ATTEMPT = Duration.ofSeconds(1);

  private final Transport transport;
  private final Threads threads;
  private final Duration timeout;
  private final NodeChoice nodes;
  private final Partitions partitions = new Partitions(this);
  private final Bundles bundles;
  private final Room room;
  private final Tracing tracing = Tracing.find(Tracing.class.getClassLoader());
  private final List<Map<String, Object>> addresses;
  private final CallStamps stamps = new CallStamps();
  private final Set<Open> open = ConcurrentHashMap.newKeySet();
  private final Map<String, SharedWatch> sharedWatches = new ConcurrentHashMap<>();
  private final String keyPrefix = RetryRule.OWN_KEY_PREFIX + UUID.randomUUID() + "-";
  private final AtomicLong keys = new AtomicLong();
  private volatile boolean isClosed;

  Cluster(Transport transport, Threads threads, Duration timeout) {
    if (timeout.compareTo(Duration.ofMillis(10)) < 0 || timeout.compareTo(Duration.ofDays(1)) > 0)
      throw new IllegalArgumentException(
          "the timeout is " + timeout + ": allowed is 10 ms to a day");
    this.transport = transport;
    this.threads = threads;
    this.timeout = timeout;
    this.addresses =
        transport.urls().stream()
            .map(url -> ServerAddress.attributes(url.getScheme(), url.getRawAuthority()))
            .toList();
    this.room = new Room();
    this.bundles = new Bundles(this, transport);
    this.nodes =
        new NodeChoice(
            transport.nodes(),
            (node, request) -> within(attemptTimeout(), transport.send(node, request)),
            System::nanoTime);
  }

  Threads threads() {
    return threads;
  }

  NodeChoice nodes() {
    return nodes;
  }

  Partitions partitions() {
    return partitions;
  }

  Bundles bundles() {
    return bundles;
  }

  CallStamps stamps() {
    return stamps;
  }

  Tracing tracing() {
    return tracing;
  }

  /** Returns the attributes that name a node in a span. An embedded node has none. */
  Map<String, Object> addressOf(int node) {
    return addresses.isEmpty() ? Map.of() : addresses.get(node);
  }

  Room room() {
    return room;
  }

  /** Returns the failure of a new call of this size, if a limit keeps it out. */
  Optional<FolkmootException> refusalOf(int bytes) {
    return room.limitFor(bytes).or(threads::limitOfCallbacks).map(FolkmootException::tooManyCalls);
  }

  /** Gives the user the result of a call, which keeps so many bytes until then. */
  void callBack(Callback madeIn, int bytes, Runnable task) {
    threads.callBack(madeIn, room.untilItRuns(bytes, task));
  }

  /** Runs the task that completes this future. Results keep their order unless callbacks block. */
  void callBack(UserFuture<?> result, int bytes, Runnable task) {
    boolean goesFirst = result.isOnlyAwaited() && threads.hasBlockedCallbacks();
    callBack(goesFirst ? Callback.WAITING_THREAD : result.madeIn(), bytes, task);
  }

  Duration timeout() {
    return timeout;
  }

  /** An attempt that can be repeated gets 40 % of the timeout. */
  Duration attemptTimeout() {
    return Duration.ofNanos(timeout.toNanos() / 5 * 2);
  }

  /** Returns the one watch with this path that all waits for states use. */
  SharedWatch sharedWatch(String path) {
    // A watch that is forgotten still serves its waits, and then closes.
    if (sharedWatches.size() > MAX_SHARED_WATCHES) sharedWatches.clear();
    return sharedWatches.computeIfAbsent(path, first -> new SharedWatch(this, path));
  }

  String newKey() {
    return keyPrefix + Long.toString(keys.incrementAndGet(), 36);
  }

  CompletableFuture<Response> run(Call call) {
    return run(call, response -> {}, () -> false);
  }

  /**
   * Runs a call with all its attempts; {@code onAnswer} sees the answer of each. No attempt begins
   * after its future is cancelled.
   *
   * @param isCancelled stops the attempts, too, but the future still tells how the last one ends
   */
  CompletableFuture<Response> run(
      Call call, Consumer<Response> onAnswer, BooleanSupplier isCancelled) {
    Optional<FolkmootException> refusal = refusalOf(call.bytes());
    if (refusal.isPresent()) return CompletableFuture.failedFuture(refusal.get());
    return new Attempts(this, call, timeout, onAnswer, isCancelled).start();
  }

  /** Runs a call that is admitted already, or keeps or frees a lock, however many are open. */
  CompletableFuture<Response> run(Call call, Duration limit, Consumer<Response> onAnswer) {
    return new Attempts(this, call, limit, onAnswer, () -> false).start();
  }

  CompletableFuture<Response> send(int node, Request request, Duration limit) {
    return watched(node, limit, transport.send(node, request));
  }

  CompletableFuture<Response> send(
      int node, Bundle.Attempt attempt, Duration limit, Consumer<Bundle.Results> onResults) {
    return watched(node, limit, transport.send(node, attempt, onResults));
  }

  CompletableFuture<Transport.Feed> openFeed(int node, Request request) {
    return within(attemptTimeout(), transport.open(node, request));
  }

  /** Limits an attempt. New calls need not wait for its end to leave a node that is not ready. */
  private <T> CompletableFuture<T> watched(int node, Duration limit, CompletableFuture<T> awaited) {
    if (nodes.count() == 1 || limit.compareTo(SLOW_ATTEMPT) <= 0) return within(limit, awaited);
    long beganNanos = System.nanoTime();
    return unlessDone(
        awaited,
        SLOW_ATTEMPT,
        () -> {
          unlessDone(
              awaited,
              limit.minusNanos(System.nanoTime() - beganNanos),
              () -> giveUp(awaited, limit));
          nodes.doubt(node);
        });
  }

  <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> awaited) {
    return unlessDone(awaited, limit, () -> giveUp(awaited, limit));
  }

  private <T> CompletableFuture<T> unlessDone(
      CompletableFuture<T> awaited, Duration delay, Runnable task) {
    Future<?> timer = threads.timer(delay, task);
    awaited.whenComplete((value, failure) -> timer.cancel(false));
    return awaited;
  }

  private static void giveUp(CompletableFuture<?> awaited, Duration limit) {
    awaited.completeExceptionally(
        new TimeoutException("nothing came for " + limit.toMillis() + " ms"));
  }

  /**
   * Registers something. If the client is closed, it is told so at once, and this returns false.
   */
  boolean begin(Open what) {
    room.enter(what.bytes());
    open.add(what);
    if (!isClosed) return true;
    if (open.remove(what)) what.onClose();
    return false;
  }

  void end(Open what) {
    if (open.remove(what)) room.leave(what.bytes());
  }

  void close() {
    isClosed = true;
    for (Open each : List.copyOf(open)) if (open.remove(each)) each.onClose();
    room.close();
    transport.close();
    threads.close();
  }
}
