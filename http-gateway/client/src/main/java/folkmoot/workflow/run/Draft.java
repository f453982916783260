package folkmoot.workflow.run;

import folkmoot.workflow.HistoryEntry;
import folkmoot.workflow.RunInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects what one turn makes of a run: its next state, its requests, and its history. */
final class Draft {
  final long nowMillis;
  final int version;
  final Map<String, Entry> journal = new LinkedHashMap<>();
  final List<Run.Signal> signals;
  final List<Request> requests = new ArrayList<>();
  final List<Happening> history = new ArrayList<>();
  RunInfo.Phase phase;
  Json status;
  boolean isCancelled;
  long wakeMillis;
  Run.Problem problem;

  /** So many signals were dropped unread by the end of the run. */
  int unreadSignals;

  /** It has the fields that only the start and the end set. */
  private Run fixed;

  Draft(Run run, long nowMillis, int version) {
    this.nowMillis = nowMillis;
    this.version = version;
    this.fixed = run;
    run.journal().forEach(this::put);
    signals = new ArrayList<>(run.signals());
    phase = run.phase();
    status = run.status();
    isCancelled = run.cancelled();
    wakeMillis = run.wake();
    problem = run.problem();
  }

  Draft copy() {
    Draft copy = new Draft(run(), nowMillis, version);
    copy.requests.addAll(requests);
    copy.history.addAll(history);
    return copy;
  }

  Run run() {
    return with(
        fixed.origin(),
        fixed.input(),
        fixed.parent(),
        fixed.started(),
        fixed.ended(),
        fixed.result());
  }

  private Run with(
      String origin, Json input, Run.Parent parent, long started, long ended, Json result) {
    return new Run(
        phase,
        origin,
        input,
        parent,
        started,
        ended,
        List.copyOf(journal.values()),
        signals,
        status,
        isCancelled,
        wakeMillis,
        problem,
        result);
  }

  String origin() {
    return fixed.origin();
  }

  Json input() {
    return fixed.input();
  }

  Run.Parent parent() {
    return fixed.parent();
  }

  long startedMillis() {
    return fixed.started();
  }

  void start(String origin, Json input, Run.Parent parent) {
    phase = RunInfo.Phase.RUNNING;
    fixed = with(origin, input, parent, nowMillis, 0, Json.NULL);
    history.add(Happening.ofRun(HistoryEntry.Kind.STARTED, input, ""));
  }

  Entry put(Entry entry) {
    journal.put(entry.path(), entry);
    return entry;
  }

  Entry begin(Entry call, Json input) {
    String until = call.due() == 0 ? "" : "until " + Instant.ofEpochMilli(call.due());
    history.add(
        new Happening(HistoryEntry.Kind.CALL_BEGAN, call.path(), call.call(), input, until));
    return put(call);
  }

  /** Ends a call. The value of a failure is its text. */
  Entry end(Entry call, Entry.End end, String label, Json value) {
    // A sleep that is noticed late has still ended at its time, so the next one can catch up.
    boolean isDue =
        end == Entry.End.TIMED_OUT
            || (end == Entry.End.SUCCEEDED && call.kind() == Entry.Kind.SLEEP);
    HistoryEntry.Kind kind =
        switch (end) {
          case SUCCEEDED -> HistoryEntry.Kind.CALL_SUCCEEDED;
          case REJECTED -> HistoryEntry.Kind.CALL_REJECTED;
          case UNKNOWN, ABANDONED -> HistoryEntry.Kind.CALL_UNKNOWN;
          case TIMED_OUT -> HistoryEntry.Kind.CALL_TIMED_OUT;
          case CANCELLED -> HistoryEntry.Kind.CALL_CANCELLED;
        };
    // The history has each signal where it has arrived.
    Json shown = call.kind() == Entry.Kind.RECEIVE ? Json.NULL : value;
    history.add(new Happening(kind, call.path(), call.call(), shown, label));
    // No code reads what an undo returns.
    Json kept = call.kind() == Entry.Kind.UNDO && end == Entry.End.SUCCEEDED ? Json.NULL : value;
    return put(call.ended(end, isDue ? call.due() : nowMillis, label, kept));
  }

  /** Asks the child of an open call to end. */
  void cancelChild(Entry call, Request.Target child) {
    requests.add(
        Request.Message.of(
            Hash.of(call.key(origin()).toString(), "cancel"),
            child,
            new RunCommand.CancelChild(call.ticket()),
            Optional.empty()));
    put(call.withCancellation(true));
  }

  void terminateChild(Entry call) {
    String[] child = call.name().split("/", 2);
    requests.add(
        Request.Message.of(
            Hash.of(call.key(origin()).toString(), "terminate"),
            Request.Target.ofAnyVersion(child[0], child[1]),
            new RunCommand.TerminateChild(call.ticket()),
            Optional.empty()));
  }

  /** Makes the run stuck. It has no timer then, since older code could not take that. */
  void stick(Run.Problem why) {
    if (phase != RunInfo.Phase.STUCK || !why.equals(problem))
      history.add(
          new Happening(HistoryEntry.Kind.STUCK, why.path(), why.reason(), Json.NULL, why.text()));
    phase = RunInfo.Phase.STUCK;
    problem = why;
    wakeMillis = 0;
  }

  /**
   * Ends the run.
   *
   * @param why null unless it has failed, or is terminated
   * @param keep the time until it is deleted
   */
  void finish(RunInfo.Phase end, Json result, Run.Problem why, Duration keep) {
    phase = end;
    problem = why;
    unreadSignals = signals.size();
    signals.clear();
    journal.clear();
    wakeMillis = nowMillis + keep.toMillis();
    fixed = with(origin(), input(), parent(), startedMillis(), nowMillis, result);
    history.add(
        new Happening(
            HistoryEntry.Kind.valueOf(end.name()),
            "",
            why == null ? "" : why.reason(),
            result,
            why == null ? "" : why.text()));
    tellParent();
  }

  /** Tells the one who waits for this run how it has ended. */
  void tellParent() {
    Run.Parent parent = parent();
    if (parent == null) return;
    RunCommand ended =
        new RunCommand.ChildEnded(
            parent.ticket(),
            phase,
            fixed.result(),
            problem == null ? "cancelled" : problem.reason(),
            problem == null ? "The child was cancelled" : problem.text());
    requests.add(
        Request.Message.of(
            Hash.of(origin(), "end", Long.toString(nowMillis)),
            Request.Target.ofAnyVersion(parent.type(), parent.id()),
            ended,
            Optional.empty()));
  }

  int bytesOfSignals() {
    return signals.stream().mapToInt(Run.Signal::bytes).sum();
  }

  /** Returns about how large the state is. */
  int bytes() {
    int entries = journal.values().stream().mapToInt(Entry::bytes).sum();
    return entries + bytesOfSignals() + input().bytes().length + status.bytes().length;
  }
}
