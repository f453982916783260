package folkmoot.workflow.run;

import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import folkmoot.entity.json.SealedTypes;
import folkmoot.workflow.RunCancelled;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.StepUnknown;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Entry.End;
import folkmoot.workflow.run.Entry.Kind;
import folkmoot.workflow.run.Run.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the calls of one replay that act or wait, or finds how they have ended. */
final class Steps {
  /** The engine of entities knows no longer one. */
  private static final Duration NO_DEADLINE = Duration.ofDays(36_500);

  /** A longer wait ends here. */
  private static final Instant LAST = Instant.parse("9999-12-31T00:00:00Z");

  private final WorkflowType<?, ?> type;
  private final String id;
  private final Draft draft;
  private final Recorder recorder;
  private final RunHost.Site site;
  private final RunValues values;

  Steps(WorkflowType<?, ?> type, String id, Draft draft, Recorder recorder, RunHost.Site site) {
    this.type = type;
    this.id = id;
    this.draft = draft;
    this.recorder = recorder;
    this.site = site;
    this.values = new RunValues(type.runs());
  }

  /** Runs an activity or an undo. The deadline is null if it has none. */
  <R> R run(Branch branch, Kind kind, Activity<?, R> activity, Json input, Duration deadline) {
    if (deadline != null && (!deadline.isPositive() || deadline.compareTo(NO_DEADLINE) > 0))
      throw new IllegalArgumentException(
          "A deadline is above zero and within 100 years, not " + deadline);
    Entry call = next(branch, kind, activity.name(), values.hash(input, activity.inputClass()));
    Entry entry =
        enter(
            branch,
            deadline == null ? call : call.until(after(deadline)),
            input,
            () -> {
              if (!site.hasWorker(activity.name()))
                throw recorder.stick(
                    Problem.NO_WORKER, call.path(), "The host has no worker for the " + activity);
              draft.requests.add(
                  new Request.Step(
                      call.key(draft.origin()),
                      activity.name(),
                      input,
                      Objects.requireNonNullElse(deadline, NO_DEADLINE),
                      call.answer()));
            });
    if (kind == Kind.UNDO && entry.end() == End.REJECTED)
      throw recorder.stick(
          Problem.UNDO_REJECTED,
          entry.path(),
          "The undo "
              + entry.name()
              + " was rejected, so retry it or resolve it as null: "
              + entry.label());
    return result(
        branch,
        entry,
        () -> kind == Kind.UNDO ? null : values.read(entry.value(), activity.resultClass()));
  }

  <R> R ask(Branch branch, EntityType<?, ?, R> target, String targetId, Object command) {
    Entry entry = message(branch, Kind.ASK, target, targetId, command);
    return result(
        branch,
        entry,
        () -> new RunValues(target).readReply(entry.value(), target.replyClass(), entry.label()));
  }

  void send(Branch branch, EntityType<?, ?, ?> target, String targetId, Object command) {
    Entry entry = message(branch, Kind.SEND, target, targetId, command);
    if (entry.waits()) entry = draft.put(entry.ended(End.SUCCEEDED, 0, "", Json.NULL));
    result(branch, entry, () -> null);
  }

  private Entry message(
      Branch branch, Kind kind, EntityType<?, ?, ?> target, String targetId, Object command) {
    Class<?> as = SealedTypes.classOf(command);
    String name = SealedTypes.simpleName(as);
    RunValues ofTarget = new RunValues(target);
    Json json = ofTarget.write(command, as, "The command " + name);
    Entry call =
        next(branch, kind, nameOf(target.name(), targetId) + " " + name, ofTarget.hash(json, as));
    Optional<RunCommand.Answered> answer =
        Optional.of(call).filter(_ -> kind == Kind.ASK).map(Entry::answer);
    return enter(
        branch,
        call,
        json,
        () ->
            draft.requests.add(
                new Request.Message(
                    call.key(draft.origin()),
                    Request.Target.of(target, targetId),
                    name,
                    json,
                    answer)));
  }

  /** Begins a run, and waits for its end or only for its start. */
  <R> R begin(Branch branch, Kind kind, WorkflowType<?, R> target, String targetId, Object input) {
    RunValues ofTarget = new RunValues(target.runs());
    Json json = ofTarget.write(input, target.inputClass(), "The input of " + target.name());
    Entry call =
        next(
            branch,
            kind,
            nameOf(target.name(), targetId),
            ofTarget.hash(json, target.inputClass()));
    Request.Target child = Request.Target.of(target.runs(), targetId);
    Entry entry =
        enter(
            branch,
            call,
            json,
            () -> {
              Run.Parent parent =
                  kind == Kind.CHILD ? new Run.Parent(type.name(), id, call.ticket()) : null;
              draft.requests.add(
                  Request.Message.of(
                      call.key(draft.origin()),
                      child,
                      new RunCommand.StartChild(json, parent),
                      Optional.of(call.answer())));
            });
    if (kind == Kind.CHILD && entry.waits() && !entry.cancelled() && isCancellationDue(branch)) {
      recorder.requireRoomInTurn();
      draft.cancelChild(entry, child);
    }
    return result(
        branch,
        entry,
        () -> kind == Kind.CHILD ? ofTarget.read(entry.value(), target.resultClass()) : null);
  }

  private String nameOf(String targetType, String targetId) {
    site.faultOfId(Objects.requireNonNull(targetId, "id"))
        .ifPresent(fault -> {
          throw new IllegalArgumentException(fault);
        });
    return targetType + "/" + targetId;
  }

