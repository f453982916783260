package folkmoot.protocol.call;

import java.time.Duration;

/** What became of one attempt of an action or a compensation. */
public sealed interface CallResult {
  record Succeeded() implements CallResult {}

  /** It will never succeed. */
  record Rejected(String detail) implements CallResult {}

  /**
   * It may have had its effect, and may succeed later.
   *
   * @param retryAfter the shortest wait that the participant has asked for; zero for none
   */
  record Failed(String detail, Duration retryAfter) implements CallResult {}

  /**
   * Its target cannot be asked now. This uses up no retry.
   *
   * @param target the name of the participant or keyspace
   * @param detail why; the same text for as long as the cause is the same
   */
  record Waits(String target, String detail, Duration retryAfter) implements CallResult {}
}
