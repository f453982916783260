package folkmoot.protocol.saga;

import folkmoot.protocol.once.Digest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How far a saga is.
 *
 * @param step the index of the step that is done or compensated now
 * @param failures of the attempts at this step
 * @param waitsFor the participant or keyspace that cannot be asked now; else empty text
 * @param lastError of an attempt at this step; else empty text
 * @param cause why it is compensated; else empty text
 * @param notes the latest ones of operators, the oldest first
 * @param warnings name what its compensation has left undone
 */
public record Saga(
    Header header,
    State state,
    int step,
    int failures,
    String waitsFor,
    String lastError,
    String cause,
    List<Note> notes,
    List<String> warnings) {
  /**
   * What never changes. Times are milliseconds since 1970.
   *
   * @param request the digest of the request that has created it
   * @param steps how many it has
   * @param trace the context that its calls continue
   */
  public record Header(
      String id,
      String name,
      Digest request,
      int steps,
      long createdMillis,
      long deadlineMillis,
      Optional<String> trace) {
    public Header(
        String id,
        String name,
        Digest request,
        int steps,
        long createdMillis,
        long deadlineMillis) {
      this(id, name, request, steps, createdMillis, deadlineMillis, Optional.empty());
    }
  }

  /** The stored form has the ordinal. */
  public enum State {
    RUNNING,
    COMPENSATING,
    STUCK,
    COMPLETED,
    COMPENSATED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    public boolean isFinished() {
      return this == COMPLETED || this == COMPENSATED;
    }

    /** Tells whether the coordinator has something to do. */
    public boolean isActive() {
      return this == RUNNING || this == COMPENSATING;
    }
  }

  /**
   * How an operator has resolved a stuck step.
   *
   * @param isDone true if it was settled by hand, false if it is tried again
   */
  public record Note(int step, boolean isDone, String text, long atMillis) {}

  public Saga {
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }

  public static Saga begin(Header header) {
    return new Saga(header, State.RUNNING, 0, 0, "", "", "", List.of(), List.of());
  }

  public String id() {
    return header.id();
  }

  /**
   * Names the present step. An id can be used again when its saga is forgotten; this name cannot.
   */
  public String stepKey() {
    return id() + "-" + header.createdMillis() + "." + step;
  }

  /** Returns this saga before the first attempt at a step. */
  Saga at(State next, int nextStep) {
    return new Saga(header, next, nextStep, 0, "", "", cause, notes, warnings);
  }

  /** Returns this saga as it was while the action of its step ran. */
  public Saga asRunning() {
    return at(State.RUNNING, step);
  }

  /** Tells whether an operator has asked for another attempt at its present step. */
  public boolean isRetriedByOperator() {
    return !notes.isEmpty() && notes.getLast().step() == step && !notes.getLast().isDone();
  }

  Saga withCause(String why) {
    return new Saga(header, state, step, failures, waitsFor, lastError, why, notes, warnings);
  }

  Saga withNotes(List<Note> all) {
    return new Saga(header, state, step, failures, waitsFor, lastError, cause, all, warnings);
  }

  Saga afterAttempt(State next, int failed, String awaited, String error) {
    return new Saga(header, next, step, failed, awaited, error, cause, notes, warnings);
  }

  public Saga withWarning(String sentence) {
    List<String> all = new ArrayList<>(warnings);
    all.add(sentence);
    return new Saga(header, state, step, failures, waitsFor, lastError, cause, notes, all);
  }
}
