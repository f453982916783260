package folkmoot.node.dispatch;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs the selector of Pekko's TCP, and makes its thread a {@link Carrier}. Each task of the
 * selector submits the next one, which waits while the thread carries turns. If that takes long, as
 * in a sync that hangs, another thread goes on selecting, so that the node still hears its peers.
 */
final class SelectorExecutor extends PooledExecutor {
  private static final ScopedValue<SelectorExecutor> SELECTING = ScopedValue.newInstance();

  private final AtomicReference<Runnable> next = new AtomicReference<>();

  /** The task that was waiting at the last check. Pekko wraps each one anew. */
  private volatile Runnable seen;

  SelectorExecutor(ExecutorService pool) {
    super(pool);
  }

  @Override
  public void execute(Runnable task) {
    if (!SELECTING.isBound() || !next.compareAndSet(null, task)) start(task);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // It asks whether the very same task still waits.
  void check() {
    Runnable waiting = next.get();
    if (waiting != null && waiting == seen && next.compareAndSet(waiting, null)) start(waiting);
    seen = waiting;
  }

  private void start(Runnable first) {
    pool.execute(() -> {
      for (Runnable task = first; task != null; task = next.getAndSet(null)) {
        Runnable step = task;
        Carrier.run(() -> ScopedValue.where(SELECTING, this).run(step));
      }
    });
  }

  @Override
  void handToPool() {
    Runnable waiting = next.getAndSet(null);
    if (waiting != null) start(waiting);
  }
}
