package folkmoot.protocol.data;

import java.util.Optional;

/**
 * The log times at which a transaction may run.
 *
 * @param untilMillis is the first time that is too late
 */
public record TimeWindow(long fromMillis, long untilMillis) {
  public boolean contains(long logTime) {
    return fromMillis <= logTime && logTime < untilMillis;
  }

  /** Returns the times that both allow. No window allows all times. */
  public static Optional<TimeWindow> both(Optional<TimeWindow> one, Optional<TimeWindow> other) {
    if (one.isEmpty() || other.isEmpty()) return one.or(() -> other);
    return Optional.of(
        new TimeWindow(
            Math.max(one.get().fromMillis, other.get().fromMillis),
            Math.min(one.get().untilMillis, other.get().untilMillis)));
  }
}
