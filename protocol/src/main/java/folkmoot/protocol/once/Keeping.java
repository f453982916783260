package folkmoot.protocol.once;

import java.util.Locale;

/**
 * For how long and how many of a kind the replicated state remembers. It stands in the entries that
 * make it remember: if each replica went by its own settings, two of them could differ.
 *
 * @param most how many at a time; of more, the oldest is forgotten
 * @param millis how long each, in log time
 * @param answerBytes limits the large answers under idempotency keys; 0 for no limit
 * @param expiresGradually a write deletes only some of the idempotency keys that have expired
 * @param mostOfCallers so many keys of callers last their whole time, and a further one is refused.
 *     An entry has it only for such a key, and from format 21 on; else it is 0
 */
public record Keeping(
    int most, long millis, long answerBytes, boolean expiresGradually, int mostOfCallers) {
  /** So many writes are enough to delete a whole table of expired keys. */
  private static final int WRITES_OF_AN_EXPIRY = 4096;

  /** Creates the form of sessions, and of the idempotency keys in logs below format 18. */
  public Keeping(int most, long millis) {
    this(most, millis, 0, false, 0);
  }

  /** Returns the form in which new entries keep idempotency keys. */
  public static Keeping ofKeys(int most, long millis, long answerBytes) {
    return new Keeping(most, millis, answerBytes, true, 0);
  }

  public Keeping withMostOfCallers(int keys) {
    return new Keeping(most, millis, answerBytes, expiresGradually, keys);
  }

  /** Returns how many expired keys one write may delete. */
  public int mostExpiries() {
    return expiresGradually ? 1 + most / WRITES_OF_AN_EXPIRY : Integer.MAX_VALUE;
  }

  public Keeping {
    if (most < 1 || millis < 1 || answerBytes < 0 || mostOfCallers < 0) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "keeping %d for %d ms is no keeping", most, millis));
    }
  }
}
