package folkmoot.node.store.rocks;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Runs slow calls of RocksDB one after the other, so that they hold up no actor. */
final class BackgroundThread implements AutoCloseable {
  private final ScheduledThreadPoolExecutor executor;
  private final Semaphore ended = new Semaphore(0);

  BackgroundThread(String name) {
    executor =
        new ScheduledThreadPoolExecutor(
            1, task -> daemon(task, name), new ThreadPoolExecutor.DiscardPolicy()) {
          @Override
          protected void terminated() {
            ended.release();
          }
        };
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Does nothing after {@link #close}. */
  void run(Runnable task) {
    runAfter(Duration.ZERO, task);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task logs its own failure.
  void runAfter(Duration delay, Runnable task) {
    executor.schedule(() -> logFailure(task), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static void logFailure(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException failed) {
      LoggerFactory.getLogger(BackgroundThread.class).error("a task of the store failed", failed);
    }
  }

  /** Waits for the tasks that are due. It must not be closed meanwhile. */
  void awaitTasks() {
    Semaphore reached = new Semaphore(0);
    run(reached::release);
    reached.acquireUninterruptibly();
  }

  /** Waits for the tasks that are due, and discards the others. An interrupt does not end it. */
  @Override
  public void close() {
    executor.shutdown();
    ended.acquireUninterruptibly();
  }
}
