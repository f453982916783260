package folkmoot.entity;

/** Tells how a call or an ask has ended. A handler gets it from {@link EntityContext#answer}. */
public interface Answer {
  /** Lists how it can end. */
  enum Kind {
    SUCCEEDED,
    /** The participant or the entity has refused it. */
    REJECTED,
    /** The repetitions are used up, or the deadline has passed. It may have had its effect. */
    UNKNOWN
  }

  Kind kind();

  /**
   * Returns the HTTP status; 0 for {@link Kind#UNKNOWN}. An entity replies with 200 and rejects
   * with 409.
   */
  int status();

  /**
   * Returns the reason of an entity's rejection, or why a call has failed; empty text after a
   * success.
   */
  String reason();

  /**
   * Reads the reply of an entity, or the JSON that a participant has sent. Fields that the class
   * does not have are skipped.
   *
   * @throws IllegalArgumentException if it does not fit, is no JSON, or was too large to be kept
   */
  <T> T as(Class<T> type);
}
