package folkmoot.protocol.entity;

/**
 * Tells the operator what a command has done without an error for anybody. It is not stored.
 *
 * @param text a reason, or a clause about a migration; it has no id and no value of an entity
 */
public record Remark(Kind kind, String text) {
  /** A message, a timer or an answer is for an entity that has been erased. */
  public static final Remark ERASED = new Remark(Kind.DROPPED, EntityRefusals.ERASED);

  /** An ask has succeeded, but its sender has been told that the outcome is unknown. */
  public static final Remark TOO_LATE = new Remark(Kind.DROPPED, "answer_too_late");

  public enum Kind {
    DROPPED,
    MIGRATION
  }
}
