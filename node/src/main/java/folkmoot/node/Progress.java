package folkmoot.node;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Says at intervals what a start or a stop waits for. Neither has a time limit, because a slow node
 * is not a broken one.
 */
final class Progress implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "progress"));
  private volatile String step;

  @SuppressWarnings("FutureReturnValueIgnored") // close() ends the repetition
  Progress(String firstStep, Duration interval, Consumer<String> log) {
    step = firstStep;
    long began = System.nanoTime();
    timer.scheduleWithFixedDelay(
        () -> {
          long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
          log.accept("after " + seconds + " s the node still " + step);
        },
        interval.toMillis(),
        interval.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /**
   * @param next completes the sentence "the node still"
   */
  void step(String next) {
    step = next;
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
