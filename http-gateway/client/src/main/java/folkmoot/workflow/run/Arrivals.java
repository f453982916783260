package folkmoot.workflow.run;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.entity.Answer;
import folkmoot.entity.EntityContext;
import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Entry.End;
import folkmoot.workflow.run.Entry.Kind;
import folkmoot.workflow.run.RunRefusal.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stores in a draft what a command brings. It runs none of the workflow's code. */
record Arrivals(WorkflowType<?, ?> type, Draft draft, EntityContext<?> context, RunHost host) {
  /**
   * Takes a command.
   *
   * @return false if it changes nothing
   * @throws RunRefusal if it is rejected
   */
  boolean take(RunCommand command) {
    return switch (command) {
      case RunCommand.StartRun start -> start(inputOfClient(start.input()), null);
      case RunCommand.CheckSchedule _ -> checkSchedule();
      case RunCommand.StartChild start ->
          start(valid(start.input(), type.inputClass(), "The input"), start.parent());
      case RunCommand.SignalRun signal -> signal(signal);
      case RunCommand.CancelRun _ -> draft.phase != RunInfo.Phase.CANCELLED && cancel();
      case RunCommand.CancelChild cancel -> isOpen() && isChildOf(cancel.ticket()) && cancel();
      case RunCommand.TerminateChild end -> isOpen() && isChildOf(end.ticket()) && terminate();
      case RunCommand.Answered answered ->
          openCall(answered.ticket()).filter(this::answer).isPresent();
      case RunCommand.ChildEnded ended ->
          openCall(ended.ticket()).map(call -> endChild(call, ended)).isPresent();
      case RunCommand.Wake _ -> wake();
      case RunCommand.RetryRun _ -> retry();
      case RunCommand.RewindRun rewind -> rewind(rewind.path());
      case RunCommand.ResolveStep resolve -> resolve(resolve);
      case RunCommand.TerminateRun _ -> terminate();
    };
  }

  private RunValues values() {
    return new RunValues(type.runs());
  }

  private Json valid(Json json, Class<?> as, String what) {
    try {
      return values().ofClient(Json.orNull(json), as, what);
    } catch (IllegalArgumentException unfit) {
      throw new RunRefusal(
          unfit instanceof RunValues.TooLarge ? Reason.TOO_LARGE : Reason.INVALID_VALUE,
          unfit.getMessage());
    }
  }

  /** A request whose body was forgotten must not take the id. */
  private Json inputOfClient(Json json) {
    if (Json.orNull(json).isNull() && type.inputClass() != Void.class)
      throw new RunRefusal(
          Reason.INVALID_VALUE,
          "The input is missing: " + type + " takes " + type.inputClass().getSimpleName());
    return valid(json, type.inputClass(), "The input");
  }

  private boolean checkSchedule() {
    if (type.inputClass() == Instant.class) return false;
    throw new RunRefusal(
        Reason.INVALID_SCHEDULE,
        "A schedule gives each run an Instant, but "
            + type
            + " takes "
            + type.inputClass().getSimpleName());
  }

  private boolean isOpen() {
    return draft.phase != null && !draft.phase.hasEnded();
  }

  private void requireOpen() {
    if (draft.phase == null)
      throw new RunRefusal(Reason.NO_RUN, "There is no such run of " + type.name());
    if (!isOpen())
      throw new RunRefusal(
          Reason.RUN_ENDED, "The run has ended: it is " + Run.indexValue(draft.phase));
  }

  private boolean isChildOf(long ticket) {
    return draft.parent() != null && draft.parent().ticket() == ticket;
  }

  private boolean start(Json input, Run.Parent parent) {
    long hash = values().hash(input, type.inputClass());
    if (draft.phase == null) {
      draft.start(
          Hash.of(host.origin(), type.name(), context.id(), Long.toString(hash)).toString(),
          input,
          parent);
      return true;
    }
    if (parent != null && !isChildOf(parent.ticket()))
      throw new RunRefusal(Reason.RUN_EXISTS, "A run of " + type.name() + " has this id already");
    if (parent == null && hash != values().hash(draft.input(), type.inputClass()))
      throw new RunRefusal(
          Reason.RUN_EXISTS,
          "A run of " + type.name() + " has this id already, with another input");
    // A parent that was rewound asks again.
    if (parent == null || isOpen()) return false;
    draft.tellParent();
    return true;
  }

  private boolean signal(RunCommand.SignalRun signal) {
    Class<?> as = signal.name() == null ? null : type.signalClasses().get(signal.name());
    if (as == null)
      throw new RunRefusal(
          Reason.UNKNOWN_SIGNAL,
          type
              + (type.signalClasses().isEmpty()
                  ? " has no signals"
                  : " has only the signals " + String.join(", ", type.signalClasses().keySet())));
    if (Json.orNull(signal.value()).isNull())
      throw new RunRefusal(Reason.INVALID_VALUE, "A signal is never null");
    Json value = valid(signal.value(), as, "The signal");
    requireOpen();
    draft.signals.add(new Run.Signal(signal.name(), value, draft.nowMillis));
    return draft.history.add(
        new Happening(HistoryEntry.Kind.SIGNALLED, "", signal.name(), value, ""));
  }

  private boolean cancel() {
    requireOpen();
    if (draft.isCancelled) return false;
    draft.isCancelled = true;
    return draft.history.add(Happening.ofRun(HistoryEntry.Kind.CANCEL_REQUESTED, Json.NULL, ""));
  }

