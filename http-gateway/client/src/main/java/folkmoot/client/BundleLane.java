package folkmoot.client;

import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.client.transport.CallTraces;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps one bundle of a kind open at a node, and joins the calls that arrive meanwhile into the
 * next one. A full bundle leaves at once. Appends wait for {@link ReturningCallers}.
 *
 * <p>After a bundle of other writes, the next one waits for the rest of its {@link LaneGroup}: at
 * most as long as its own answer has taken, and at most 20 ms. If another node is slower than that
 * again and again, the waiting pauses.
 */
final class BundleLane {
  record Address(String keyspace, Bundle.Kind kind, int node) {}

  /** A slower bundle does not hold up the calls behind it. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * If no answer is faster, the time goes to the network, and a second bundle shortens the wait.
   */
  private static final long FAR_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The calls of a bundle share the deadline of its oldest one. */
  private static final long MAX_SPREAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Cluster cluster;
  private final Flusher flusher;
  private final Flusher endOfWait;
  private final Address address;
  private final LaneGroup group;
  private final boolean bundlesLoneCalls;
  private final Deque<BundledCall<?>> waiting = new ArrayDeque<>();
  private final ReturningCallers returning = new ReturningCallers();
  private int waitingBytes;
  private int open;
  private int openAlone;
  private long sentNanos;
  private long endedBefore;
  private List<BundledCall<?>> latest = List.of();
  private long fastestNanos = FAR_NANOS;

  BundleLane(Cluster cluster, Address address, LaneGroup group, boolean bundlesLoneCalls) {
    this.group = group;
    this.cluster = cluster;
    this.flusher = new Flusher(cluster.threads(), this::flush);
    this.endOfWait = new Flusher(cluster.threads(), this::flush);
    this.address = address;
    this.bundlesLoneCalls = bundlesLoneCalls;
  }

  void add(BundledCall<?> call) {
    boolean isFull;
    synchronized (this) {
      waiting.add(call);
      waitingBytes += BundleCodec.mostBytes(call.item());
      isFull = isFull();
    }
    if (isFull) flush();
    else flusher.afterNewCall();
  }

  private boolean isFull() {
    return waiting.size() >= Bundle.MAX_CALLS || waitingBytes >= Bundle.MAX_BYTES;
  }

  private void flush() {
    for (List<BundledCall<?>> calls = next(); !calls.isEmpty(); calls = next()) {
      long began = cluster.threads().nanoTime();
      List<BundledCall<?>> sent = calls;
      Runnable onEnd = () -> onEnd(sent, cluster.threads().nanoTime() - began);
      if (address.kind() == Bundle.Kind.APPENDS) {
        var _ = calls.get(0).result().thenRun(() -> onAnswer(sent.size(), began));
      }
      if (calls.size() == 1 && !bundlesLoneCalls) calls.get(0).sendAlone(onEnd);
      else cluster.bundles().send(address, calls, onEnd);
    }
  }

  /** The callers are awaited for at most as long as their answer has taken. */
  private synchronized void onAnswer(int calls, long beganNanos) {
    long now = cluster.threads().nanoTime();
    returning.onAnswer(calls + waiting.size(), now + Math.min(now - beganNanos, SLOW_NANOS));
  }

  private boolean waitsForCallers(long nowNanos) {
    if (isFull() || !returning.isAwaiting()) return false;
    long back =
        address.kind() == Bundle.Kind.APPENDS ? waiting.size() : group.ended(flusher) - endedBefore;
    long nanos = returning.waitNanos(back, nowNanos);
    if (nanos > 0) endOfWait.after(nanos);
    return nanos > 0;
  }

  private synchronized List<BundledCall<?>> next() {
    if (waiting.isEmpty()) return List.of();
    long now = cluster.threads().nanoTime();
    if (waitsForCallers(now)) return List.of();
    int usual = open == openAlone || fastestNanos > FAR_NANOS ? 2 : 1;
    if (open >= usual && !latest.isEmpty() && !isFull() && now - sentNanos < SLOW_NANOS) {
      flusher.after(SLOW_NANOS - (now - sentNanos));
      return List.of();
    }
    List<BundledCall<?>> calls = take();
    open++;
    group.onSent(calls.size());
    if (calls.size() == 1) openAlone++;
    sentNanos = now;
    latest = calls;
    return calls;
  }

  private List<BundledCall<?>> take() {
    List<BundledCall<?>> calls = new ArrayList<>(Math.min(waiting.size(), Bundle.MAX_CALLS));
    long oldestNanos = waiting.element().beganNanos();
    int bytes = 0;
    int traces = 0;
    while (!waiting.isEmpty()
        && calls.size() < Bundle.MAX_CALLS
        && traces < CallTraces.MAX_TRACES) {
      int more = BundleCodec.mostBytes(waiting.element().item());
      if (bytes + more >= Bundle.MAX_BYTES
          || waiting.element().beganNanos() - oldestNanos > MAX_SPREAD_NANOS) break;
      bytes += more;
      if (waiting.element().needsTraceparent()) traces++;
      calls.add(waiting.remove());
    }
    waitingBytes -= bytes;
    return calls;
  }

  private void onEnd(List<BundledCall<?>> calls, long nanos) {
    boolean hasWaiting;
    synchronized (this) {
      open--;
      if (calls.size() == 1) openAlone--;
      // Those that it has overtaken are slow.
      if (!latest.isEmpty() && latest.get(0).result().equals(calls.get(0).result()))
        latest = List.of();
      // It rises slowly, so that it follows a leader that moves away.
      fastestNanos = Math.min(nanos, fastestNanos + fastestNanos / 64 + 1);
      hasWaiting = !waiting.isEmpty();
      long ended = group.onEnded(calls.size());
      if (open == 0 && calls.size() > 1) awaitOtherLanes(ended, nanos);
    }
    if (hasWaiting) flusher.afterCallbacks();
  }

  private void awaitOtherLanes(long ended, long nanos) {
    if (address.kind() == Bundle.Kind.APPENDS || address.kind() == Bundle.Kind.READS) return;
    endedBefore = ended;
    returning.onAnswer(
        (int) (group.sent() - ended), cluster.threads().nanoTime() + Math.min(nanos, SLOW_NANOS));
  }
}
