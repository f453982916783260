package folkmoot.entity;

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

  private final Activity<I, R> activity;
  private final Activity.Code<I, R> code;
  private final int concurrency;

  ActivityWorker(Activity<I, R> activity, Activity.Code<I, R> code) {
    this(activity, code, DEFAULT_CONCURRENCY);
  }

  private ActivityWorker(Activity<I, R> activity, Activity.Code<I, R> code, int concurrency) {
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
    return new ActivityWorker<>(activity, code, attempts);
  }

  public int concurrency() {
    return concurrency;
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
