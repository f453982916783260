package folkmoot.protocol.saga;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the transactions of a step take effect once, and in order. A marker in the group of the
 * action's first key changes together with their keys. An idempotency key would be forgotten after
 * minutes.
 */
public interface StepMarkerRule {
  StepMarkerRule STANDARD = new StepMarkerRule() {};

  Duration KEPT = Duration.ofDays(7);

  long ABSENT = 0;
  long DONE = 1;
  long UNDONE = 2;

  /** The compensation came first: an action that arrives late has no effect. */
  long NEVER = 3;

  /** Returns the marker for the present step of an active saga. */
  default Step.Marker marker(Saga saga) {
    return saga.state() == Saga.State.RUNNING
        ? new Step.Marker(saga.stepKey(), ABSENT, DONE, ABSENT, KEPT.toMillis())
        : new Step.Marker(saga.stepKey(), DONE, UNDONE, NEVER, KEPT.toMillis());
  }

  default Transaction marked(Saga saga, Transaction transaction) {
    List<Step> steps = new ArrayList<>(List.of(marker(saga)));
    steps.addAll(transaction.then());
    return new Transaction(transaction.compare(), steps, List.of(), 0);
  }

  /**
   * Tells whether the markers of a saga are surely still there. If one has expired, a compensation
   * would take its action for one that never happened.
   */
  default boolean areKept(Saga saga, long nowMillis) {
    return nowMillis - saga.header().createdMillis() < KEPT.minusDays(1).toMillis();
  }

  /** Tells whether an action has run, given the outcome of a compensation that has no condition. */
  default boolean hasRun(boolean succeeded, List<StepResult> results) {
    return succeeded || results.get(0).version() == UNDONE;
  }

  /** Interprets the outcome of a {@linkplain #marked marked} transaction. */
  default CallResult result(Saga saga, boolean succeeded, List<StepResult> results) {
    if (succeeded) return new CallResult.Succeeded();
    if (results.isEmpty()) return new CallResult.Rejected("a comparison does not hold");
    boolean isTooLate = saga.state() == Saga.State.RUNNING && results.get(0).version() != DONE;
    return isTooLate
        ? new CallResult.Rejected("the step was compensated already")
        : new CallResult.Succeeded();
  }
}
