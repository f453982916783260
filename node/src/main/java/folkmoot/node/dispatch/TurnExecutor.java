package folkmoot.node.dispatch;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Runs tasks one after the other, in turns: one task of another executor runs many of them. If a
 * task blocks or takes long, a pool runs the others meanwhile, so that heartbeats go on.
 */
final class TurnExecutor extends AbstractExecutorService {
  private final Executor turns;
  private final int tasksPerTurn;
  private final long nanosPerTurn;
  private final LongSupplier clock;
  private final ExecutorService pool;
  private final Thread.UncaughtExceptionHandler failures;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean hasTurn = new AtomicBoolean();
  private final Runnable turn = this::runTurn;

  /** How many checks have found a turn, since a task has last ended in one. */
  private final AtomicInteger checks = new AtomicInteger();

  /** A turn ends after so many tasks, or with the first that ends after this time. */
  record Limit(int tasks, long nanos) {
    static final Limit NONE = new Limit(Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  TurnExecutor(
      Executor turns,
      Limit limit,
      LongSupplier clock,
      ExecutorService pool,
      Thread.UncaughtExceptionHandler failures) {
    this.turns = turns;
    this.tasksPerTurn = limit.tasks();
    this.nanosPerTurn = limit.nanos();
    this.clock = clock;
    this.pool = pool;
    this.failures = failures;
  }

  @Override
  public void execute(Runnable task) {
    if (isStalled()) {
      pool.execute(task);
      return;
    }
    tasks.add(task);
    askForTurn();
  }

  /** Is called at intervals. If no task has ended during a whole one, the pool takes over. */
  void check() {
    if (!hasTurn.get()) checks.set(0);
    else checks.updateAndGet(before -> Math.min(2, before + 1));
    if (isStalled()) handToPool();
  }

  private boolean isStalled() {
    return checks.get() == 2;
  }

  private void handToPool() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) pool.execute(task);
  }

  private void askForTurn() {
    if (hasTurn.get() || !hasTurn.compareAndSet(false, true)) return;
    try {
      turns.execute(turn);
    } catch (RejectedExecutionException closed) {
      hasTurn.set(false);
      handToPool();
    }
  }

  private void runTurn() {
    long began = clock.getAsLong();
    try {
      for (int left = tasksPerTurn; left > 0; left--) {
        Runnable task = tasks.poll();
        checks.lazySet(0);
        if (task == null) break;
        task.run();
        if (clock.getAsLong() - began >= nanosPerTurn) break;
      }
    } catch (RuntimeException | Error failure) {
      // The event loop would only log it; Pekko ends the process on a fatal error.
      failures.uncaughtException(Thread.currentThread(), failure);
    }
    hasTurn.set(false);
    if (!tasks.isEmpty()) askForTurn();
  }

  @Override
  public void shutdown() {
    handToPool();
    pool.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    handToPool();
    return pool.shutdownNow();
  }

  @Override
  public void close() {
    handToPool();
    pool.close();
  }

  @Override
  public boolean isShutdown() {
    return pool.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(timeout, unit);
  }
}
