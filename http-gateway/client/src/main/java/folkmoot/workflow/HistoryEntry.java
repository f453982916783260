package folkmoot.workflow;

import java.time.Instant;

/**
 * Tells one thing that has happened to a run.
 *
 * @param path of its call, such as {@code 2#17/1}; empty text if it is about the whole run
 * @param name of its call, such as {@code run charge}, or of a signal
 * @param json the input, the signal or the result; {@code null} as text if there is none
 * @param text a reason, or the end of a wait; else empty text
 */
public record HistoryEntry(
    Instant at, Kind kind, String path, String name, String json, String text) {
  /** Lists what can happen. */
  public enum Kind {
    STARTED,
    SIGNALLED,
    CANCEL_REQUESTED,
    CALL_BEGAN,
    CALL_SUCCEEDED,
    CALL_REJECTED,
    /** Its deadline has passed, or an operator has ended its attempts. */
    CALL_UNKNOWN,
    /** No signal has come in time. */
    CALL_TIMED_OUT,
    CALL_CANCELLED,
    STUCK,
    /** It is stuck no longer. */
    RESUMED,
    /** An operator has changed the run. */
    REPAIRED,
    COMPLETED,
    FAILED,
    CANCELLED
  }
}
