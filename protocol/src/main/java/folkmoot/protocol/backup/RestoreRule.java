package folkmoot.protocol.backup;

import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStep;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Decides what a restore makes of the services. As in a recovery, all that happened after the
 * backup is unknown.
 */
public final class RestoreRule {
  /** The last error of a saga that a restore has paused. Stored sagas are found by this text. */
  public static final String PAUSED = "a restore has paused it: `moot saga resume` lets it go on";

  private RestoreRule() {}

  /**
   * Returns a number above all fencing tokens that the cluster of a backup can have given until
   * now, and those of earlier restores of this backup. That is the time in microseconds, unless the
   * tokens were ahead of the clock. Then they stay so far ahead.
   *
   * @param aboveStored exceeds the tokens that were given before the backup
   */
  public static long aboveLostTokens(long aboveStored, long backupMillis, long nowMillis) {
    long ahead = aboveStored - VersionRule.baseAt(Math.min(backupMillis, nowMillis));
    return VersionRule.baseAt(nowMillis) + Math.max(0, ahead);
  }

  /** Returns the first generation whose fencing tokens exceed this token. */
  public static long generationAbove(long token) {
    return (token >>> LockRule.VERSION_BITS) + 1;
  }

  /**
   * Returns a restored saga as a stuck one if it would call a participant by itself. A retry lets
   * it go on.
   */
  public static Saga paused(Saga saga, List<SagaStep> steps) {
    if (!saga.state().isActive()) return saga;
    SagaStep step = steps.get(saga.step());
    // Here a retry would send the action itself, so the operator must decide on this saga alone.
    if (SagaRule.STANDARD.isDecisive(saga, step)
        && step.action() instanceof SagaStep.Call
        && !saga.cause().equals(SagaRule.RECOVERED))
      return SagaRule.STANDARD.decide(
          saga,
          step,
          new CallResult.Failed(CallResult.Cause.ERROR, "the cluster was restored", Duration.ZERO));
    if (steps.subList(0, saga.step() + 1).stream()
        .noneMatch(each -> each.compensation().orElse(null) instanceof SagaStep.Call)) return saga;
    return new Saga(
        saga.header(),
        Saga.State.STUCK,
        saga.step(),
        0,
        "",
        PAUSED,
        saga.cause(),
        saga.notes(),
        saga.warnings());
  }

  /** Any step of a running saga may have been executed since, so all are compensated. */
  public static Saga saga(Saga stored) {
    return stored.state() == Saga.State.RUNNING ? SagaRule.STANDARD.afterRecovery(stored) : stored;
  }

  /**
   * Directs a step to the groups of the new cluster.
   *
   * @param groups the new ids of the restored groups, by their old ones
   */
  public static SagaStep step(SagaStep stored, Map<String, String> groups) {
    return new SagaStep(
        stored.name(),
        task(stored.action(), groups),
        stored.compensation().map(task -> task(task, groups)),
        stored.timeout(),
        stored.retries(),
        stored.keepsResult(),
        stored.result());
  }

  /**
   * An old id may be in use in the new cluster. No keyspace has the number 0, so that id counts as
   * dropped.
   */
  private static SagaStep.Task task(SagaStep.Task task, Map<String, String> groups) {
    if (!(task instanceof SagaStep.Txn txn)) return task;
    return new SagaStep.Txn(
        groups.getOrDefault(txn.group(), Keyspace.nameOf(txn.group()) + ".0.0"), txn.transaction());
  }
}
