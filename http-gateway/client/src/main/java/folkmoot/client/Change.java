package folkmoot.client;

/**
 * Tells of one change. A watch of a CRDT keyspace has no versions, and one id for all changes.
 *
 * @param value null unless the kind is {@code PUT}
 * @param id from which a later watch goes on
 */
public record Change<T>(Kind kind, String key, T value, long version, String id) {
  /** Lists what a watch tells. */
  public enum Kind {
    PUT,
    DELETE,
    /** The lifetime of the key is over. */
    EXPIRE,
    /** All changes up to the id were told. It has no key. */
    PROGRESS
  }
}
