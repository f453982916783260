package folkmoot.protocol.once;

import java.util.Locale;
import java.util.Optional;

/**
 * What a write with an {@code Idempotency-Key} bears in the log.
 *
 * @param name of the client's key
 * @param request of all that the client asked: the same key with another one is refused
 * @param copies how many durable copies the answer tells of
 * @param leader the node id of the leader that proposed it
 * @param keeping how long the first answer is remembered
 * @param ageMillis of a repetition, or of an attempt that was held up: at most so long ago the
 *     first attempt was sent
 * @param stamp of the call; see {@link Stamps}
 * @param isOfCaller true if a caller has chosen the key
 */
public record Keyed(
    Digest name,
    Digest request,
    int copies,
    String leader,
    Keeping keeping,
    Optional<Long> ageMillis,
    Optional<Long> stamp,
    boolean isOfCaller) {
  /** The code of the conflict that answers a repetition which has come too late. */
  public static final String FORGOTTEN = "idempotency_key_forgotten";

  /** The code of the 429 for a new key of a caller beyond the bound. */
  public static final String TOO_MANY = "too_many_idempotency_keys";

  public Keyed {
    if (copies < 0 || copies > 0xffff) {
      throw new IllegalArgumentException(String.format(Locale.ROOT, "%d copies", copies));
    }
  }

  /** Tells whether the entry has the mark of a key that lasts its whole lifetime. */
  public boolean lasts() {
    return keeping.mostOfCallers() > 0;
  }
}
