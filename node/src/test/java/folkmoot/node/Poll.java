package folkmoot.node;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for what other threads and processes do, by looking again and again up to a deadline. */
public final class Poll {
  /** The deadline of every wait. Only a test that fails reaches it, also on a slow machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final long SHORTEST_PAUSE_NANOS = 10_000_000;
  private static final long LONGEST_PAUSE_NANOS = 100_000_000;

  private Poll() {}

  /**
   * Waits until the condition holds.
   *
   * @throws AssertionError if it does not hold in time
   */
  public static void until(String what, Callable<Boolean> condition) {
    until(() -> what, condition);
  }

  /**
   * Waits until the condition holds.
   *
   * @param what is asked at the deadline, so that it can tell how things stand
   */
  public static void until(Supplier<String> what, Callable<Boolean> condition) {
    long begun = System.nanoTime();
    while (!holds(condition)) {
      if (System.nanoTime() - begun > PATIENCE.toNanos()) {
        throw new AssertionError("not within " + PATIENCE.toSeconds() + " s: " + what.get());
      }
      pauseInWaitSince(begun);
    }
  }

  /** Asserts until the assertion holds, and throws its last failure at the deadline. */
  public static void untilAsserted(Runnable assertion) {
    long begun = System.nanoTime();
    while (true) {
      try {
        assertion.run();
        return;
      } catch (AssertionError failed) {
        if (System.nanoTime() - begun > PATIENCE.toNanos()) throw failed;
        pauseInWaitSince(begun);
      }
    }
  }

  /** Asserts that something holds at every look, for the given time. */
  public static void during(Duration time, Runnable assertion) {
    long begun = System.nanoTime();
    while (System.nanoTime() - begun < time.toNanos()) {
      assertion.run();
      pause();
    }
  }

  /** Waits between two looks. */
  public static void pause() {
    LockSupport.parkNanos(LONGEST_PAUSE_NANOS);
  }

  /** A short wait ends soon, and a long one takes little processor time. */
  private static void pauseInWaitSince(long begun) {
    long fifth = (System.nanoTime() - begun) / 5;
    LockSupport.parkNanos(Math.max(SHORTEST_PAUSE_NANOS, Math.min(fifth, LONGEST_PAUSE_NANOS)));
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
