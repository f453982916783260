package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Locale;
import java.util.Objects;

/**
 * Records one call of a run.
 *
 * @param path its place in the code, see {@link Paths}
 * @param hash of its input
 * @param ticket tells a step, a loop or a parallel from all others, wherever it is in the code
 * @param version of the code that has made it
 * @param due the end of a wait or a deadline, in milliseconds since 1970; 0 for none
 * @param end null while it is open
 * @param at when it has ended; of a loop, when its last round has
 * @param label the reason of a rejection, or the name of the class of a signal or a reply. A loop
 *     has one if its finished rounds have received signals
 * @param value the result, the text of a failure, or the state of a loop
 * @param round the open round of a loop
 * @param cancelled true if a child was told of the cancellation, or a finished round has seen it
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Entry(
    String path,
    Kind kind,
    String name,
    long hash,
    long ticket,
    int version,
    long due,
    End end,
    long at,
    String label,
    Json value,
    long round,
    boolean cancelled) {
  /** Lists the calls that are recorded. */
  public enum Kind {
    RUN,
    UNDO,
    ASK,
    SEND,
    CHILD,
    START,
    SLEEP,
    RECEIVE,
    PARALLEL,
    LOOP,
    /** A branch, or a round that has failed, ends here. */
    END;

    public boolean isActivity() {
      return this == RUN || this == UNDO;
    }

    /** Tells whether it has an effect outside its run. */
    public boolean isStep() {
      return compareTo(START) <= 0;
    }

    /** Tells whether it only gives the journal the shape of the code. */
    boolean isFrame() {
      return compareTo(PARALLEL) >= 0;
    }
  }

  /** Lists how a call can end. */
  public enum End {
    SUCCEEDED,
    REJECTED,
    /** Its deadline has passed. */
    UNKNOWN,
    /** An operator has ended its attempts, and has not said what its result is. */
    ABANDONED,
    TIMED_OUT,
    CANCELLED
  }

  /** The names of the fields and their numbers take at most so much. */
  private static final int FIXED_BYTES = 160;

  public Entry {
    name = Objects.requireNonNullElse(name, "");
    label = Objects.requireNonNullElse(label, "");
    value = Json.orNull(value);
  }

  static Entry open(String path, Kind kind, String name, long hash, long ticket, int version) {
    return new Entry(path, kind, name, hash, ticket, version, 0, null, 0, "", Json.NULL, 0, false);
  }

  Entry until(long millis) {
    return new Entry(
        path, kind, name, hash, ticket, version, millis, end, at, label, value, round, cancelled);
  }

  Entry ended(End how, long millis, String newLabel, Json newValue) {
    return new Entry(
        path, kind, name, hash, ticket, version, due, how, millis, newLabel, newValue, round,
        cancelled);
  }

  Entry inNextRound(Json state, long millis) {
    return new Entry(
        path, kind, name, hash, ticket, version, due, end, millis, label, state, round + 1,
        cancelled);
  }

  Entry withCancellation(boolean isKnown) {
    return new Entry(
        path, kind, name, hash, ticket, version, due, end, at, label, value, round, isKnown);
  }

  Entry withFoldedSignals() {
    return ended(end, at, "signals", value);
  }

  boolean hasFoldedSignals() {
    return kind == Kind.LOOP && !label.isEmpty();
  }

  boolean hasSignal() {
    return kind == Kind.RECEIVE && end == End.SUCCEEDED;
  }

  /** Tells whether the run waits for it. */
  public boolean waits() {
    return end == null && !kind.isFrame();
  }

  /** Returns its kind and its name, such as {@code run charge}. */
  public String call() {
    String verb = kind.name().toLowerCase(Locale.ROOT);
    return name.isEmpty() ? verb : verb + " " + name;
  }

  /** Returns what the nonces of its requests follow from, and so its idempotency key. */
  public Hash key(String origin) {
    return Hash.of(origin, Long.toString(ticket));
  }

  /** Returns what the answer to it will carry. */
  RunCommand.Answered answer() {
    return new RunCommand.Answered(ticket);
  }

  int bytes() {
    return FIXED_BYTES + (path + name + label + value.text()).getBytes(UTF_8).length;
  }
}
