package folkmoot.protocol.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * The log times at which a transaction may run.
 *
 * @param fromMillis is the latest stamp of the calls in the transaction
 * @param untilMillis is the first time that is too late
 * @param earlierMillis is their earliest stamp, if that is another one
 */
public record TimeWindow(
    long fromMillis,
    long untilMillis,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> earlierMillis) {
  /** Creates the window of one stamp. */
  public TimeWindow(long fromMillis, long untilMillis) {
    this(fromMillis, untilMillis, Optional.empty());
  }

  public boolean contains(long logTime) {
    return fromMillis <= logTime && logTime < untilMillis;
  }

  public long earliestStamp() {
    return earlierMillis.orElse(fromMillis);
  }

  /** Returns the times that both allow. No window allows all times. */
  public static Optional<TimeWindow> both(Optional<TimeWindow> one, Optional<TimeWindow> other) {
    if (one.isEmpty() || other.isEmpty()) return one.or(() -> other);
    long from = Math.max(one.get().fromMillis, other.get().fromMillis);
    long earliest = Math.min(one.get().earliestStamp(), other.get().earliestStamp());
    return Optional.of(
        new TimeWindow(
            from,
            Math.min(one.get().untilMillis, other.get().untilMillis),
            earliest < from ? Optional.of(earliest) : Optional.empty()));
  }
}
