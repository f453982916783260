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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Restores {@code _services} in three steps: the base of the fencing tokens, the records that start
 * nothing, and the unfinished sagas. These may run at once and change keyspaces, so they come after
 * all comparisons.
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

  private final RewoundConsumers consumers = new RewoundConsumers();
  private final ClusterAccess cluster;
  private final Supplier<Records> backup;
  private final StepRedirection redirection;
  private final byte[] marker;
  private final TokenRestore tokens;

  /** Holds the unfinished sagas by their ids, as they are written. */
  private final Map<String, Saga> unfinished = new HashMap<>();

  private boolean areSagasBegun;

  /**
   * Reads how far the cluster is, and changes nothing.
   *
   * @param choice tells this restore from those of other keyspaces of the file
   * @param resumes sagas may call their participants at once
   */
  ServicesRestore(
      ClusterAccess cluster,
      BackupFile file,
      Manifest.Entry services,
      String choice,
      boolean resumes) {
    this.cluster = cluster;
    this.backup = () -> file.records(services, 0);
    this.redirection = new StepRedirection(file);
    this.marker = (file.checksum() + choice).getBytes(UTF_8);
    this.tokens = new TokenRestore(cluster, file.manifest(), services);
    backup.get().forEach(this::noteStored);
    if (!resumes && !unfinished.isEmpty()) backup.get().forEach(this::pauseIfItCalls);
    ClusterAccess.repeat(() -> present().forEach(this::notePresent));
  }

  private void noteStored(BackupRecord record) {
    consumers.addOfServices(record);
    tokens.noteStored(record);
    if (!isUnfinished(record)) return;
    Saga saga = SagaCodec.saga(record.value());
    unfinished.put(idOf(record), RestoreRule.saga(saga));
    redirection.noteUnfinished(saga);
  }

  private static String idOf(BackupRecord saga) {
    return saga.key().substring(SagaStore.SAGAS.length());
  }

  private void pauseIfItCalls(BackupRecord steps) {
    if (!steps.key().startsWith(SagaStore.STEPS)) return;
    unfinished.computeIfPresent(
        steps.key().substring(SagaStore.STEPS.length()),
        (id, saga) -> RestoreRule.paused(saga, SagaCodec.steps(steps.value())));
  }

  private void notePresent(BackupRecord record) {
    tokens.notePresent(record);
    if (record.key().equals(RESTORING)) areSagasBegun = Arrays.equals(record.value(), marker);
  }

  private Records present() {
    return Export.forComparison(cluster, Keyspace.SERVICES, 0, ExportKind.SNAPSHOT);
  }

  Optional<String> consumersThatGoBack() {
    return consumers.warning(Keyspace.SERVICES);
  }

  long pausedSagas() {
    return unfinished.values().stream()
        .filter(saga -> saga.lastError().equals(RestoreRule.PAUSED))
        .count();
  }

  boolean mayRepeatTokens() {
    return tokens.mayRepeat();
  }

  /** Tells whether an unfinished saga has a step in this keyspace of the backup. */
  boolean hasUnfinishedSagasIn(String keyspace) {
    Set<String> steps = new HashSet<>();
    unfinished.keySet().forEach(id -> steps.add(SagaStore.STEPS + id));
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

  void raiseTokens(long aboveToken) {
    tokens.raised(aboveToken).ifPresent(base -> put(base.key(), base.value()));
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
    if (unfinished.isEmpty()) return;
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
            Saga saga = unfinished.get(idOf(key.wanted().get(0)));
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
