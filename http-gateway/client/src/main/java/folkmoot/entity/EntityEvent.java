package folkmoot.entity;

import java.time.Instant;

/** Tells what has happened to an entity. See {@link EntityContext#emit}. */
public interface EntityEvent {
  /** Lists what can cause an event. */
  enum Kind {
    EMITTED,
    /** An operator has set or deleted the state. */
    REPAIRED,
    /** The entity was erased, so a consumer should delete what it has of it. */
    ERASED
  }

  String entityId();

  /** Returns its place among the events of its entity. A restore gives numbers again. */
  long number();

  /** Returns the id by which a consumer detects a repeat. */
  String id();

  Instant at();

  /** Returns the simple name of its record, or {@code set}, {@code deleted} or {@code erased}. */
  String name();

  /** Returns the version of the code that has written it. Events are never migrated. */
  int typeVersion();

  Kind kind();

  /**
   * Reads what was emitted, and skips the fields that the class lacks. For a sealed interface it
   * reads the member of this {@link #name}.
   *
   * @throws IllegalArgumentException if it was not emitted, is of another record (even one of the
   *     same simple name), or does not fit. Only the event of an older version may lack a primitive
   *     field, and then it must have no unknown one. The event of newer code that is not compatible
   *     is refused if a migration lies between, or if a field would be lost
   */
  <T> T as(Class<T> type);
}
