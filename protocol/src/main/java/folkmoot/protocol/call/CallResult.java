package folkmoot.protocol.call;

import java.time.Duration;
import java.util.Optional;

/** What became of one attempt of an action or a compensation. */
public sealed interface CallResult {
  /** The most bytes of an answer that is kept. */
  int MAX_ANSWER_BYTES = 32 << 10;

  /**
   * @param answer its whole body, if the request has asked for it and it is not too long
   * @param whyNotKept a clause about a body that was asked for and is missing; else empty text
   */
  record Succeeded(int status, Optional<String> answer, String whyNotKept) implements CallResult {
    public Succeeded(int status, Optional<String> answer) {
      this(status, answer, "");
    }

    public Succeeded(Optional<String> answer) {
      this(200, answer);
    }

    public Succeeded() {
      this(Optional.empty());
    }
  }

  /**
   * It will never succeed.
   *
   * @param isConflict true for status 409, which may also say that an earlier attempt still runs
   * @param status 0 if nothing was sent
   * @param answer its whole body, as that of a success, unless it may contain a secret
   */
  record Rejected(
      String detail, boolean isConflict, int status, Optional<String> answer, String whyNotKept)
      implements CallResult {
    public Rejected(String detail, boolean isConflict, int status, Optional<String> answer) {
      this(detail, isConflict, status, answer, "");
    }

    public Rejected(String detail, boolean isConflict) {
      this(detail, isConflict, isConflict ? 409 : 0, Optional.empty());
    }

    public Rejected(String detail) {
      this(detail, false);
    }
  }

  /** Why an attempt has failed. */
  enum Cause {
    /** The participant runs, and has answered this call with an error. */
    ERROR,
    /** The participant has not taken the call. */
    UNAVAILABLE,
    /** The participant may have the call, and may still work on it. */
    UNANSWERED
  }

  /**
   * It may have had its effect, and may succeed later.
   *
   * @param retryAfter the shortest wait that the participant has asked for; zero for none
   */
  record Failed(Cause cause, String detail, Duration retryAfter) implements CallResult {}

  /**
   * Its target cannot be asked now. This uses up no retry.
   *
   * @param target the name of the participant or keyspace
   * @param detail why; the same text for as long as the cause is the same
   * @param attempt how the call has failed, if it was sent
   */
  record Waits(String target, String detail, Duration retryAfter, Optional<Failed> attempt)
      implements CallResult {
    /** The detail for a target that works, and has no place for another call. */
    public static final String BUSY = "it has max-in-flight open calls";

    public Waits(String target, String detail, Duration retryAfter) {
      this(target, detail, retryAfter, Optional.empty());
    }
  }
}
