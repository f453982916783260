package folkmoot.client;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps two requests to a node open, and joins the calls that arrive meanwhile into the next one.
 * It never waits to fill a batch.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A callback completes another future.
final class Batcher {
  private static final int USUAL_REQUESTS = 2;
  private static final int MAX_REQUESTS = 64;
  private static final int MAX_LINES = 256;

  /** An escaped character has up to six bytes, and a multi request up to 1 MiB. */
  private static final int MAX_CHARS = 170_000;

  private static final int LARGE_CHARS = 32 << 10;

  /** Slower requests do not hold up the calls behind them. */
  private static final Duration SLOW = Duration.ofMillis(20);

  private static final long WITHOUT_MULTI_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Transport plain;
  private final int node;
  private final Threads threads;
  private final long maxWaitNanos;
  private final Flusher flusher;
  private final Deque<MultiRequest.Line> waiting = new ArrayDeque<>();
  private int open;
  private long sentNanos;
  private long multiFromNanos = System.nanoTime();

  /**
   * Creates the batcher of one node.
   *
   * @param maxWait a call that has waited longer is not sent, since its attempt might end before
   *     the answer, and leave the outcome unknown
   */
  Batcher(Transport plain, int node, Threads threads, Duration maxWait) {
    this.maxWaitNanos = maxWait.toNanos();
    this.plain = plain;
    this.node = node;
    this.threads = threads;
    this.flusher = new Flusher(threads, this::flush);
  }

  CompletableFuture<Response> send(Request request) {
    MultiRequest.Line line =
        new MultiRequest.Line(request, new MultiRequest.Answer(), System.nanoTime());
    synchronized (this) {
      waiting.add(line);
    }
    flusher.afterNewCall();
    return line.answer();
  }

  private void flush() {
    for (MultiRequest.Line late : takeLate())
      late.answer().completeExceptionally(MultiRequest.Answer.waitedTooLong());
    for (List<MultiRequest.Line> batch = next(); !batch.isEmpty(); batch = next()) {
      batch.removeIf(line -> !line.answer().leave());
      if (batch.isEmpty()) onEnd();
      else if (batch.size() == 1) sendAlone(batch.get(0));
      else new MultiRequest(batch, this::onEnd, this::onNoMulti).send(plain, node, threads);
    }
  }

  private synchronized List<MultiRequest.Line> takeLate() {
    List<MultiRequest.Line> late = new ArrayList<>();
    long now = System.nanoTime();
    while (!waiting.isEmpty() && now - waiting.peek().queuedNanos() > maxWaitNanos)
      late.add(waiting.remove());
    return late;
  }

  private synchronized List<MultiRequest.Line> next() {
    // Calls whose attempt is over have gone on elsewhere.
    while (!waiting.isEmpty() && waiting.peek().answer().isDone()) waiting.remove();
    if (waiting.isEmpty()) return List.of();
    long now = System.nanoTime();
    boolean goesAlone = now - multiFromNanos < 0 || waiting.peek().chars() > LARGE_CHARS;
    boolean mayGrow = !goesAlone && waiting.size() < MAX_LINES;
    if (open >= MAX_REQUESTS) return List.of();
    if (mayGrow && open >= USUAL_REQUESTS && now - sentNanos < SLOW.toNanos()) {
      flusher.after(SLOW.toNanos() - (now - sentNanos));
      return List.of();
    }
    open++;
    sentNanos = now;
    return goesAlone ? new ArrayList<>(List.of(waiting.remove())) : takeBatch();
  }

  private List<MultiRequest.Line> takeBatch() {
    List<MultiRequest.Line> batch = new ArrayList<>(List.of(waiting.remove()));
    int chars = batch.get(0).chars();
    while (!waiting.isEmpty() && batch.size() < MAX_LINES) {
      chars += waiting.peek().chars();
      if (chars > MAX_CHARS) break;
      MultiRequest.Line line = waiting.remove();
      if (!line.answer().isDone()) batch.add(line);
    }
    return batch;
  }

  private void sendAlone(MultiRequest.Line line) {
    CompletableFuture<Response> sent = plain.send(node, line.requestNow().withoutEcho());
    sent.whenComplete((response, failure) -> {
      if (failure == null) line.answer().complete(response);
      else line.answer().completeExceptionally(failure);
      onEnd();
    });
    line.answer()
        .whenComplete((response, failure) -> {
          if (failure != null) sent.completeExceptionally(failure);
        });
  }

  private void onEnd() {
    boolean hasWaiting;
    synchronized (this) {
      open--;
      hasWaiting = !waiting.isEmpty();
    }
    if (hasWaiting) flusher.afterCallbacks();
  }

  /** The node takes only small requests, and has run none of these. */
  private synchronized void onNoMulti(List<MultiRequest.Line> lines) {
    multiFromNanos = System.nanoTime() + WITHOUT_MULTI_NANOS;
    waiting.addAll(lines);
  }
}
