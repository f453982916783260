package folkmoot.protocol.entity;

/**
 * Tells the operator what a command has done without an error for anybody. It is not stored.
 *
 * @param text a reason, or a clause about a migration; it has no id and no value of an entity
 */
public record Remark(Kind kind, String text) {
  /** The answer is for an entity that has been deleted since its request. */
  public static final Remark DELETED = new Remark(Kind.DROPPED, "entity_deleted");

  /** An ask has succeeded, but its sender has been told that the outcome is unknown. */
  public static final Remark TOO_LATE = new Remark(Kind.DROPPED, "answer_too_late");

  public enum Kind {
    DROPPED,
    MIGRATION
  }
}
