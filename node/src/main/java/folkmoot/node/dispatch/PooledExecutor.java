package folkmoot.node.dispatch;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps tasks for one thread, and has a pool that takes over if that thread is held up. */
abstract class PooledExecutor extends AbstractExecutorService {
  final ExecutorService pool;

  PooledExecutor(ExecutorService pool) {
    this.pool = pool;
  }

  /** Is called at intervals. If no task has ended during a whole one, the pool takes over. */
  abstract void check();

  abstract void handToPool();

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
