package folkmoot.client.tracing;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each task without the trace of the thread that has submitted it.
 *
 * <p>A tracing agent makes the submitter's context current during {@link Runnable#run}. Our tasks
 * work for many requests, so that context would be a stranger's. This pool does the work in {@link
 * #beforeExecute}, where the agent has not yet set it.
 */
public final class ContextFreePool extends ThreadPoolExecutor {
  /** Runs its task once. It is still undone in {@code run} if an agent has wrapped this object. */
  private static final class Once implements Runnable {
    private Runnable task;

    Once(Runnable task) {
      this.task = task;
    }

    void work() {
      Runnable undone = task;
      task = null;
      if (undone != null) undone.run();
    }

    @Override
    public void run() {
      work();
    }
  }

  /** Creates a pool with so many core threads, and no limit for further ones. */
  public ContextFreePool(
      int coreThreads, Duration keepAlive, BlockingQueue<Runnable> queue, ThreadFactory threads) {
    super(
        coreThreads, Integer.MAX_VALUE, keepAlive.toNanos(), TimeUnit.NANOSECONDS, queue, threads);
  }

  /** Returns a pool that starts a thread whenever none is idle. */
  public static ContextFreePool cached(ThreadFactory threads) {
    return new ContextFreePool(0, Duration.ofMinutes(1), new SynchronousQueue<>(), threads);
  }

  @Override
  public void execute(Runnable task) {
    super.execute(new Once(task));
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    if (task instanceof Once once) once.work();
  }
}
