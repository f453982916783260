package folkmoot.protocol.call;

import java.time.Duration;

/** Delays between attempts that double up to a limit. Jitter keeps many callers apart. */
public record Backoff(Duration first, Duration most) {
  public static final Backoff ACTION = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(30));

  /** Ten retries take about 20 minutes. */
  public static final Backoff COMPENSATION =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(15));

  /**
   * @param failures how many attempts have failed, from 1
   * @param jitter from 0 to 1; it adds up to a third
   */
  public Duration after(int failures, double jitter) {
    double millis = Math.scalb(first.toMillis() * (1 + jitter / 3), failures - 1);
    return Duration.ofMillis((long) Math.min(millis, most.toMillis()));
  }
}
