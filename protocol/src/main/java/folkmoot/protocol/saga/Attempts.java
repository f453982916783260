package folkmoot.protocol.saga;

import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a coordinator remembers of its attempts at one step. It is not stored, since a crash during
 * a call leaves no record anyway.
 *
 * @param failures of the present action or compensation, since the participant has last worked on
 *     it
 * @param lastFailure the error of the latest of them; empty text for none
 * @param mayStillRun true if a call for this step may have got no answer
 * @param isInherited true until a new coordinator has made an attempt of its own
 * @param action its success, or a failure after which it may have had its effect; empty if it is
 *     known to have had none
 */
public record Attempts(
    int failures,
    String lastFailure,
    boolean mayStillRun,
    boolean isInherited,
    Optional<CallResult> action) {
  public static final Attempts NONE = new Attempts(0, "", false);

  private static final CallResult OF_ANOTHER_COORDINATOR =
      new CallResult.Failed(
          CallResult.Cause.UNANSWERED, "an earlier coordinator may have sent it", Duration.ZERO);

  public Attempts(int failures, String lastFailure, boolean mayStillRun) {
    this(failures, lastFailure, mayStillRun, false, Optional.empty());
  }

  /** Returns what must be assumed of a saga that another coordinator has begun. */
  public static Attempts inherited(Saga saga) {
    return new Attempts(
        saga.failures(),
        saga.waitsFor().isEmpty() ? saga.lastError() : "",
        true,
        true,
        Optional.of(OF_ANOTHER_COORDINATOR));
  }

  /**
   * Tells whether a rejection also holds for earlier attempts. A redirect, 401 or 403 may come from
   * a proxy, and 409 may say that such an attempt still runs.
   */
  public static boolean holdsForAll(CallResult.Rejected rejected) {
    return rejected.status() >= 400 && !List.of(401, 403, 409).contains(rejected.status());
  }

  public Attempts after(CallResult result) {
    return switch (result) {
      case CallResult.Waits waits -> waits.attempt().map(this::after).orElse(this);
      case CallResult.Succeeded _ -> withoutFailures(Optional.of(result));
      case CallResult.Rejected rejected ->
          withoutFailures(holdsForAll(rejected) ? Optional.empty() : action);
      case CallResult.Failed failed ->
          new Attempts(
              failures + 1,
              failed.detail(),
              mayStillRun || failed.cause() == CallResult.Cause.UNANSWERED,
              false,
              failed.cause() == CallResult.Cause.UNAVAILABLE || hasSucceeded()
                  ? action
                  : Optional.of(failed));
    };
  }

  private boolean hasSucceeded() {
    return action.orElse(null) instanceof CallResult.Succeeded;
  }

  private Attempts withoutFailures(Optional<CallResult> ofAction) {
    return new Attempts(0, "", mayStillRun, false, ofAction);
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
    return before.state() == after.state() ? this : withoutFailures(action);
  }
}