  /** Returns the time that is so much later than this turn, and surely not less. */
  long after(Duration time) {
    if (!time.isPositive()) return draft.nowMillis;
    Instant now = Instant.ofEpochMilli(draft.nowMillis + site.doubtMillis());
    return millisOf(time.compareTo(now.until(LAST)) < 0 ? now.plus(time) : LAST);
  }

  /** Rounds the end of a wait up to a millisecond. */
  static long millisOf(Instant end) {
    if (end.isBefore(Instant.EPOCH)) return 0;
    return (end.isBefore(LAST) ? end : LAST).plusNanos(999_999).toEpochMilli();
  }

  void sleep(Branch branch, String name, long dueMillis) {
    // The time 0 stands for no end.
    Entry entry =
        enter(
            branch,
            next(branch, Kind.SLEEP, name, 0).until(Math.max(1, dueMillis)),
            Json.NULL,
            () -> {});
    result(branch, entry.waits() ? afterWait(branch, entry, End.SUCCEEDED) : entry, () -> null);
  }

  /** Takes a signal. It waits without an end if the time is 0. */
  <T> Optional<T> receive(Branch branch, Class<T> wanted, long dueMillis) {
    if (type.signalClasses().values().stream().noneMatch(wanted::isAssignableFrom))
      throw new IllegalArgumentException(
          type + " does not declare " + wanted.getSimpleName() + " in signals(…)");
    Entry call = next(branch, Kind.RECEIVE, SealedTypes.simpleName(wanted), 0).until(dueMillis);
    Entry entered = enter(branch, call, Json.NULL, () -> {});
    // Newer code that has no timeout could not go on after that of older code.
    if (entered.waits() && dueMillis == 0) entered = draft.put(entered.until(0));
    Entry entry = entered.waits() ? take(branch, entered, wanted) : entered;
    if (entry.end() == End.TIMED_OUT && dueMillis == 0)
      throw recorder.changed(entry, "has no timeout for it");
    return result(
        branch,
        entry,
        () ->
            entry.end() == End.TIMED_OUT
                ? Optional.empty()
                : Optional.of(
                    values.read(
                        entry.value(),
                        signalClass(entry.label(), wanted)
                            .orElseThrow(() ->
                                new IllegalArgumentException(
                                    "The signal " + entry.label() + " is unknown")))));
  }

  private <T> Optional<Class<? extends T>> signalClass(String name, Class<T> wanted) {
    return Optional.ofNullable(type.signalClasses().get(name))
        .filter(wanted::isAssignableFrom)
        .map(found -> found.asSubclass(wanted));
  }

  private Entry take(Branch branch, Entry open, Class<?> wanted) {
    if (isCancellationDue(branch)) return afterWait(branch, open, End.TIMED_OUT);
    for (int place = 0; place < draft.signals.size(); place++) {
      Run.Signal signal = draft.signals.get(place);
      if (signalClass(signal.name(), wanted).isEmpty()
          || (open.due() != 0 && signal.at() > open.due())) continue;
      recorder.requireRoomInTurn();
      draft.signals.remove(place);
      return draft.end(open, End.SUCCEEDED, signal.name(), signal.value());
    }
    return afterWait(branch, open, End.TIMED_OUT);
  }

  /** Ends a wait if the run is cancelled, or in the given way if it is due. */
  private Entry afterWait(Branch branch, Entry open, End ifDue) {
    boolean isCancelled = isCancellationDue(branch);
    if (!isCancelled && (open.due() == 0 || open.due() > draft.nowMillis)) return open;
    recorder.requireRoomInTurn();
    return draft.end(open, isCancelled ? End.CANCELLED : ifDue, "", Json.NULL);
  }

  Entry next(Branch branch, Kind kind, String name, long hash) {
    return branch.advance(kind, name, hash, draft.version);
  }

  /** Returns the recorded entry of a call. A new one begins, unless it is cancelled instead. */
  private Entry enter(Branch branch, Entry call, Json input, Runnable begin) {
    return recorder
        .match(call)
        .orElseGet(() -> {
          recorder.admit(call, input);
          if (call.kind() != Kind.UNDO && isCancellationDue(branch))
            return draft.end(call, End.CANCELLED, "", Json.NULL);
          begin.run();
          return draft.begin(call, input);
        });
  }

  private boolean isCancellationDue(Branch branch) {
    return draft.isCancelled && !branch.hasSeenCancellation && !FinallyBlocks.encloseCaller();
  }

  void throwIfCancelled(Branch branch) {
    if (isCancellationDue(branch)) throw cancellation(branch);
  }

  private static RunCancelled cancellation(Branch branch) {
    branch.hasSeenCancellation = true;
    return new RunCancelled();
  }

  /** Returns what a call has given, or throws what it has ended with. It unwinds if it is open. */
  private <R> R result(Branch branch, Entry entry, Supplier<R> reading) {
    if (entry.waits()) throw recorder.await();
    branch.passTime(entry.at());
    return switch (entry.end()) {
      case SUCCEEDED, TIMED_OUT -> read(entry, reading);
      case REJECTED -> throw new StepRejected(entry.label(), RunValues.text(entry.value()));
      case UNKNOWN -> throw new StepUnknown(RunValues.text(entry.value()));
      case ABANDONED ->
          throw recorder.stick(
              Problem.NO_RESULT,
              entry.path(),
              "The step "
                  + entry.name()
                  + " has no result, so resolve it or retry it: "
                  + RunValues.text(entry.value()));
      case CANCELLED -> throw cancellation(branch);
    };
  }

  /** Reads the value of an entry. The run is stuck if this code cannot read all of it. */
  <R> R read(Entry entry, Supplier<R> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException unfit) {
      throw recorder.changed(entry, "cannot read its result. " + unfit.getMessage());
    }
  }
}
