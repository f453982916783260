package folkmoot.node.dispatch;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Runs tasks one after the other, in turns: one task of another executor runs many of them. If a
 * task blocks or takes long, a pool runs the others meanwhile, so that heartbeats go on.
 *
 * <p>A {@link Carrier} that causes a turn runs it itself, while the turns are short. Otherwise a
 * turn runs at its home.
 */
final class TurnExecutor extends PooledExecutor implements Carrier.Turn {
  /** A thread that goes on with further tasks holds other turns back for at most so long. */
  private static final long KEPT_NANOS = 200_000;

  private final Home home;
  private final Limit limit;
  private final LongSupplier clock;
  private final Thread.UncaughtExceptionHandler failures;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean hasTurn = new AtomicBoolean();
  private final Runnable turn;

  /** How many checks have found a turn, since a task has last ended in one. */
  private final AtomicInteger checks = new AtomicInteger();

  /** The recent turns have taken about so long. Only the thread that has the turn uses it. */
  private long turnNanos;

  /** A turn ends after so many tasks, or with the first that ends after this time. */
  record Limit(int tasks, long nanos) {
    static final Limit NONE = new Limit(Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  /**
   * Says where turns run.
   *
   * @param later takes a turn from a thread that may still add tasks to it
   * @param now takes a turn from a carrier
   * @param carriedNanos turns are carried while they take less; 0 for never
   */
  record Home(Executor later, Executor now, long carriedNanos) {}

  TurnExecutor(
      Home home,
      Limit limit,
      LongSupplier clock,
      ExecutorService pool,
      Thread.UncaughtExceptionHandler failures) {
    super(pool);
    this.home = home;
    this.limit = limit;
    this.clock = clock;
    this.failures = failures;
    this.turn = () -> runTurn(limit.nanos());
  }

  @Override
  public void execute(Runnable task) {
    if (isStalled()) {
      pool.execute(task);
      return;
    }
    tasks.add(task);
    if (takeTurn() && (home.carriedNanos() == 0 || !Carrier.keep(this))) send(home.later());
  }

  @Override
  void check() {
    if (!hasTurn.get()) checks.set(0);
    else checks.updateAndGet(before -> Math.min(2, before + 1));
    if (isStalled()) handToPool();
  }

  private boolean isStalled() {
    return checks.get() == 2;
  }

  @Override
  void handToPool() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) pool.execute(task);
  }

  private boolean takeTurn() {
    return !hasTurn.get() && hasTurn.compareAndSet(false, true);
  }

  @Override
  public void carry() {
    if (turnNanos < home.carriedNanos()) runTurn(Math.min(limit.nanos(), home.carriedNanos()));
    else sendHome();
  }

  @Override
  public void sendHome() {
    send(home.now());
  }

  private void send(Executor threads) {
    try {
      threads.execute(turn);
    } catch (RejectedExecutionException closed) {
      hasTurn.set(false);
      handToPool();
    }
  }

  private void runTurn(long mostNanos) {
    long began = clock.getAsLong();
    long nanos = 0;
    try {
      for (int left = limit.tasks(); left > 0 && nanos < mostNanos; left--) {
        Runnable task = tasks.poll();
        checks.lazySet(0);
        if (task == null) break;
        if (nanos >= KEPT_NANOS) Carrier.passOn();
        task.run();
        nanos = clock.getAsLong() - began;
      }
    } catch (RuntimeException | Error failure) {
      // The event loop would only log it; Pekko ends the process on a fatal error.
      failures.uncaughtException(Thread.currentThread(), failure);
    }
    turnNanos += (nanos - turnNanos) / 8;
    hasTurn.set(false);
    if (!tasks.isEmpty() && takeTurn()) sendHome();
  }
}
