package folkmoot.protocol.call;

import folkmoot.protocol.entity.Trace;
import java.time.Duration;
import java.util.Optional;

/**
 * One attempt to call a participant. It names no host.
 *
 * @param path below the URL of the participant
 * @param body JSON in UTF-8; no bytes for none
 * @param idempotencyKey the same for all attempts of this action, or of this compensation
 * @param step the same for an action and its compensation
 * @param isRepetition true if it must yield to other calls, because earlier attempts have failed
 * @param keepsAnswer true if a success must tell the body of its answer
 * @param origin says which entity calls; empty for a saga
 * @param trace of the command or of the saga
 */
public record CallRequest(
    String participant,
    String method,
    String path,
    byte[] body,
    String idempotencyKey,
    String step,
    Duration timeout,
    boolean isRepetition,
    boolean keepsAnswer,
    Optional<Origin> origin,
    Optional<Trace> trace) {
  /**
   * The entity that makes a call.
   *
   * @param attempt 1 for the first
   * @param deadlineMillis of all attempts
   * @param typeVersion of the code that has written the body
   */
  public record Origin(String type, String id, int attempt, long deadlineMillis, int typeVersion) {}

  /** Returns this attempt with at most the given time. */
  public CallRequest within(Duration limit) {
    Duration shorter = limit.compareTo(timeout) < 0 ? limit : timeout;
    return new CallRequest(
        participant,
        method,
        path,
        body,
        idempotencyKey,
        step,
        shorter,
        isRepetition,
        keepsAnswer,
        origin,
        trace);
  }
}
