package folkmoot.node.entity;

import folkmoot.client.tracing.ContextFreePool;
import folkmoot.entity.ActivityWorker;
import folkmoot.node.time.Clock;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Gives each attempt at an activity a platform thread, which later attempts use again. On virtual
 * threads, as many attempts that compute as there are cores would keep all others from running.
 */
public final class ActivityPool implements ActivityThreads {
  private static final long STUCK_NANOS = Duration.ofSeconds(10).toNanos();

  /** One attempt. It is guarded by the lock of the pool. */
  private static final class Running {
    final Thread thread = Thread.currentThread();
    OptionalLong interruptedNanos = OptionalLong.empty();
  }

  private final Clock clock;
  private final ExecutorService threads;
  private final IdentityHashMap<CallRequest, Running> running = new IdentityHashMap<>();

  public ActivityPool(ActivityWorker<?, ?> worker, Clock clock) {
    this.clock = clock;
    AtomicInteger numbers = new AtomicInteger();
    threads =
        ContextFreePool.cached(work -> {
          String name = worker.activity().name() + "-" + numbers.incrementAndGet();
          // The thread of the node that starts it has nothing to hand down.
          Thread thread = new Thread(null, work, "activity-" + name, 0, false);
          thread.setDaemon(true);
          thread.setContextClassLoader(worker.code().getClass().getClassLoader());
          return thread;
        });
  }

  @Override
  public void run(CallRequest request, Supplier<CallResult> attempt, Consumer<CallResult> then) {
    try {
      threads.execute(() -> then.accept(runHere(request, attempt)));
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      then.accept(
          new CallResult.Failed(
              CallResult.Cause.UNAVAILABLE, "no thread could be started", Duration.ZERO));
    }
  }

  private CallResult runHere(CallRequest request, Supplier<CallResult> attempt) {
    synchronized (this) {
      running.put(request, new Running());
    }
    try {
      return attempt.get();
    } finally {
      end(request);
    }
  }

  /** No interrupt comes afterwards, and the pool clears one that has come before. */
  private synchronized void end(CallRequest request) {
    running.remove(request);
  }

  @Override
  public synchronized void interrupt(CallRequest request) {
    Running run = running.get(request);
    if (run == null || run.interruptedNanos.isPresent()) return;
    run.interruptedNanos = OptionalLong.of(clock.nanos());
    run.thread.interrupt();
  }

  @Override
  public synchronized int stuck() {
    long now = clock.nanos();
    return (int)
        running.values().stream()
            .filter(run -> now - run.interruptedNanos.orElse(now) > STUCK_NANOS)
            .count();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
