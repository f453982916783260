package folkmoot.protocol.saga;

/** Holds the rules of sagas, so that a test can replace one. */
public record SagaRules(SagaRule states, StepMarkerRule markers, SagaStore store) {
  public static final SagaRules STANDARD =
      new SagaRules(SagaRule.STANDARD, StepMarkerRule.STANDARD, SagaStore.STANDARD);
}
