package folkmoot.entity;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Joins an {@link Activity} and its code. It is immutable.
 *
 * @param <I> the input
 * @param <R> the result
 */
public final class ActivityWorker<I, R> {
  private static final int DEFAULT_CONCURRENCY = 64;

  /** Each attempt has a thread. */
  private static final int MAX_CONCURRENCY = 4096;

  /** A timer of Pekko refuses delays of more than about 248 days. */
  private static final Duration LONGEST = Duration.ofDays(30);

  private record Times(
      Optional<Duration> attempt, Duration firstPause, Duration longestPause, Duration drain) {}

  private final Activity<I, R> activity;
  private final Activity.Code<I, R> code;
  private final int concurrency;
  private final Times times;

  ActivityWorker(Activity<I, R> activity, Activity.Code<I, R> code) {
    this(
        activity,
        code,
        DEFAULT_CONCURRENCY,
        new Times(Optional.empty(), Duration.ofMillis(200), Duration.ofSeconds(30), Duration.ZERO));
  }

  private ActivityWorker(
      Activity<I, R> activity, Activity.Code<I, R> code, int concurrency, Times times) {
    this.times = times;
    this.activity = activity;
    this.code = code;
    this.concurrency = concurrency;
  }

  /**
   * Returns this worker with another limit of the attempts that run at a time on one node. The
   * default is 64. Retries may use only half of them.
   *
   * @throws IllegalArgumentException unless it is from 1 to 4096
   */
  public ActivityWorker<I, R> concurrency(int attempts) {
    if (attempts < 1 || attempts > MAX_CONCURRENCY)
      throw new IllegalArgumentException(
          "the concurrency of the "
              + activity
              + " is 1 to "
              + MAX_CONCURRENCY
              + ", not "
              + attempts);
    return new ActivityWorker<>(activity, code, attempts, times);
  }

  public int concurrency() {
    return concurrency;
  }

  /**
   * Returns this worker with a time limit for each attempt. One that takes longer is interrupted,
   * and counts as failed. The retry does not wait for its thread, which counts towards {@link
   * #concurrency(int)} until it ends.
   *
   * @throws IllegalArgumentException unless it is from 1 ms to 30 days
   */
  public ActivityWorker<I, R> attemptTimeout(Duration timeout) {
    require("attempt timeout", timeout, Duration.ofMillis(1));
    return with(new Times(Optional.of(timeout), firstPause(), longestPause(), drain()));
  }

  public Optional<Duration> attemptTimeout() {
    return times.attempt();
  }

  /**
   * Returns this worker with other pauses between its attempts. They double from the first to the
   * longest. The defaults are 0.2 s and 30 s.
   *
   * @throws IllegalArgumentException unless both are from 1 ms to 30 days, and in this order
   */
  public ActivityWorker<I, R> backoff(Duration first, Duration longest) {
    require("first pause", first, Duration.ofMillis(1));
    require("longest pause", longest, first);
    return with(new Times(attemptTimeout(), first, longest, drain()));
  }

  public Duration firstPause() {
    return times.firstPause();
  }

  public Duration longestPause() {
    return times.longestPause();
  }

  /**
   * Returns this worker with a time in which its running attempts may finish and commit when their
   * node stops. The default is zero.
   *
   * @throws IllegalArgumentException unless it is from zero to 30 days
   */
  public ActivityWorker<I, R> drain(Duration time) {
    require("drain time", time, Duration.ZERO);
    return with(new Times(attemptTimeout(), firstPause(), longestPause(), time));
  }

  public Duration drain() {
    return times.drain();
  }

  private ActivityWorker<I, R> with(Times other) {
    return new ActivityWorker<>(activity, code, concurrency, other);
  }

  private void require(String what, Duration time, Duration least) {
    if (time.compareTo(least) < 0 || time.compareTo(LONGEST) > 0)
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the %s of the %s is from %d ms to 30 days, not %s",
              what,
              activity,
              least.toMillis(),
              time));
  }

  public Activity<I, R> activity() {
    return activity;
  }

  public Activity.Code<I, R> code() {
    return code;
  }

  @Override
  public String toString() {
    return "worker of the " + activity;
  }
}
