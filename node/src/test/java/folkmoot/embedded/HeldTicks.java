package folkmoot.embedded;

import com.typesafe.config.Config;
import folkmoot.node.Poll;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Replaces the scheduler of a node, so that a test decides when the ticks come that cut a joint
 * turn short. All other timers run as usual.
 */
public final class HeldTicks extends LightArrayRevolverScheduler {
  private final Queue<Runnable> ticks = new ConcurrentLinkedQueue<>();
  private volatile boolean isHolding;

  public HeldTicks(Config config, LoggingAdapter log, ThreadFactory threads) {
    super(config, log, threads);
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    if (!isHolding || !isIn(Thread.currentThread(), "JointTurn"))
      return super.scheduleOnce(delay, task, executor);
    ticks.add(task);
    return Cancellable.alreadyCancelled();
  }

  /** Tells whether a thread runs code of this class of the package of entities. */
  static boolean isIn(Thread thread, String simpleName) {
    for (StackTraceElement frame : thread.getStackTrace())
      if (frame.getClassName().startsWith("folkmoot.node.entity." + simpleName)) return true;
    return false;
  }

  /** Runs steps during which only {@link #tick} gives a joint turn its ticks. */
  <T> T during(Supplier<T> steps) {
    isHolding = true;
    try {
      return steps.get();
    } finally {
      isHolding = false;
      ticks.clear();
    }
  }

  void tick() {
    Poll.until("a joint turn that awaits a tick", () -> !ticks.isEmpty());
    ticks.remove().run();
  }
}
