package folkmoot.workflow;

/**
 * Is thrown once in each branch of a run that was cancelled, but never in a {@code finally} block.
 * It is an error, so that {@code catch (Exception)} lets it pass. If it leaves the run, the undos
 * run, and the run is cancelled.
 */
public final class RunCancelled extends Error {
  private static final long serialVersionUID = 1;

  public RunCancelled() {
    super("The run was cancelled");
  }
}