  /** An answer may be late: its step was resolved or rewound, or another run has the id. */
  private Optional<Entry> openCall(long ticket) {
    return draft.journal.values().stream()
        .filter(call -> call.waits() && call.ticket() == ticket)
        .findFirst();
  }

  private boolean answer(Entry call) {
    Answer answer = context.answer();
    switch (answer.kind()) {
      case SUCCEEDED -> {
        // A child has only begun.
        if (call.kind() == Kind.CHILD) return false;
        draft.end(
            call,
            End.SUCCEEDED,
            call.kind() == Kind.ASK ? host.classOfAnswer() : "",
            RunValues.parse(answer.text()));
      }
      case REJECTED ->
          draft.end(
              call,
              answer.reason().equals(RunHost.UNUSABLE_RESULT) ? End.ABANDONED : End.REJECTED,
              answer.reason(),
              RunValues.plain(textOfRejection(call, answer)));
      // Only an operator ends a step without a deadline, which must not look like a refusal.
      case UNKNOWN ->
          draft.end(
              call,
              call.due() == 0 ? End.ABANDONED : End.UNKNOWN,
              "",
              RunValues.plain(answer.reason()));
    }
    return true;
  }

  /** The body of an entity's rejection is an error as its clients get it. */
  private static String textOfRejection(Entry call, Answer answer) {
    if (call.kind().isActivity()) return answer.text();
    return answer.text().isEmpty() ? "" : answer.as(JsonNode.class).path("error").asText();
  }

  private Entry endChild(Entry call, RunCommand.ChildEnded ended) {
    if (ended.phase() == RunInfo.Phase.COMPLETED)
      return draft.end(call, End.SUCCEEDED, "", ended.result());
    return ended.phase() == RunInfo.Phase.CANCELLED && call.cancelled()
        ? draft.end(call, End.CANCELLED, "", Json.NULL)
        : draft.end(call, End.REJECTED, ended.reason(), RunValues.plain(ended.text()));
  }

  /** Returns the step at which the run is stuck, if it has no result that the code can use. */
  private Optional<Entry> unusable() {
    return Optional.ofNullable(draft.problem)
        .filter(problem ->
            Set.of(Run.Problem.UNDO_REJECTED, Run.Problem.NO_RESULT).contains(problem.reason()))
        .map(problem -> draft.journal.get(problem.path()));
  }

  private boolean retry() {
    requireOpen();
    unusable()
        .ifPresent(step -> {
          draft.journal.remove(step.path());
          noteRepair(step.path(), "retried");
        });
    return true;
  }

  private boolean rewind(String path) {
    requireOpen();
    List<Entry> dropped = draft.run().from(String.valueOf(path));
    if (dropped.isEmpty())
      throw new RunRefusal(Reason.NO_SUCH_STEP, "The journal has no entry at this path");
    List<Run.Signal> received = new ArrayList<>();
    for (Entry entry : dropped) {
      if (entry.hasSignal()) received.add(new Run.Signal(entry.label(), entry.value(), entry.at()));
      draft.journal.remove(entry.path());
    }
    received.sort(Comparator.comparingLong(Run.Signal::at));
    draft.signals.addAll(0, received);
    return noteRepair(path, "rewound");
  }

  private boolean resolve(RunCommand.ResolveStep resolve) {
    requireOpen();
    Entry step = draft.journal.get(resolve.path());
    boolean lacksResult =
        step != null
            && (step.waits()
                || step.end() == End.ABANDONED
                || unusable().equals(Optional.of(step)));
    if (!lacksResult || !step.kind().isStep())
      throw new RunRefusal(Reason.NO_SUCH_STEP, "No step at this path lacks its result");
    if (step.kind().isActivity()) draft.requests.add(new Request.EndStep(step.key(draft.origin())));
    noteRepair(step.path(), "resolved");
    if (resolve.rejected())
      draft.end(
          step, End.REJECTED, "operator", RunValues.plain("An operator has rejected the step"));
    else draft.end(step, End.SUCCEEDED, "", Json.orNull(resolve.result()));
    return true;
  }

  private boolean terminate() {
    requireOpen();
    List<Entry> journal = List.copyOf(draft.journal.values());
    for (Entry call : journal)
      if (call.waits() && call.kind().isActivity())
        draft.requests.add(new Request.EndStep(call.key(draft.origin())));
    Run.Problem why =
        new Run.Problem("terminated", "", "An operator has terminated the run", draft.version);
    draft.finish(RunInfo.Phase.CANCELLED, Json.NULL, why, type.keep());
    terminateChildren(journal);
    return true;
  }

  private boolean wake() {
    if (!isOpen() && !draft.journal.isEmpty())
      terminateChildren(List.copyOf(draft.journal.values()));
    return draft.phase != null;
  }

  /**
   * Those for which this turn has no room stay in the journal, and the next turn is due at once.
   */
  private void terminateChildren(List<Entry> journal) {
    List<Entry> children =
        journal.stream().filter(call -> call.waits() && call.kind() == Kind.CHILD).toList();
    draft.journal.clear();
    children.stream().skip(Recorder.REQUESTS_OF_TURN).forEach(draft::put);
    children.stream().limit(Recorder.REQUESTS_OF_TURN).forEach(draft::terminateChild);
    draft.wakeMillis = draft.nowMillis + (draft.journal.isEmpty() ? type.keep().toMillis() : 0);
  }

  private boolean noteRepair(String path, String how) {
    return draft.history.add(new Happening(HistoryEntry.Kind.REPAIRED, path, "", Json.NULL, how));
  }
}
