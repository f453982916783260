package folkmoot.node;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what other threads do. */
public final class Await {
  /** The deadline of every wait. Only a test that fails reaches it, also on a slow machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final long PAUSE_NANOS = 10_000_000;

  private Await() {}

  public static void until(Object what, BooleanSupplier holds) {
    long begun = System.nanoTime();
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() - begun > PATIENCE.toNanos())
        throw new AssertionError("never came: " + what);
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}
