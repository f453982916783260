package folkmoot.protocol.once;

import folkmoot.protocol.data.Transaction;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps late attempts out of the calls that need more than an idempotency key: those that read
 * before they write, and those whose own effect is their receipt.
 */
public interface LateCallRule {
  LateCallRule STANDARD = new LateCallRule() {};

  /**
   * Limits a transaction to a window of log time. Its effect must keep other attempts out for as
   * long as the window lasts.
   */
  default Transaction once(Transaction transaction, Optional<Long> stamp, Duration kept) {
    return transaction.within(stamp.map(time -> Stamps.window(time, kept.toMillis())));
  }

  /**
   * Tells whether a deletion writes although it has found nothing. That stores its key, so a late
   * attempt cannot delete what is written afterwards.
   */
  default boolean writesEmptyPage(boolean hasKey) {
    return hasKey;
  }

  /**
   * Tells whether a deletion that one partition has failed is of unknown outcome. A success would
   * end the call while an attempt may still be on its way to that partition.
   */
  default boolean mustBeRepeated(boolean hasStamp, boolean isRetry, boolean isFailureUnknown) {
    return hasStamp && (isRetry || isFailureUnknown);
  }
}
