package folkmoot.client.transport;

/**
 * Holds what a client knows of one call after its attempts so far. {@link RetryRule} makes the next
 * state.
 *
 * @param key the idempotency key of its attempts, or an empty text
 * @param stamp the {@linkplain CallStamps stamp} of its attempts, or {@link CallStamps#NONE}
 * @param mayBeApplied true if one of its attempts may be applied, now or later
 * @param renewedStamps how often it has taken a new stamp
 */
public record CallState(
    Next next, Repeat repeat, String key, long stamp, boolean mayBeApplied, int renewedStamps) {
  /** Says what the client does next. */
  public enum Next {
    /** The last answer is the result of the call. */
    DONE,

    /** The call has failed, and none of its attempts is applied. */
    FAILED,

    /** The call has failed, but one of its attempts may be applied. */
    UNKNOWN,

    /** The client pauses, and asks the next node if the call has time left. */
    AGAIN,

    /** The call has other headers now, so the client may ask the same node without a pause. */
    AT_ONCE,

    /** The call leaves its bundle, which cannot apply it, and begins as a call of its own. */
    ALONE
  }

  /** Returns the state of a new call that has neither an idempotency key nor a stamp. */
  public static CallState first(Repeat repeat) {
    return first(repeat, "", CallStamps.NONE);
  }

  /** Returns the state of a new call. */
  public static CallState first(Repeat repeat, String key, long stamp) {
    return new CallState(Next.AT_ONCE, repeat, key, stamp, false, 0);
  }

  public CallState then(Next step) {
    return new CallState(step, repeat, key, stamp, mayBeApplied, renewedStamps);
  }

  public CallState withMayBeApplied(boolean may) {
    return new CallState(next, repeat, key, stamp, may, renewedStamps);
  }

  public CallState withStamp(long renewed) {
    return new CallState(next, repeat, key, renewed, mayBeApplied, renewedStamps + 1);
  }

  /** Returns the end of a call that is not sent again. */
  public CallState givenUp() {
    return then(mayBeApplied ? Next.UNKNOWN : Next.FAILED);
  }
}
