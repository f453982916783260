package folkmoot.client;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Lets a thread whose task is about to end run the next task itself, instead of waking another
 * thread for it. So the thread that reads an answer runs its callbacks, and sends the request that
 * they have made.
 */
final class Relay {
  private static final ThreadLocal<Relay> OWN = new ThreadLocal<>();

  private final Executor pool;
  private boolean isInLastStep;
  private Runnable kept;

  private Relay(Executor pool) {
    this.pool = pool;
  }

  /** Runs a task on a thread of the pool, which may be this one after its present task. */
  @SuppressWarnings("ReferenceEquality") // A thread takes only the tasks of its own client.
  static void execute(Executor pool, Runnable task) {
    Relay own = OWN.get();
    if (own != null && own.pool == pool && own.isInLastStep && own.kept == null) own.kept = task;
    else pool.execute(() -> new Relay(pool).runFrom(task));
  }

  private void runFrom(Runnable first) {
    OWN.set(this);
    try {
      for (Runnable task = first; task != null; task = take()) {
        // A callback may have left an interrupt, which would close the next connection.
        var _ = Thread.interrupted();
        task.run();
      }
    } finally {
      passOn();
      OWN.remove();
    }
  }

  private Runnable take() {
    Runnable next = kept;
    kept = null;
    return next;
  }

  /**
   * Runs a step that does not block. The task of this thread then ends, or calls {@link #passOn}.
   */
  static void lastStep(Runnable step) {
    Relay own = OWN.get();
    if (own != null) own.isInLastStep = true;
    try {
      step.run();
    } finally {
      if (own != null) own.isInLastStep = false;
    }
  }

  /** Gives the task that this thread keeps to another one. That works also after the close. */
  static void passOn() {
    Relay own = OWN.get();
    Runnable next = own == null ? null : own.take();
    if (next == null) return;
    try {
      execute(own.pool, next);
    } catch (RejectedExecutionException closed) {
      Threads.daemon(next, "folkmoot-client").start();
    }
  }
}
