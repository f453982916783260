package folkmoot.workflow;

/**
 * Says that the deadline of a step has passed. The step may have had its effect, or may still have
 * it. If this leaves the run, the undos run, and the run has failed.
 */
public final class StepUnknown extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StepUnknown(String text) {
    super(text);
  }
}
