package folkmoot.node.raft;

import folkmoot.node.time.Clock;
import folkmoot.protocol.raft.LagRule;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import scala.concurrent.ExecutionContext;

/**
 * Measures for how long the whole process stands still, as it does when a CPU quota is used up. The
 * timers of actors cannot show that, since they are also late when the actors have much to do. So a
 * task runs on the thread of the scheduler itself, and notes the gaps between its runs.
 */
final class StarvationDetector {
  private static final Duration PERIOD = Duration.ofMillis(20);

  private final LagRule rule;
  private final Clock clock;
  private final LongSupplier processorNanos;
  private final long usualGapNanos;
  private final AtomicLong ranNanos;
  private final AtomicLong stoodStillNanos = new AtomicLong();
  private final Cancellable task;
  private long beganNanos;
  private long usedNanos;

  StarvationDetector(LagRule rule, Clock clock, LongSupplier processorNanos, Scheduler scheduler) {
    this.rule = rule;
    this.clock = clock;
    this.processorNanos = processorNanos;
    // The scheduler rounds a delay up to its ticks, and runs the task at the tick after that.
    long tickNanos = (long) (Duration.ofSeconds(1).toNanos() / scheduler.maxFrequency());
    this.usualGapNanos = PERIOD.toNanos() + 2 * tickNanos;
    this.beganNanos = clock.nanos();
    this.usedNanos = processorNanos.getAsLong();
    this.ranNanos = new AtomicLong(beganNanos);
    this.task =
        scheduler.scheduleWithFixedDelay(
            PERIOD, PERIOD, this::run, ExecutionContext.fromExecutor(Runnable::run));
  }

  private void run() {
    long now = clock.nanos();
    long gap = now - ranNanos.getAndSet(now);
    if (gap > usualGapNanos + PERIOD.toNanos()) stoodStillNanos.addAndGet(gap - PERIOD.toNanos());
  }

  /** Returns true if the process was starved since the last call. */
  boolean endInterval() {
    // The task may not have run yet after the last stop, which belongs to this interval.
    run();
    long now = clock.nanos();
    long used = processorNanos.getAsLong();
    boolean isStarved =
        rule.isStarved(now - beganNanos, stoodStillNanos.getAndSet(0), used - usedNanos);
    beganNanos = now;
    usedNanos = used;
    return isStarved;
  }

  void stop() {
    task.cancel();
  }
}
