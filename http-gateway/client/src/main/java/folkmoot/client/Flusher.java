package folkmoot.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the flush of a queue of calls at the right moment, and plans it at most once. */
final class Flusher {
  private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Threads threads;
  private final Runnable flush;
  private final AtomicBoolean isQueued = new AtomicBoolean();
  private final AtomicBoolean isTimerSet = new AtomicBoolean();

  Flusher(Threads threads, Runnable flush) {
    this.threads = threads;
    this.flush = flush;
  }

  /** Flushes at once, unless a callback has made the new call. */
  void afterNewCall() {
    if (threads.isInCallback()) afterCallbacks();
    else flush.run();
  }

  /** The callbacks that wait are about to make calls, too. Slow ones are not awaited. */
  void afterCallbacks() {
    if (isQueued.compareAndSet(false, true)) threads.enqueue(() -> run(isQueued));
    after(MAX_WAIT_NANOS);
  }

  /** Flushes after this time, unless a timer is set already. */
  void after(long nanos) {
    if (isTimerSet.compareAndSet(false, true))
      threads.after(Duration.ofNanos(nanos), () -> run(isTimerSet));
  }

  private void run(AtomicBoolean isPlanned) {
    isPlanned.set(false);
    flush.run();
  }
}
