package folkmoot.client;

import folkmoot.client.tracing.ContextFreePool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Holds the threads of a client.
 *
 * <p>One thread runs the callbacks in their order, so the calls that they make leave together. If
 * it does not come back from one for a few milliseconds, another thread takes over the queue, up to
 * a limit for the process.
 */
class Threads {
  private static final Duration STALL = Duration.ofMillis(2);

  private static final int MAX_BLOCKED = 1024;
  private static final int MAX_REQUESTS = 4096;

  /** Has a permit for each thread that may still block in a callback, or wait for a node. */
  record Permits(Semaphore blocked, Semaphore requests) {
    static final Permits OF_PROCESS =
        new Permits(new Semaphore(MAX_BLOCKED), new Semaphore(MAX_REQUESTS));
  }

  private final Permits permits;
  private final ExecutorService pool =
      ContextFreePool.cached(task -> daemon(task, "folkmoot-client"));
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, task -> daemon(task, "folkmoot-client-timer"), new ThreadPoolExecutor.DiscardPolicy());
  private final Optional<Executor> ofUser;
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private volatile Worker worker;
  private long taken;
  private boolean isWatched;
  private boolean isClosed;

  private final class Worker implements Runnable {
    volatile Thread thread;
    boolean hasPermit;
    boolean hasEnded;

    @Override
    public void run() {
      thread = Thread.currentThread();
      try {
        for (Runnable task = take(this); task != null; task = take(this)) task.run();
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

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  Executor pool() {
    return pool;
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
      pool.execute(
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

  /** Returns the time by which locks are renewed. A test may let it run ahead. */
  long nanoTime() {
    return System.nanoTime();
  }

  /** Runs a task that does not block. Nothing runs after the close. */
  void after(Duration delay, Runnable task) {
    var unused = timer(delay, task);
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
    enqueue(ofUser.isEmpty() ? task : () -> handOver(task));
  }

  private void handOver(Runnable task) {
    try {
      ofUser.orElseThrow().execute(task);
    } catch (RejectedExecutionException refused) {
      task.run();
    }
  }

  /** Runs a task behind the callbacks that wait. */
  synchronized void enqueue(Runnable task) {
    queue.add(task);
    if (worker == null) startWorker();
    else watch();
  }

  boolean isInCallback() {
    Worker present = worker;
    return present != null && Thread.currentThread().equals(present.thread);
  }

  private void startWorker() {
    worker = new Worker();
    if (isClosed) daemon(worker, "folkmoot-client").start();
    else pool.execute(worker);
  }

  private synchronized Runnable take(Worker by) {
    if (worker != by) return null;
    Runnable task = queue.poll();
    taken++;
    // No timer watches any more, so the worker leaves before it may block.
    if (task == null || isClosed) worker = null;
    if (isClosed && !queue.isEmpty()) startWorker();
    else if (!queue.isEmpty()) watch();
    return task;
  }

  private void watch() {
    if (isWatched) return;
    isWatched = true;
    long before = taken;
    after(STALL, () -> look(before));
  }

  private synchronized void look(long before) {
    isWatched = false;
    if (queue.isEmpty()) return;
    if (taken == before
        && worker.thread != null
        && (worker.hasEnded || permits.blocked().tryAcquire())) {
      worker.hasPermit = !worker.hasEnded;
      startWorker();
    }
    watch();
  }

  /** A worker also ends if a task throws. */
  private synchronized void onEnd(Worker ended) {
    ended.hasEnded = true;
    if (ended.hasPermit) permits.blocked().release();
  }

  /** Waits a moment for the threads to end. A callback that blocks keeps its thread. */
  void close() {
    synchronized (this) {
      isClosed = true;
      worker = null;
      if (!queue.isEmpty()) startWorker();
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
