package folkmoot.protocol.saga;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SagaRuleTest {
  private static final SagaRule RULE = SagaRule.STANDARD;
  private static final Saga NEW =
      Saga.begin(new Saga.Header("id", "größe", Digest.of(), 2, 0, 1000));
  private static final SagaStep.Call CALL = new SagaStep.Call("payments", "POST", "/", new byte[0]);
  private static final SagaStep STEP =
      new SagaStep("pay", CALL, Optional.of(CALL), Duration.ofSeconds(1), 1);
  private static final SagaStep FINAL =
      new SagaStep("ship", CALL, Optional.empty(), Duration.ofSeconds(1), 0);

  /** A gateway would otherwise create one saga at a time. */
  @Test
  void theCreationReadsNothing() {
    assertThat(SagaStore.STANDARD.create(NEW, List.of(STEP)).readsValues()).isFalse();
  }

  /** The letters: succeeded, rejected, failed, waits; an operator says again, or done. */
  @ParameterizedTest
  @CsvSource({
    "s, RUNNING, 1",
    "ss, COMPLETED, 1",
    "fsf, RUNNING, 1",
    "sff, COMPENSATING, 1",
    "fwww, RUNNING, 0",
    "srs, COMPENSATING, 0",
    "srss, COMPENSATED, 0",
    "srr, STUCK, 1",
    "rffffffffff, COMPENSATING, 0",
    "rfffffffffff, STUCK, 0",
    "srra, COMPENSATING, 1",
    "srrd, COMPENSATING, 0",
    "rrd, COMPENSATED, 0"
  })
  void theResultsLeadToTheState(String results, State state, int step) {
    Saga saga = NEW;
    for (char letter : results.toCharArray())
      saga =
          switch (letter) {
            case 's' -> RULE.after(saga, STEP, new CallResult.Succeeded());
            case 'r' -> RULE.after(saga, STEP, new CallResult.Rejected("402"));
            case 'f' ->
                RULE.after(
                    saga,
                    STEP,
                    new CallResult.Failed(CallResult.Cause.ERROR, "500", Duration.ZERO));
            case 'w' ->
                RULE.after(saga, STEP, new CallResult.Waits("payments", "open", Duration.ZERO));
            default -> RULE.resolve(saga, letter == 'd', "by hand", 7);
          };
    assertThat(saga).extracting(Saga::state, Saga::step).containsExactly(state, step);
    assertThat(SagaCodec.saga(SagaCodec.encode(saga))).isEqualTo(saga);
  }

  /** A saga that stays at the last step then asks for the outcome of that step. */
  @ParameterizedTest
  @CsvSource({
    "false, 403, 0",
    "false, 503, 0",
    "false, 500, 1",
    "true, 422, 0",
    "true, 403, 1",
    "true, 503, 1"
  })
  void aLastCallIsPassedOnlyIfItIsKnownToHaveHadNoEffect(
      boolean isInherited, int status, int step) {
    Saga atLast = RULE.after(NEW, STEP, new CallResult.Succeeded());
    Attempts before = isInherited ? Attempts.inherited(atLast) : Attempts.NONE;
    CallResult result =
        status < 500
            ? new CallResult.Rejected("", false, status, Optional.empty())
            : new CallResult.Failed(
                status == 503 ? CallResult.Cause.UNAVAILABLE : CallResult.Cause.ERROR,
                "",
                Duration.ZERO);
    assertThat(RULE.after(atLast, FINAL, before, result))
        .extracting(Saga::state, Saga::step)
        .containsExactly(State.COMPENSATING, step);
  }

  @Test
  void aRecoveredSagaIsNotCompletedByItsLastStepAlone() {
    Saga recovered = RULE.afterRecovery(NEW);
    assertThat(RULE.after(recovered, FINAL, Attempts.NONE, new CallResult.Succeeded()).state())
        .isEqualTo(State.STUCK);
  }

  @Test
  void failoversDoNotUseUpTheRetriesOfACompensation() {
    CallResult failure = new CallResult.Failed(CallResult.Cause.ERROR, "500", Duration.ZERO);
    Saga saga = RULE.abort(NEW, "cancelled");
    for (int failovers = 0; failovers < 20; failovers++)
      saga = RULE.after(saga, STEP, Attempts.inherited(saga), failure);
    assertThat(saga).extracting(Saga::state, Saga::failures).containsExactly(State.COMPENSATING, 1);

    Attempts inherited = Attempts.inherited(saga);
    assertThat(RULE.after(saga, STEP, inherited.after(failure), failure).failures()).isEqualTo(2);
    assertThat(RULE.after(saga, STEP, inherited, new CallResult.Rejected("403")).state())
        .isEqualTo(State.STUCK);
  }

  @Test
  void markersAreDistrustedBeforeTheyExpire() {
    assertThat(StepMarkerRule.STANDARD.areKept(NEW, Duration.ofDays(5).toMillis())).isTrue();
    assertThat(StepMarkerRule.STANDARD.areKept(NEW, StepMarkerRule.KEPT.minusHours(1).toMillis()))
        .isFalse();
  }

  @Test
  void afterARecoveryAllStepsAreCompensated() {
    assertThat(RULE.afterRecovery(NEW))
        .extracting(Saga::state, Saga::step)
        .containsExactly(State.COMPENSATING, 1);
  }

  /** The letters are the attempts before the 409: error, unanswered, and a new coordinator. */
  @ParameterizedTest
  @CsvSource({
    "'', Rejected, Rejected",
    "e, Rejected, Rejected",
    "u, Waits, Failed",
    "ue, Waits, Failed",
    "n, Waits, Failed"
  })
  void aConflictIsRepeatedOnlyAfterAnUnansweredAttempt(
      String before, String action, String compensation) {
    Attempts attempts = before.equals("n") ? Attempts.inherited(NEW) : Attempts.NONE;
    for (char letter : before.toCharArray())
      attempts =
          attempts.after(
              new CallResult.Failed(
                  letter == 'u' ? CallResult.Cause.UNANSWERED : CallResult.Cause.ERROR,
                  "",
                  Duration.ZERO));
    CallResult conflict = new CallResult.Rejected("status 409", true);
    Saga aborted = RULE.abort(NEW, "cancelled");

    assertThat(RULE.interpret(NEW, STEP, attempts, conflict).getClass().getSimpleName())
        .isEqualTo(action);
    assertThat(
            RULE.interpret(aborted, STEP, attempts.across(NEW, aborted), conflict)
                .getClass()
                .getSimpleName())
        .isEqualTo(compensation);
  }

  @Test
  void aSagaThatWaitsStillShowsItsLastFailure() {
    Attempts failed =
        Attempts.NONE.after(
            new CallResult.Failed(CallResult.Cause.ERROR, "status 500", Duration.ZERO));
    CallResult waits =
        RULE.interpret(NEW, STEP, failed, new CallResult.Waits("payments", "open", Duration.ZERO));
    assertThat(RULE.after(NEW, STEP, waits).lastError())
        .isEqualTo("open; last failure: status 500");
  }
}
