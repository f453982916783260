package folkmoot.protocol.saga;

import folkmoot.protocol.call.CallResult;

/**
 * What a coordinator remembers of its attempts at one step. It is not stored, since a crash during
 * a call leaves no record anyway.
 *
 * @param failures of the present action or compensation, since the participant has last worked on
 *     it
 * @param lastFailure the error of the latest of them; empty text for none
 * @param mayStillRun true if a call for this step may have got no answer
 * @param isInherited true until a new coordinator has made an attempt of its own
 */
public record Attempts(int failures, String lastFailure, boolean mayStillRun, boolean isInherited) {
  public static final Attempts NONE = new Attempts(0, "", false);

  public Attempts(int failures, String lastFailure, boolean mayStillRun) {
    this(failures, lastFailure, mayStillRun, false);
  }

  /** Returns what must be assumed of a saga that another coordinator has begun. */
  public static Attempts inherited(Saga saga) {
    return new Attempts(
        saga.failures(), saga.waitsFor().isEmpty() ? saga.lastError() : "", true, true);
  }

  public Attempts after(CallResult result) {
    if (result instanceof CallResult.Waits waits)
      return waits.attempt().map(this::after).orElse(this);
    if (!(result instanceof CallResult.Failed failed)) return new Attempts(0, "", mayStillRun);
    return new Attempts(
        failures + 1,
        failed.detail(),
        mayStillRun || failed.cause() == CallResult.Cause.UNANSWERED);
  }

  /** Returns why a saga waits or gives up, followed by the last failure. */
  public String explain(String reason) {
    return lastFailure.isEmpty() ? reason : reason + "; last failure: " + lastFailure;
  }

  /**
   * Returns what holds after a saga has changed. Its action may still run while it is compensated.
   */
  public Attempts across(Saga before, Saga after) {
    if (before.step() != after.step()) return NONE;
    return before.state() == after.state() ? this : new Attempts(0, "", mayStillRun);
  }
}
