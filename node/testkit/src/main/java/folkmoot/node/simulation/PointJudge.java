package folkmoot.node.simulation;

import folkmoot.node.archive.ArchiveFiles;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.ArchiveReplay;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.stream.StreamKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Replays one point of the archive, and compares it with the committed logs and with itself. */
final class PointJudge {
  private final GroupsSimulation run;
  private final ArchivePoint point;
  private final ReplayStores stores;
  private final Map<String, List<BackupRecord>> records = new HashMap<>();
  private final Map<String, StateStore> replaying = new TreeMap<>();
  private final Set<HoldRef> openHolds = new HashSet<>();

  PointJudge(GroupsSimulation run, ArchivePoint point) {
    this.run = run;
    this.point = point;
    this.stores = new ReplayStores(run.conditions.applied());
  }

  /** A recovery may lose half of anything, so only the replicas can judge a point after a loss. */
  void judge(ArchiveFiles files) throws IOException {
    List<Keyspace.Group> groups = point.whole().stream().flatMap(this::groupsOf).toList();
    var parts =
        new ArchiveReplay.Dependencies(
            files, run.plan.nodes().archive(), this::open, any -> look());
    try (ArchiveReplay replay = new ArchiveReplay(parts, point, groups)) {
      for (Keyspace.Group group : groups) {
        List<BackupRecord> found = records.computeIfAbsent(group.id(), id -> new ArrayList<>());
        replay.export(
            group,
            record -> {
              look();
              found.add(record);
            });
      }
    }
    if (run.cluster.hasLostMajority()) return;
    groups.forEach(group -> judgeTransactions(group.id()));
    if (point.whole().contains(EntityNodes.KEYSPACE)) judgeMessages();
    if (point.name().isComplete()) judgeOrderOfReads();
    run.backups.ifPresent(backups -> backups.offer(this::partitionsOf));
  }

  private StateStore open(String group) {
    replaying.put(group, stores.open(group));
    return replaying.get(group);
  }

  /** The export closes a state, so each is judged as soon as it has its last entry. */
  private void look() {
    for (String group : List.copyOf(replaying.keySet())) {
      long index = indexOf(group);
      if (replaying.get(group).appliedIndex() < index) continue;
      StateStore state = replaying.remove(group);
      state.holds().holds().forEach(hold -> openHolds.add(new HoldRef(group, hold.id())));
      Stream<Long> hashes =
          !run.cluster.hasLostMajority()
              ? Stream.of(modelOf(group).hashAt(index))
              : run.cluster.members().stream()
                  .filter(machine -> !machine.disk().isDamaged())
                  .flatMap(
                      each -> run.cluster.node(each).flatMap(it -> it.openStore(group)).stream())
                  .filter(
                      it -> it.appliedIndex() == index && it.appliedTerm() == state.appliedTerm())
                  .map(StateStore::contentHash);
      check(hashes.allMatch(hash -> hash == state.contentHash()), "another state of", group);
    }
  }

  private void judgeTransactions(String home) {
    for (Map.Entry<HoldRef, Long> decided : modelOf(home).decidedShares().entrySet()) {
      HoldRef share = decided.getKey();
      boolean hasShare = share.id().index() <= indexOf(share.group()) && !openHolds.contains(share);
      check(hasShare == (decided.getValue() <= indexOf(home)), "half of the transaction of", share);
    }
  }

  /** Drops what the relays would trim. They would copy the rest, so none of it may have arrived. */
  private void judgeMessages() {
    List<List<BackupRecord>> partitions = partitionsOf(EntityNodes.KEYSPACE);
    List<BackupRecord> all = new ArrayList<>(recordsOf(EntityNodes.KEYSPACE));
    EntityJudge judge = run.cluster.entities.orElseThrow().judge;
    Set<Long> arrived = new HashSet<>();
    for (Due due : messages(all, "e/" + EntityKeys.INBOXES)) arrived.add(due.message().nonce());
    for (Turn.Taken taken : judge.takenIn(all))
      if (taken.input() instanceof Due due && due.timer().isEmpty())
        arrived.add(due.message().nonce());
    for (int from = 0; from < partitions.size(); from++)
      for (int to = 0; to < partitions.size(); to++) {
        List<BackupRecord> source = partitions.get(from);
        List<Due> outbox = messages(source, StreamKeys.events(EntityKeys.outbox(to)));
        byte[] watermark = value(partitions.get(to), EntityKeys.watermark(from));
        List<Due> copied = RelayRule.STANDARD.copied(watermark, outbox);
        for (Due due : outbox)
          if (copied.contains(due)) find(source, due.key()).forEach(all::remove);
          else check(!arrived.contains(due.message().nonce()), "two copies of", due.message());
      }
    judge.judgeCut(all);
  }

  private void judgeOrderOfReads() {
    List<BackupRecord> services = recordsOf(Keyspace.SERVICES);
    List<BackupRecord> stock = recordsOf(Keyspace.DEFAULT);
    for (BackupRecord step : find(stock, "reserve/").toList())
      check(
          value(services, step.key().replace("reserve/", SagaStore.SAGAS)).length > 0,
          "no saga of",
          step.key());
    for (BackupRecord record : find(services, SagaStore.SAGAS).toList()) {
      Saga saga = SagaCodec.saga(record.value());
      if (saga.header().name().equals("order") && saga.state() == Saga.State.COMPLETED)
        check(value(stock, "ship/" + saga.id()).length > 0, "not all steps of", saga);
    }
    long count = Counters.decode(value(services, SagaStore.COUNT));
    check(count == find(services, SagaStore.UNFINISHED).count(), "a wrong count of sagas:", count);
    long offset = Counters.decode(value(recordsOf(Archives.LEDGER), Archives.OFFSET));
    check(offset <= find(recordsOf(Archives.FEED), "e/").count(), "no event for offset", offset);
  }

  private static List<Due> messages(List<BackupRecord> among, String prefix) {
    return find(among, prefix).map(it -> (Due) EntityKeys.check(it.key(), it.value())).toList();
  }

  private static Stream<BackupRecord> find(List<BackupRecord> among, String prefix) {
    return among.stream().filter(record -> !record.isMarker() && record.key().startsWith(prefix));
  }

  private static byte[] value(List<BackupRecord> among, String key) {
    for (BackupRecord record : among) if (record.key().equals(key)) return record.value();
    return new byte[0];
  }

  private Stream<Keyspace.Group> groupsOf(String keyspace) {
    if (!point.whole().contains(keyspace)) return Stream.empty();
    return point.catalog().keyspaces().get(keyspace).groups().stream();
  }

  private List<List<BackupRecord>> partitionsOf(String keyspace) {
    return groupsOf(keyspace).map(group -> records.get(group.id())).toList();
  }

  private List<BackupRecord> recordsOf(String keyspace) {
    return partitionsOf(keyspace).stream().flatMap(List::stream).toList();
  }

  private long indexOf(String group) {
    return point.partitions().get(group).last().index();
  }

  private StateModel modelOf(String group) {
    return run.invariants.find(group).orElseThrow().snapshots().model();
  }

  private void check(boolean holds, String fault, Object subject) {
    run.log.check(holds, "archive: %s has %s %s", point.name().file(), fault, subject);
  }
}
