package folkmoot.client;

import java.time.Duration;
import java.util.Optional;

/** Says how a {@linkplain KeyspaceClient#consume consumer} treats its handler. It is immutable. */
public final class ConsumerOptions {
  /** Has no time limit for a page, pauses from 0.2 s to 30 s, and a drain time of 10 s. */
  public static final ConsumerOptions DEFAULT =
      new ConsumerOptions(
          Optional.empty(), Duration.ofMillis(200), Duration.ofSeconds(30), Duration.ofSeconds(10));

  private static final Duration LONGEST = Duration.ofDays(30);

  final Optional<Duration> pageTimeout;
  final Duration firstPause;
  final Duration longestPause;
  final Duration drain;

  private ConsumerOptions(
      Optional<Duration> pageTimeout, Duration firstPause, Duration longestPause, Duration drain) {
    this.pageTimeout = pageTimeout;
    this.firstPause = firstPause;
    this.longestPause = longestPause;
    this.drain = drain;
  }

  /**
   * Returns these options with a time limit for each page. A handler that takes longer is
   * interrupted, and the page counts as failed.
   *
   * @throws IllegalArgumentException unless it is from 1 ms to 30 days
   */
  public ConsumerOptions pageTimeout(Duration timeout) {
    require("page timeout", timeout, Duration.ofMillis(1));
    return new ConsumerOptions(Optional.of(timeout), firstPause, longestPause, drain);
  }

  /**
   * Returns these options with other pauses after a failure. They double from the first to the
   * longest while one event keeps failing.
   *
   * @throws IllegalArgumentException unless both are from 1 ms to 30 days, and in this order
   */
  public ConsumerOptions backoff(Duration first, Duration longest) {
    require("first pause", first, Duration.ofMillis(1));
    require("longest pause", longest, first);
    return new ConsumerOptions(pageTimeout, first, longest, drain);
  }

  /**
   * Returns these options with the time in which the running page may finish when the consumer is
   * closed. Then its handler is interrupted.
   *
   * @throws IllegalArgumentException unless it is from zero to 30 days
   */
  public ConsumerOptions drain(Duration time) {
    require("drain time", time, Duration.ZERO);
    return new ConsumerOptions(pageTimeout, firstPause, longestPause, time);
  }

  private static void require(String what, Duration time, Duration least) {
    if (time.compareTo(least) < 0 || time.compareTo(LONGEST) > 0)
      throw new IllegalArgumentException(
          "the "
              + what
              + " of a consumer is from "
              + least.toMillis()
              + " ms to 30 days, not "
              + time);
  }
}
