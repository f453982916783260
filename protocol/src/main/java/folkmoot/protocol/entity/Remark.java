package folkmoot.protocol.entity;

/**
 * Tells the operator what a command has dropped without an error for anybody. It is not stored.
 *
 * @param text a reason; it has no id and no value of an entity
 */
public record Remark(String text) {
  /** A message, a timer or an answer is for an entity that has been erased. */
  public static final Remark ERASED = new Remark(EntityRefusals.ERASED);

  /** An ask has succeeded, but its sender has been told that the outcome is unknown. */
  public static final Remark TOO_LATE = new Remark("answer_too_late");
}
