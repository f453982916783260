package folkmoot.node;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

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

  /**
   * Shows what only holds if the machine keeps up with a TTL: doubles the TTL until it does. What
   * must hold with any TTL is asserted in the attempt.
   */
  public static void withSomeTtl(String what, Predicate<Duration> attempt) {
    for (Duration ttl = Duration.ofSeconds(1); !attempt.test(ttl); ttl = ttl.multipliedBy(2))
      if (ttl.multipliedBy(4).compareTo(PATIENCE) > 0)
        throw new AssertionError("with no TTL up to " + ttl + ": " + what);
  }
}
