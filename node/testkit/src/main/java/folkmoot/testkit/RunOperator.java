package folkmoot.testkit;

import folkmoot.client.Runs;
import folkmoot.workflow.run.Json;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunValues;

/**
 * Does to a run of an {@link EntityCluster} what {@code moot workflow} does. Each method lets time
 * pass until it is done, and throws a {@link folkmoot.client.FolkmootException} if it is refused.
 */
public final class RunOperator {
  private final EntityCluster cluster;
  private final SimulatedEntity<?, ?, ?> run;

  RunOperator(EntityCluster cluster, SimulatedEntity<?, ?, ?> run) {
    this.cluster = cluster;
    this.run = run;
  }

  /** Replays a stuck run, and begins its step again if that has no usable result. */
  public void retry() {
    send(new RunCommand.RetryRun());
  }

  /** Drops the call at a path from the journal, and all that follow from it. */
  public void rewind(String path) {
    send(new RunCommand.RewindRun(path));
  }

  /** Ends the step at a path with a result. */
  public void resolve(String path, String json) {
    send(new RunCommand.ResolveStep(path, false, RunValues.parse(json)));
  }

  /** Ends the step at a path with a {@link folkmoot.workflow.StepRejected}. */
  public void reject(String path) {
    send(new RunCommand.ResolveStep(path, true, Json.NULL));
  }

  /** Ends the run at once, without its undos. */
  public void terminate() {
    send(new RunCommand.TerminateRun());
  }

  private void send(RunCommand command) {
    cluster.await(Runs.ask(() -> run.sendAsOperator(command)));
  }
}
