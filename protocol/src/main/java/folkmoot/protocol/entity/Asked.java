package folkmoot.protocol.entity;

import folkmoot.protocol.once.Digest;
import java.util.Optional;

/**
 * A command of a client.
 *
 * @param key of its receipt
 * @param request the digest of the command
 * @param sorted its digest with all maps and sets in order, if the receipt must have that
 * @param rememberMillis how long its receipt lives
 * @param lastRunMillis after this time an earlier receipt may be gone, so it must not run
 */
public record Asked(
    Message message,
    String key,
    Digest request,
    Optional<Digest> sorted,
    long rememberMillis,
    long lastRunMillis)
    implements Input {
  /** The digest of a command without an idempotency key, and of a stored one. */
  public static final Digest NO_REQUEST = new Digest(0, 0);

  public Asked withSorted(Optional<Digest> digest) {
    return new Asked(message, key, request, digest, rememberMillis, lastRunMillis);
  }
}
