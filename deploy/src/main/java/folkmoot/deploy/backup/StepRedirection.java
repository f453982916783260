package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.RestoreRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Directs the steps of sagas in a backup to the restored partitions.
 *
 * <p>If the backup lacks the group of a step, its keyspace was split, or it was dropped and perhaps
 * created again. The manifest does not say which, but only a split keeps the markers of the saga.
 */
final class StepRedirection {
  private final BackupFile file;

  /** Holds the unfinished sagas by their ids. */
  private final Map<String, Saga> unfinished = new HashMap<>();

  /** Holds the unfinished sagas that have a marker in a keyspace, once that has been read. */
  private final Map<String, Set<String>> marked = new HashMap<>();

  StepRedirection(BackupFile file) {
    this.file = file;
  }

  void noteUnfinished(Saga saga) {
    unfinished.put(saga.id(), saga);
  }

  /**
   * Returns a record of the services as it is restored.
   *
   * @param groups see {@link RestoreRule#step}
   */
  BackupRecord redirected(BackupRecord record, Map<String, String> groups) {
    if (!record.key().startsWith(SagaStore.STEPS)) return record;
    Optional<Saga> saga =
        Optional.ofNullable(unfinished.get(record.key().substring(SagaStore.STEPS.length())));
    List<SagaStep> steps = new ArrayList<>();
    for (SagaStep step : SagaCodec.steps(record.value())) {
      Optional<Saga> undoing = saga.filter(found -> mustUndo(found, steps.size()));
      steps.add(RestoreRule.step(step, groupsFor(step, undoing, groups)));
    }
    return record.withValue(SagaCodec.encode(steps));
  }

  /** Later steps have not run or are undone, so they need no marker. */
  private static boolean mustUndo(Saga saga, int step) {
    return saga.state() == Saga.State.RUNNING ? step < saga.step() : step <= saga.step();
  }

  /**
   * Directs a step of a split keyspace to the partitions that have its keys, and so its marker.
   *
   * @param undoing its saga, if that still has to undo it
   */
  private Map<String, String> groupsFor(
      SagaStep step, Optional<Saga> undoing, Map<String, String> groups) {
    if (!(step.action() instanceof SagaStep.Txn action) || groups.containsKey(action.group()))
      return groups;
    List<String> owners =
        file.manifest().keyspaces().stream()
            .filter(entry ->
                entry.name().equals(Keyspace.nameOf(action.group()))
                    && entry.partitions().size() > 1)
            .filter(entry ->
                undoing.isEmpty()
                    || groups.containsKey(action.plainGroup())
                    || wasSplit(entry, action, undoing.get()))
            .flatMap(entry -> step.keys().stream().map(entry::groupOf))
            .distinct()
            .toList();
    if (owners.isEmpty() || !groups.containsKey(owners.get(0))) return groups;
    String first = groups.get(owners.get(0));
    return Map.of(action.group(), first);
  }

  /** The number 0 says that an earlier restore has found the keyspace of the step dropped. */
  private boolean wasSplit(Manifest.Entry keyspace, SagaStep.Txn action, Saga saga) {
    return Keyspace.numberOf(action.group()) != 0
        && marked.computeIfAbsent(keyspace.name(), name -> markedIn(keyspace)).contains(saga.id());
  }

  private Set<String> markedIn(Manifest.Entry keyspace) {
    Map<String, String> byPrefix = new HashMap<>();
    unfinished.forEach((id, saga) -> byPrefix.put(withoutStep(saga.stepKey()), id));
    Set<String> ids = new HashSet<>();
    for (int partition = 0; partition < keyspace.partitions().size(); partition++)
      file.records(keyspace, partition)
          .filter(record -> record.isMarker() && byPrefix.containsKey(withoutStep(record.key())))
          .forEach(marker -> ids.add(byPrefix.get(withoutStep(marker.key()))));
    return ids;
  }

  private static String withoutStep(String stepKey) {
    return stepKey.substring(0, stepKey.lastIndexOf('.') + 1);
  }
}
