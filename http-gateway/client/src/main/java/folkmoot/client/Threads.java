package folkmoot.client;

import folkmoot.client.tracing.ContextFreePool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Holds the threads of a client.
 *
 * <p>One thread runs the callbacks in their order, so the calls that they make leave together. If
 * it does not come back from one for a few milliseconds, another thread takes over the queue, up to
 * a limit for the process.
 *
 * <p>The last threads below that limit are kept for the results that blocked callbacks wait for:
 * each {@linkplain Callback level} leaves some to the deeper ones.
 *
 * <p>All are platform threads. With virtual ones for the requests, a put took 30 µs of CPU time
 * instead of 23.
 */
class Threads {
  private static final Duration STALL = Duration.ofMillis(2);

  /** After this time, blocked callbacks are taken to wait for one that is held back. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final int MAX_BLOCKED = 256;
  private static final int MAX_REQUESTS = 4096;
  private static final int MAX_HTTP_THREADS = 64;

  /**
   * Has a permit for each thread that may still block in a callback, or wait for a node.
   *
   * @param reserve the permits for blocking that each level of callbacks has more than the last
   */
  record Permits(Semaphore blocked, Semaphore requests, int reserve) {
    static final Permits OF_PROCESS =
        new Permits(new Semaphore(MAX_BLOCKED), new Semaphore(MAX_REQUESTS), 32);
  }

