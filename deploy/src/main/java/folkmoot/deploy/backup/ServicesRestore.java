package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.backup.RestoreRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.lock.GrantRule;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Restores {@code _services} in three steps: the generation, the records that start nothing, and
 * the unfinished sagas. These run at once and change keyspaces, so they come after all comparisons.
 */
final class ServicesRestore {
  /** Names the restore while its unfinished sagas are written. */
  private static final String RESTORING = "restoring";

  /**
   * A consumer of entities takes such locks, for itself and its version, when its application
   * starts.
   */
  private static final Pattern LOCK_OF_A_FEED =
      Pattern.compile(
          LockRule.key("feed:([^:]+:[a-z0-9-]+:[A-Za-z0-9_-]+|[0-9a-f-]{36})(:v[0-9]+)?"));

  private final RestoreEffects effects = new RestoreEffects();
  private final ClusterAccess cluster;
  private final Supplier<Records> backup;
  private final StepRedirection redirection;
  private final byte[] marker;
  private long backupGeneration;
  private long presentGeneration;
  private int unfinished;
  private boolean areSagasBegun;

  /**
   * Reads how far the cluster is, and changes nothing.
   *
   * @param choice tells this restore from those of other keyspaces of the file
   */
  ServicesRestore(ClusterAccess cluster, BackupFile file, Manifest.Entry services, String choice) {
    this.cluster = cluster;
    this.backup = () -> file.records(services, 0);
    this.redirection = new StepRedirection(file);
    this.marker = (file.checksum() + choice).getBytes(UTF_8);
    backup.get().forEach(this::noteStored);
    ClusterAccess.repeat(() -> present().forEach(this::notePresent));
  }

  private void noteStored(BackupRecord record) {
    effects.addOfServices(record);
    if (record.key().equals(LockRule.GENERATION))
      backupGeneration = Counters.decode(record.value());
    if (!isUnfinished(record)) return;
    unfinished++;
    redirection.noteUnfinished(SagaCodec.saga(record.value()));
  }

  private void notePresent(BackupRecord record) {
    if (record.key().equals(LockRule.GENERATION))
      presentGeneration = Counters.decode(record.value());
    if (record.key().equals(RESTORING)) areSagasBegun = Arrays.equals(record.value(), marker);
  }

  private Records present() {
    return Export.forComparison(cluster, Keyspace.SERVICES, 0, ExportKind.SNAPSHOT);
  }

  Optional<String> consumersThatGoBack() {
    return effects.consumers(Keyspace.SERVICES);
  }

  int unfinishedSagas() {
    return unfinished;
  }

  /** Tells whether an unfinished saga has a step in this keyspace of the backup. */
  boolean hasUnfinishedSagasIn(String keyspace) {
    Set<String> steps = new HashSet<>();
    backup
        .get()
        .filter(ServicesRestore::isUnfinished)
        .forEach(
            saga -> steps.add(SagaStore.STEPS + saga.key().substring(SagaStore.SAGAS.length())));
    return backup
            .get()
            .filter(record ->
                steps.contains(record.key())
                    && SagaCodec.steps(record.value()).stream()
                        .anyMatch(step ->
                            step.action() instanceof SagaStep.Txn txn
                                && Keyspace.nameOf(txn.group()).equals(keyspace)))
            .next()
        != null;
  }

  /** Tells whether a restore of this backup was interrupted in its last step. */
  boolean areSagasBegun() {
    return areSagasBegun;
  }

  void raiseGeneration(long aboveToken) {
    long generation = RestoreRule.generationAfter(backupGeneration, aboveToken);
    if (generation > presentGeneration) put(LockRule.GENERATION, Counters.encode(generation));
  }

  /**
   * @param groups see {@link RestoreRule#step}
   */
  PartitionRestore idleRecords(Map<String, String> groups) {
    Supplier<Records> idle =
        () ->
            backup
                .get()
                .filter(record ->
                    isContent(record)
                        && !isUnfinished(record)
                        && !record.key().startsWith(SagaStore.UNFINISHED))
                .map(record -> redirection.redirected(record, groups));
    return new PartitionRestore(
        cluster,
        Keyspace.SERVICES,
        0,
        ExportKind.SNAPSHOT,
        idle,
        ServicesRestore::isContent,
        ServicesRestore::isNewConsumer);
  }

  private static boolean isNewConsumer(BackupRecord record) {
    return record.key().startsWith(StreamKeys.followed(""))
        || (record.key().startsWith(StreamKeys.consumer(""))
            && Counters.decode(record.value()) == 0);
  }

  private static boolean isContent(BackupRecord record) {
    String key = record.key();
    boolean isOfRequest =
        key.startsWith(GrantRule.RECEIPTS)
            || (key.startsWith(LockRule.key("")) && !QueueRule.lockOf(key).equals(key));
    boolean isOfConsumer = LOCK_OF_A_FEED.matcher(key).matches();
    return !key.equals(LockRule.GENERATION)
        && !key.equals(RESTORING)
        && !isOfRequest
        && !isOfConsumer;
  }

  private static boolean isUnfinished(BackupRecord record) {
    return record.key().startsWith(SagaStore.SAGAS)
        && !SagaCodec.saga(record.value()).state().isFinished();
  }

  void startSagas() {
    if (unfinished == 0) return;
    put(RESTORING, marker);
    ClusterAccess.repeat(this::writeAbsentSagas);
    put(RESTORING, "null".getBytes(UTF_8));
  }

  private void writeAbsentSagas() {
    try (PartitionWriter writer = writer()) {
      RecordPair.join(
          backup.get().filter(ServicesRestore::isUnfinished),
          present(),
          ExportKind.SNAPSHOT,
          key -> {
            if (!key.present().isEmpty()) return;
            Saga saga = RestoreRule.saga(SagaCodec.saga(key.wanted().get(0).value()));
            byte[] record = SagaCodec.encode(saga);
            // The coordinator expects both at the same version.
            writer.write(
                List.of(
                    new BackupRecord(key.key(), record),
                    new BackupRecord(SagaStore.UNFINISHED + saga.id(), record)));
          });
      writer.finish();
    }
  }

  private void put(String key, byte[] value) {
    try (PartitionWriter writer = writer()) {
      writer.write(List.of(new BackupRecord(key, value)));
      writer.finish();
    }
  }

  private PartitionWriter writer() {
    return new PartitionWriter(cluster, Keyspace.SERVICES, 0, ExportKind.SNAPSHOT);
  }
}
