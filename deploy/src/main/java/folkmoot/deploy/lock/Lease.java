package folkmoot.deploy.lock;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Renews a lock, and knows for how long it is still held. */
public final class Lease {
  private final LockClient client;
  private final long token;
  private final Duration ttl;
  private final LongSupplier clock;
  private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
  private volatile long renewedNanos;
  private volatile boolean isRefused;

  Lease(LockClient client, long token, Duration ttl, long renewedNanos, LongSupplier clock) {
    this.clock = clock;
    this.client = client;
    this.token = token;
    this.ttl = ttl;
    this.renewedNanos = renewedNanos;
  }

  public long token() {
    return token;
  }

  /** Returns the time on the clock by which the lock ends. */
  long nanos() {
    return clock.getAsLong();
  }

  /** Renews on another thread, so that no request delays the end of the command. */
  void keep() {
    long interval = ttl.toMillis() / 5;
    renewals.scheduleWithFixedDelay(
        () -> client.renew(token).ifPresent(this::renewed),
        interval,
        interval,
        TimeUnit.MILLISECONDS);
  }

  private void renewed(LockClient.Outcome outcome) {
    if (outcome.answer().ok()) renewedNanos = outcome.sentNanos();
    else isRefused = true;
  }

  /** Returns the share of the TTL that has passed; at 1 another holder may have the lock. */
  double used() {
    return isRefused ? 1 : (double) (nanos() - renewedNanos) / ttl.toNanos();
  }

  /** Gives the lock back, and tells whether it was held until now. Without an answer it expires. */
  boolean release() {
    boolean seemsHeld = used() < 1;
    renewals.shutdownNow();
    return client.release(token).map(outcome -> outcome.answer().ok()).orElse(seemsHeld);
  }
}
