package folkmoot.entity;

import java.util.Objects;

/** Ends an activity without a retry. Its entity gets {@link Answer.Kind#REJECTED}. */
public final class ActivityRejected extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String reason;

  /**
   * Creates a rejection.
   *
   * @param reason for programs; it becomes {@link Answer#reason}
   * @param text for people, or null for none; it becomes {@link Answer#text}
   */
  public ActivityRejected(String reason, String text) {
    super(Objects.requireNonNullElse(text, ""));
    this.reason = Objects.requireNonNull(reason, "reason");
  }

  public String reason() {
    return reason;
  }
}
