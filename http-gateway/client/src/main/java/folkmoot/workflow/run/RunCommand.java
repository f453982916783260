package folkmoot.workflow.run;

import folkmoot.workflow.RunInfo;

/** Lists the commands of a run. */
public sealed interface RunCommand {
  record StartRun(Json input) implements RunCommand {}

  record SignalRun(String name, Json value) implements RunCommand {}

  record CancelRun() implements RunCommand {}

  /** No client may send these. */
  sealed interface Inner extends RunCommand {}

  /**
   * Comes from a run or a schedule.
   *
   * @param parent null if the sender does not wait for the end
   */
  record StartChild(Json input, Run.Parent parent) implements Inner {}

  /** Passes a cancellation on, if the run is the child of the call with this ticket. */
  record CancelChild(long ticket) implements Inner {}

  /** Does the same with a termination. */
  record TerminateChild(long ticket) implements Inner {}

  /** Is refused unless the input of the type is an instant. It changes nothing. */
  record CheckSchedule() implements Inner {}

  /** Carries the answer to the call with this ticket. */
  record Answered(long ticket) implements Inner, Schedule.Command {}

  record ChildEnded(long ticket, RunInfo.Phase phase, Json result, String reason, String text)
      implements Inner, Schedule.Command {}

  /** Comes from the timer, or from a new host that finds the run stuck. */
  record Wake() implements Inner, Schedule.Command {}

  /** Begins the call again at which the run is stuck, if that has no usable result. */
  record RetryRun() implements Inner {}

  /** Drops the entry at a path, and those that follow from it. */
  record RewindRun(String path) implements Inner {}

  /** Ends a step with the result of an operator, or as rejected. */
  record ResolveStep(String path, boolean rejected, Json result) implements Inner {}

  /** Ends the run at once, and the children that it waits for. No code and no undo runs. */
  record TerminateRun() implements Inner {}
}