  private final Permits permits;
  private final ExecutorService pool =
      ContextFreePool.cached(task -> daemon(task, "folkmoot-client"));
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, task -> daemon(task, "folkmoot-client-timer"), new ThreadPoolExecutor.DiscardPolicy());

  /** Its thread exists only while it has a task, so it needs no close. */
  private final ScheduledThreadPoolExecutor timerAfterClose =
      new ScheduledThreadPoolExecutor(0, task -> daemon(task, "folkmoot-client-timer"));

  private final Optional<Executor> ofUser;
  private final List<Deque<Callback>> levels =
      Stream.<Deque<Callback>>generate(ArrayDeque::new).limit(Callback.LEVELS).toList();

  /** The workers that have been replaced, and have a permit. The latest is the last. */
  private final Deque<Worker> blocked = new ArrayDeque<>();

  private int queued;
  private volatile Worker worker;
  private long taken;
  private boolean isWatched;
  private boolean isClosed;

  private final class Worker implements Runnable {
    volatile Thread thread;
    long replacedNanos;
    boolean hasEnded;

    @Override
    public void run() {
      thread = Thread.currentThread();
      try {
        for (Runnable task = take(this); task != null; task = take(this)) {
          Relay.passOn();
          task.run();
        }
      } finally {
        onEnd(this);
      }
    }
  }

  Threads(Optional<Executor> ofUser) {
    this(ofUser, Permits.OF_PROCESS);
  }

  Threads(Optional<Executor> ofUser, Permits permits) {
    this.permits = permits;
    this.ofUser = ofUser;
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns threads for the HTTP client of the JDK, whose tasks do not wait for each other. */
  Executor pool() {
    return new LimitedExecutor(pool, MAX_HTTP_THREADS);
  }

  /**
   * Runs a request on a thread of its own.
   *
   * @throws RejectedExecutionException if the process has too many, or after the close
   */
  void runRequest(Runnable request) {
    if (!permits.requests().tryAcquire())
      throw new RejectedExecutionException("this process has " + MAX_REQUESTS + " open requests");
    try {
      Relay.execute(
          pool,
          () -> {
            try {
              request.run();
            } finally {
              permits.requests().release();
            }
          });
    } catch (RejectedExecutionException closed) {
      permits.requests().release();
      throw new RejectedExecutionException("the client is closed", closed);
    }
  }

  /**
   * Names the limit that keeps this thread from making a call. A callback that no other thread can
   * replace would wait for the result for ever.
   */
  Optional<String> limitOfCallbacks() {
    return permits.blocked().availablePermits() == 0 && isInCallback()
        ? Optional.of(MAX_BLOCKED + " callbacks block in this process")
        : Optional.empty();
  }

  /** Returns the time by which locks are renewed and bundles wait. A test may let it run ahead. */
  long nanoTime() {
    return System.nanoTime();
  }

  /** Runs a task that does not block. Nothing runs after the close. */
  void after(Duration delay, Runnable task) {
    var _ = timer(delay, task);
  }

  /** Like {@link #after}, for a task that is mostly cancelled. */
  Future<?> timer(Duration delay, Runnable task) {
    return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Runs code of the user, also after the close. It must throw nothing. The user's executor is
   * called from the queue, too, since it may run the task at once.
   */
  void callBack(Runnable task) {
    callBack(Callback.NONE, task);
  }

  /** Runs code of the user for a call that was made in this callback. */
  void callBack(Callback madeIn, Runnable task) {
    enqueue(new Callback(madeIn, ofUser.isEmpty() ? task : () -> handOver(task)));
  }

  private void handOver(Runnable task) {
    try {
      ofUser.orElseThrow().execute(task);
    } catch (RejectedExecutionException refused) {
      task.run();
    }
  }

  /** Runs a task that does not block, behind the callbacks that wait. */
  void enqueue(Runnable task) {
    enqueue(new Callback(Callback.NONE, () -> Relay.lastStep(task)));
  }

  private synchronized void enqueue(Callback callback) {
    levels.get(callback.level()).add(callback);
    queued++;
    if (worker == null && mayGoOn()) startWorker();
    else watch();
  }

  synchronized boolean hasBlockedCallbacks() {
    return !blocked.isEmpty();
  }

  boolean isInCallback() {
    Worker present = worker;
    return present != null && Thread.currentThread().equals(present.thread);
  }

  private void startWorker() {
    worker = new Worker();
    if (isClosed) daemon(worker, "folkmoot-client").start();
    else Relay.execute(pool, worker);
  }

  private synchronized Runnable take(Worker by) {
    if (worker != by) return null;
    taken++;
    Callback next = null;
    if (mayGoOn()) {
      int level = deepestLevel();
      // What the blocked callbacks wait for has probably come after all those that would block.
      next = isHeldBack(level) ? levels.get(level).pollLast() : levels.get(level).pollFirst();
      queued--;
    } else {
      worker = null;
    }
    if (queued > 0) watch();
    return next;
  }

  private boolean mayGoOn() {
    return queued > 0
        && (!isHeldBack(deepestLevel())
            || nanoTime() - blocked.getLast().replacedNanos > PATIENCE.toNanos());
  }

  private int deepestLevel() {
    int level = Callback.LEVELS - 1;
    while (levels.get(level).isEmpty()) level--;
    return level;
  }

  /** A client always has one thread, also if other clients have taken all permits. */
  private boolean isHeldBack(int level) {
    return !blocked.isEmpty()
        && permits.blocked().availablePermits() < (Callback.LEVELS - 1 - level) * permits.reserve();
  }

  private void watch() {
    if (isWatched) return;
    isWatched = true;
    long before = taken;
    var _ =
        (isClosed ? timerAfterClose : timer)
            .schedule(() -> look(before), STALL.toNanos(), TimeUnit.NANOSECONDS);
  }

  private synchronized void look(long before) {
    isWatched = false;
    if (queued == 0) return;
    if (worker != null && worker.thread != null && taken == before) {
      if (worker.hasEnded) {
        worker = null;
      } else if (permits.blocked().tryAcquire()) {
        worker.replacedNanos = nanoTime();
        blocked.add(worker);
        worker = null;
      }
    }
    if (worker == null && mayGoOn()) startWorker();
    watch();
  }

  /** A worker also ends if a task throws. */
  private synchronized void onEnd(Worker ended) {
    ended.hasEnded = true;
    if (blocked.remove(ended)) permits.blocked().release();
  }

  /** Waits a moment for the threads to end. A callback that blocks keeps its thread. */
  void close() {
    synchronized (this) {
      isClosed = true;
      isWatched = false;
      if (queued > 0) watch();
    }
    timer.shutdown();
    pool.shutdown();
    try {
      pool.awaitTermination(100, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
