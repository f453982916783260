package folkmoot.node.dispatch;

import com.typesafe.config.Config;
import folkmoot.gateway.server.EventLoop;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutionContexts;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.apache.pekko.dispatch.ThreadPoolExecutorConfigurator;

/**
 * Gives a dispatcher the executor that its setting {@code turns} names:
 *
 * <ul>
 *   <li>{@code loop}: a {@link TurnExecutor} whose home is the {@link EventLoop}.
 *   <li>{@code pool}: one whose home is a pool, for tasks that block. A turn that the loop causes
 *       begins when the turn of the loop has ended: by then it has sent all that belongs into one
 *       batch.
 *   <li>{@code selector}: a {@link SelectorExecutor}.
 * </ul>
 */
public final class TurnConfigurator extends ExecutorServiceConfigurator {
  /** The scheduler makes 20 ms of it. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  private final Config config;
  private final DispatcherPrerequisites prerequisites;
  private final EventLoop loop;

  public TurnConfigurator(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    this.config = config;
    this.prerequisites = prerequisites;
    this.loop = prerequisites.settings().setup().get(EventLoop.class).orElseThrow();
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    String turns = config.getString("turns");
    // A fork-join pool loses a mailbox after a fatal error, which matters where the JVM goes on.
    ExecutorServiceConfigurator pools =
        !turns.equals("loop") || !prerequisites.settings().JvmExitOnFatalError()
            ? new ThreadPoolExecutorConfigurator(
                config.getConfig("thread-pool-executor"), prerequisites)
            : new ForkJoinExecutorConfigurator(
                config.getConfig("fork-join-executor"), prerequisites);
    Thread.UncaughtExceptionHandler failures =
        threads.newThread(() -> {}).getUncaughtExceptionHandler();
    LongSupplier clock = loop::nanos;
    return () -> {
      ExecutorService pool =
          pools.createExecutorServiceFactory(id, threads).createExecutorService();
      PooledExecutor executor =
          switch (turns) {
            case "loop" -> new TurnExecutor(onLoop(), limit(), clock, pool, failures);
            case "pool" ->
                new TurnExecutor(on(pool), TurnExecutor.Limit.NONE, clock, pool, failures);
            case "selector" -> new SelectorExecutor(pool);
            default -> throw new IllegalArgumentException(id + " has unknown turns: " + turns);
          };
      check(executor);
      return executor;
    };
  }

  private TurnExecutor.Limit limit() {
    return new TurnExecutor.Limit(
        config.getInt("tasks-per-turn"), config.getDuration("time-per-turn").toNanos());
  }

  private TurnExecutor.Home onLoop() {
    return new TurnExecutor.Home(loop, loop, carriedNanos());
  }

  private TurnExecutor.Home on(ExecutorService pool) {
    Executor now =
        turn -> {
          if (!pool.isShutdown()) pool.execute(() -> Carrier.run(turn));
        };
    return new TurnExecutor.Home(
        turn -> loop.execute(() -> now.execute(turn)), now, carriedNanos());
  }

  private long carriedNanos() {
    return config.getDuration("carried-below").toNanos();
  }

  /** Checks on the thread of the scheduler, which wakes up anyway. */
  private void check(PooledExecutor executor) {
    if (executor.isShutdown()) return;
    executor.check();
    try {
      prerequisites
          .scheduler()
          .scheduleOnce(
              CHECK_INTERVAL, () -> check(executor), ExecutionContexts.fromExecutor(Runnable::run));
    } catch (IllegalStateException stopped) {
      // The actor system has ended.
    }
  }
}
