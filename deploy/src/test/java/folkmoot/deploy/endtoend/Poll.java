package folkmoot.deploy.endtoend;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for what other processes do: looks again and again, up to a deadline. */
public final class Poll {
  /** The deadline of every wait. Only a test that fails reaches it, also on a slow machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final long PAUSE_NANOS = 100_000_000;

  private Poll() {}

  /**
   * @throws AssertionError if it is not so in time
   */
  public static void until(String what, Callable<Boolean> condition) {
    until(() -> what, condition);
  }

  /**
   * @param what asked at the deadline, so that it can tell how things stand
   */
  static void until(Supplier<String> what, Callable<Boolean> condition) {
    long begun = System.nanoTime();
    while (!holds(condition)) {
      if (System.nanoTime() - begun > PATIENCE.toNanos()) {
        throw new AssertionError("not within " + PATIENCE.toSeconds() + " s: " + what.get());
      }
      pause();
    }
  }

  /** Asserts until it holds; at the deadline the last failure is thrown. */
  static void untilAsserted(Runnable assertion) {
    long begun = System.nanoTime();
    while (true) {
      try {
        assertion.run();
        return;
      } catch (AssertionError failed) {
        if (System.nanoTime() - begun > PATIENCE.toNanos()) throw failed;
        pause();
      }
    }
  }

  /** For as long as it lasts: something must hold at every look. */
  public static void during(Duration time, Runnable assertion) {
    long begun = System.nanoTime();
    while (System.nanoTime() - begun < time.toNanos()) {
      assertion.run();
      pause();
    }
  }

  /** Between two looks. */
  static void pause() {
    LockSupport.parkNanos(PAUSE_NANOS);
  }

  private static boolean holds(Callable<Boolean> condition) {
    try {
      return condition.call();
    } catch (RuntimeException failed) {
      throw failed;
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }
}
