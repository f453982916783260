package folkmoot.protocol.call;

import java.time.Duration;

/**
 * One attempt to call a participant. It names no host.
 *
 * @param path below the URL of the participant
 * @param body JSON in UTF-8; no bytes for none
 * @param idempotencyKey the same for all attempts of this action, or of this compensation
 * @param step the same for an action and its compensation
 * @param isRepetition true if it must yield to other calls, because earlier attempts have failed
 * @param keepsAnswer true if a success must tell the body of its answer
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
    boolean keepsAnswer) {
  public CallRequest(
      String participant,
      String method,
      String path,
      byte[] body,
      String idempotencyKey,
      String step,
      Duration timeout,
      boolean isRepetition) {
    this(participant, method, path, body, idempotencyKey, step, timeout, isRepetition, false);
  }
}
