package folkmoot.client;

import folkmoot.entity.EntityRef;
import folkmoot.entity.json.SealedTypes;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Happening;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import folkmoot.workflow.run.RunRefusal;
import folkmoot.workflow.run.RunValues;
import folkmoot.workflow.run.RunView;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Names a run by the entity that it is.
 *
 * @param askAlone sends a command outside a bundle, in which its host could not count the starts
 */
record RunRef<I, R>(
    WorkflowType<I, R> type,
    String id,
    EntityRef<RunCommand, Run, Void> entity,
    Function<RunCommand, CompletableFuture<Void>> askAlone)
    implements WorkflowRef<I, R> {
  private RunValues values() {
    return new RunValues(type.runs());
  }

  @Override
  public CompletableFuture<Void> start(I input) {
    return Runs.ask(() ->
        askAlone.apply(
            new RunCommand.StartRun(values().write(input, type.inputClass(), "The input"))));
  }

  @Override
  public CompletableFuture<Void> signal(Object signal) {
    return Runs.ask(() -> entity.ask(commandOf(signal)));
  }

  @Override
  public CompletableFuture<Void> signal(Object signal, String idempotencyKey) {
    return Runs.ask(() -> entity.ask(commandOf(signal), idempotencyKey));
  }

  private RunCommand commandOf(Object signal) {
    Class<?> as = SealedTypes.classOf(Objects.requireNonNull(signal, "signal"));
    return new RunCommand.SignalRun(
        SealedTypes.simpleName(as), values().write(signal, as, "The signal"));
  }

  @Override
  public CompletableFuture<Void> cancel() {
    return Runs.ask(() -> entity.ask(new RunCommand.CancelRun()));
  }

  @Override
  public CompletableFuture<R> result(Duration timeout) {
    AtomicReference<Run> last = new AtomicReference<>();
    CompletableFuture<Run> ended =
        entity.await(
            run -> {
              last.set(run);
              return run.phase().hasEnded();
            },
            timeout);
    return Runs.reworded(
            ended,
            failure -> failure.code().equals("timeout") ? notEnded(last.get(), timeout) : failure)
        .thenApply(this::resultOf);
  }

  private FolkmootException notEnded(Run last, Duration timeout) {
    String seen = last == null ? "no such run was found" : new RunView(type, id, last).toString();
    return FolkmootException.refused(
        "timeout", "The run has not ended within " + timeout + ": " + seen, null);
  }

  private R resultOf(Run ended) {
    if (ended.phase() == RunInfo.Phase.COMPLETED)
      return Runs.fitting(() -> values().readSkipping(ended.result(), type.resultClass()));
    Optional<Run.Problem> why = Optional.ofNullable(ended.problem());
    boolean hasFailed = ended.phase() == RunInfo.Phase.FAILED;
    throw FolkmootException.ofEnd(
        hasFailed ? "run_failed" : "run_cancelled",
        (hasFailed ? "The run has failed" : "The run was cancelled")
            + why.map(problem -> ": " + problem.reason() + ": " + problem.text()).orElse(""),
        why.map(Run.Problem::reason).orElse(""));
  }

  @Override
  public <S> CompletableFuture<Optional<S>> status(Class<S> statusClass) {
    return info().thenApply(info -> Runs.fitting(() -> info.status(statusClass)));
  }

  @Override
  public CompletableFuture<RunInfo> info() {
    return entity.state().thenApply(found -> new RunView(type, id, found.orElseThrow(this::noRun)));
  }

  private FolkmootException noRun() {
    RunRefusal.Reason why = RunRefusal.Reason.NO_RUN;
    return new FolkmootException(
        why.status(),
        why.code(),
        "There is no such run of " + type.name(),
        FolkmootException.Outcome.NOT_APPLIED,
        null);
  }

  @Override
  public Flow.Publisher<HistoryEntry> history() {
    return Runs.map(
        entity.events(0), event -> Happening.read(event, ((ReceivedEvent) event).body()));
  }
}
