package folkmoot.protocol.saga;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.saga.Saga.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Decides the next state of a saga. */
public interface SagaRule {
  SagaRule STANDARD = new SagaRule() {};

  int COMPENSATION_RETRIES = 10;
  int MAX_NOTES = 10;

  /** This cause is stored, and says that a saga may not have reached the step that it names. */
  String RECOVERED = "the cluster was recovered";

  /**
   * Returns the first step to compensate. An action that has failed or was not answered may still
   * have had its effect, so it is included.
   */
  default int firstToCompensate(int failedStep) {
    return failedStep;
  }

  /**
   * Tells whether the present step is the last one, and cannot be undone. If it has run, the saga
   * is complete, so its outcome must be known before anything is compensated.
   */
  default boolean isDecisive(Saga saga, SagaStep step) {
    return saga.step() + 1 == saga.header().steps() && step.compensation().isEmpty();
  }

  /**
   * Returns a saga that was turned around at its decisive step, given the outcome of that step. A
   * rejection says that it has had no effect, and a failure that this is unknown.
   */
  default Saga decide(Saga saga, SagaStep step, CallResult outcome) {
    String name = step.name();
    return switch (outcome) {
      case CallResult.Rejected _ -> backward(saga, saga.step() - 1);
      case CallResult.Succeeded _ when saga.cause().equals(RECOVERED) ->
          stuck(saga, name + " has run, but the effects of earlier steps may have been lost");
      case CallResult.Succeeded _ -> completed(saga);
      case CallResult.Failed failed ->
          stuck(saga, name + " may have run, and has no compensation: " + failed.detail());
      case CallResult.Waits _ -> after(saga, step, outcome);
    };
  }

  /**
   * Returns the key of a call. It is the same for all attempts, also those of other coordinators.
   */
  default String idempotencyKey(Saga saga) {
    return saga.stepKey() + (saga.state() == State.RUNNING ? ".action" : ".compensation");
  }

  /**
   * Returns what a result means in the light of the attempts before it. A conflict after a call
   * without an answer says that the participant still works on that call (IETF draft <i>The
   * Idempotency-Key HTTP Header Field</i>). An action waits for it until the deadline. A
   * compensation has no deadline, so it uses up a retry.
   */
  default CallResult interpret(Saga saga, SagaStep step, Attempts before, CallResult result) {
    if (result instanceof CallResult.Rejected rejected
        && rejected.isConflict()
        && before.mayStillRun())
      return saga.state() == State.RUNNING && step.action() instanceof SagaStep.Call call
          ? new CallResult.Waits(
              call.participant(),
              "an earlier attempt may still run: " + rejected.detail(),
              Duration.ZERO)
          : new CallResult.Failed(CallResult.Cause.ERROR, rejected.detail(), Duration.ZERO);
    if (!(result instanceof CallResult.Waits waits)) return result;
    return new CallResult.Waits(
        waits.target(),
        before.after(waits).explain(waits.detail()),
        waits.retryAfter(),
        waits.attempt());
  }

  /**
   * Tells whether the next call yields to the calls of other sagas. The first attempt does not, and
   * neither does the one that asks for the outcome of an unanswered first attempt.
   */
  default boolean isRepetition(Attempts before) {
    return before.failures() > (before.mayStillRun() ? 1 : 0);
  }

  /**
   * Returns an active saga after an attempt that may have come early. A new coordinator does not
   * know when a retry is due, and makes it at once. That one is not counted for a compensation, or
   * a few failovers would leave the saga stuck within seconds.
   */
  default Saga after(Saga saga, SagaStep step, Attempts before, CallResult result) {
    if (saga.state() == State.COMPENSATING && isDecisive(saga, step))
      return decide(saga, step, result);
    boolean mayBeEarly =
        before.isInherited() && saga.state() == State.COMPENSATING && saga.failures() > 0;
    if (mayBeEarly && result instanceof CallResult.Failed failed)
      return saga.afterAttempt(saga.state(), saga.failures(), "", failed.detail());
    Saga next = after(saga, step, result);
    // Only this coordinator knows that the call has had no effect, so the record must not wait.
    boolean isDecided =
        next.state() == State.COMPENSATING
            && isDecisive(saga, step)
            && step.action() instanceof SagaStep.Call
            && before.after(result).action().isEmpty();
    return isDecided ? backward(next, saga.step() - 1) : next;
  }

  /** Returns an active saga after an attempt at its present step. */
  default Saga after(Saga saga, SagaStep step, CallResult result) {
    boolean isRunning = saga.state() == State.RUNNING;
    if (result instanceof CallResult.Succeeded)
      return isRunning ? forward(saga) : backward(saga, saga.step() - 1);
    if (result instanceof CallResult.Waits waits)
      return saga.afterAttempt(saga.state(), saga.failures(), waits.target(), waits.detail());
    String error =
        result instanceof CallResult.Failed failed
            ? failed.detail()
            : ((CallResult.Rejected) result).detail();
    boolean triesAgain =
        result instanceof CallResult.Failed
            && saga.failures() < (isRunning ? step.retries() : COMPENSATION_RETRIES);
    if (isRunning && !triesAgain) return abort(saga, step.name() + ": " + error);
    return saga.afterAttempt(
        triesAgain ? saga.state() : State.STUCK, saga.failures() + 1, "", error);
  }

  /** Turns a running saga around. */
  default Saga abort(Saga saga, String cause) {
    return backward(saga.withCause(cause), firstToCompensate(saga.step()));
  }

  /**
   * Returns a running saga whose later records may have been lost with a majority of the disks. Any
   * of its steps may have been executed, so all are compensated.
   */
  default Saga afterRecovery(Saga saga) {
    return abort(saga.at(State.RUNNING, saga.header().steps() - 1), RECOVERED);
  }

  /** Lets a stuck saga go on, as an operator has decided. */
  default Saga resolve(Saga saga, boolean isDone, String note, long nowMillis) {
    return backward(noted(saga, isDone, note, nowMillis), isDone ? saga.step() - 1 : saga.step());
  }

  /** Ends a saga that is stuck at its decisive step, since an operator knows that this has run. */
  default Saga complete(Saga saga, String note, long nowMillis) {
    return completed(noted(saga, true, note, nowMillis));
  }

  private static Saga noted(Saga saga, boolean isDone, String note, long nowMillis) {
    List<Saga.Note> notes = new ArrayList<>(saga.notes());
    notes.add(new Saga.Note(saga.step(), isDone, note, nowMillis));
    if (notes.size() > MAX_NOTES) notes.remove(0);
    return saga.withNotes(notes);
  }

  private static Saga completed(Saga saga) {
    return saga.withCause("").at(State.COMPLETED, saga.step());
  }

  private static Saga stuck(Saga saga, String error) {
    return saga.afterAttempt(State.STUCK, saga.failures(), "", error);
  }

  private static Saga forward(Saga saga) {
    return saga.step() + 1 < saga.header().steps()
        ? saga.at(State.RUNNING, saga.step() + 1)
        : saga.at(State.COMPLETED, saga.step());
  }

  private static Saga backward(Saga saga, int step) {
    return step < 0 ? saga.at(State.COMPENSATED, 0) : saga.at(State.COMPENSATING, step);
  }
}
