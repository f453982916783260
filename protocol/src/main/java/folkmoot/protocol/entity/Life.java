package folkmoot.protocol.entity;

/**
 * Names the life of the entity that has made a request. A life begins with a state, and ends with
 * its deletion, after which another entity may get the id.
 *
 * @param id is never {@link #NONE}
 * @param outlastsErasure true if the answer may come when even the tombstone of its entity is gone
 */
public record Life(long id, boolean outlastsErasure) {
  /** An entity has no id of a life until it first awaits an answer. */
  public static final long NONE = 0;
}
