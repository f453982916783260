package folkmoot.protocol.backup;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStep;
import java.util.Map;

/**
 * Decides what a restore makes of the services. As in a recovery, all that happened after the
 * backup is unknown.
 */
public final class RestoreRule {
  private RestoreRule() {}

  /**
   * Returns the first generation whose fencing tokens exceed this token, and all tokens of the
   * generation of the backup.
   */
  public static long generationAfter(long ofBackup, long token) {
    return Math.max(ofBackup, token >>> LockRule.VERSION_BITS) + 1;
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
