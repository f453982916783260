package folkmoot.client.transport;

/** Says whether a call may be sent again after an attempt of unknown outcome, and why. */
public enum Repeat {
  /** It changes nothing. */
  READ,

  /** A second attempt does no harm. */
  FREELY,

  /** It has an idempotency key, so it is applied once. */
  WITH_KEY,

  /** The client has given it an idempotency key, and drops that key if the keyspace takes none. */
  WITH_OPTIONAL_KEY,

  /** It shares its idempotency key and its stamp with the other calls of a bundle. */
  IN_BUNDLE,

  /** A second attempt could be applied, too. */
  NEVER
}
