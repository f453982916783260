package folkmoot.workflow;

import java.util.Objects;

/**
 * Says that a step was refused, and has had no effect. If it leaves the run, the undos run, and the
 * run has failed. A workflow may throw it to fail in that way.
 */
public final class StepRejected extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String reason;

  /**
   * Creates a rejection.
   *
   * @param reason for programs
   * @param text for people, or null for none
   */
  public StepRejected(String reason, String text) {
    super(Objects.requireNonNullElse(text, ""));
    this.reason = Objects.requireNonNull(reason, "reason");
  }

  public String reason() {
    return reason;
  }
}
