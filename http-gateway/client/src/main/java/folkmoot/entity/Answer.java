package folkmoot.entity;

/** Tells how a call, an activity or an ask has ended. See {@link EntityContext#answer}. */
public interface Answer {
  /** Lists how it can end. */
  enum Kind {
    SUCCEEDED,
    /** The participant, the activity or the entity has refused it. */
    REJECTED,
    /** It was given up, as when its deadline has passed. It may have had its effect. */
    UNKNOWN
  }

  Kind kind();

  /**
   * Returns the HTTP status; 0 for {@link Kind#UNKNOWN}. An entity or an activity replies with 200
   * and rejects with 409.
   */
  int status();

  /**
   * Returns the reason of a rejection, or why the attempts have failed; empty text after a success.
   */
  String reason();

  /**
   * Reads the reply of an entity, the result of an activity, or the JSON that a participant has
   * sent. Fields that the class does not have are skipped.
   *
   * @throws IllegalArgumentException if it does not fit, is no JSON, or was too large to be kept
   */
  <T> T as(Class<T> type);

  /**
   * Returns the body as it is, which need not be JSON; empty text if there is none. That of an
   * {@link ActivityRejected} is its text.
   *
   * @throws IllegalArgumentException if it was not kept, as when it was too large
   */
  default String text() {
    throw new UnsupportedOperationException("this answer has no text");
  }
}
