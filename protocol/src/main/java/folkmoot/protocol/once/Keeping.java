package folkmoot.protocol.once;

import folkmoot.protocol.Format;
import java.util.Locale;

/**
 * For how long and how many of a kind the replicated state remembers. It stands in the entries that
 * make it remember: if each replica went by its own settings, two of them could differ.
 *
 * @param most how many at a time; of more, the oldest is forgotten
 * @param millis how long each, in log time
 * @param answerBytes limits the large answers under idempotency keys; 0 for no limit
 */
public record Keeping(int most, long millis, long answerBytes) {
  public Keeping(int most, long millis) {
    this(most, millis, 0);
  }

  /** Returns what the nodes of a format level can read of this. */
  public Keeping atLevel(int formatLevel) {
    return formatLevel >= Format.BYTES_OF_STORED_ANSWERS.level() ? this : new Keeping(most, millis);
  }

  public Keeping {
    if (most < 1 || millis < 1 || answerBytes < 0) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "keeping %d for %d ms is no keeping", most, millis));
    }
  }
}
