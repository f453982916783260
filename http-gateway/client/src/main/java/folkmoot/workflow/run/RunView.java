package folkmoot.workflow.run;

import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Shows a run to a client. */
public record RunView(WorkflowType<?, ?> type, String id, Run run) implements RunInfo {
  @Override
  public Phase phase() {
    return run.phase();
  }

  @Override
  public Instant startedAt() {
    return Instant.ofEpochMilli(run.started());
  }

  @Override
  public Optional<Instant> endedAt() {
    return phase().hasEnded() ? Optional.of(Instant.ofEpochMilli(run.ended())) : Optional.empty();
  }

  @Override
  public List<Wait> waits() {
    return run.journal().stream()
        .filter(Entry::waits)
        .map(call ->
            new Wait(
                call.path(),
                call.call(),
                Optional.of(call.due()).filter(due -> due != 0).map(Instant::ofEpochMilli)))
        .toList();
  }

  @Override
  public Optional<Problem> problem() {
    return Optional.ofNullable(run.problem())
        .map(why -> new Problem(why.reason(), why.path(), why.text()));
  }

  @Override
  public <S> Optional<S> status(Class<S> statusClass) {
    if (run.status().isNull()) return Optional.empty();
    Class<?> declared = type.statusClass().orElse(statusClass);
    Object status = new RunValues(type.runs()).readSkipping(run.status(), declared);
    if (!statusClass.isInstance(status))
      throw new IllegalArgumentException(
          "The status is of " + status.getClass() + ", and not of " + statusClass);
    return Optional.of(statusClass.cast(status));
  }

  @Override
  public String toString() {
    return type.name()
        + "/"
        + id
        + " is "
        + Run.indexValue(phase())
        + problem().map(why -> ": " + why.text()).orElse("");
  }
}
