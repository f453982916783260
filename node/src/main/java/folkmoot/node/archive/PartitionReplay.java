package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.store.Staging;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogEntryCodec;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.split.SplitProgress.Fill;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Applies the archived entries of one partition to its image. It exports {@code _services} as of
 * the first read of the round, with the sagas that were created up to the second.
 */
final class PartitionReplay implements AutoCloseable {
  private static final Comparator<String> KEY_ORDER =
      Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);

  final long firstFile;
  private final ArchiveReplay.Dependencies dependencies;
  private final String group;
  private final ArchivedPartition archived;
  private final StateStore store;
  private final long exportedIndex;
  private final NavigableMap<String, byte[]> lateSagas = new TreeMap<>(KEY_ORDER);
  private Optional<StateSnapshot> snapshot = Optional.empty();
  private long logTime;
  private long unfinished;

  PartitionReplay(ArchiveReplay.Dependencies dependencies, ArchivePoint point, String group) {
    this.dependencies = dependencies;
    this.group = group;
    archived = point.partitions().get(group);
    firstFile = point.firstFileOf(archived);
    exportedIndex =
        Keyspace.nameOf(group).equals(Keyspace.SERVICES)
            ? point.servicesIndex()
            : archived.last().index();
    store = dependencies.stores().open(group);
    // A parent had the same base as its children have.
    Keyspace keyspace = point.catalog().keyspaces().get(Keyspace.nameOf(group));
    store.startVersionsAt(keyspace.group(group).orElse(keyspace.groups().get(0)).versionBase());
  }

  /** A partition that builds on its parent finds its state staged. */
  void installImage() throws IOException {
    if (!archived.buildsOnParent()) {
      if (archived.image().parts() == 0) return;
      stageImage();
    }
    store.install();
    openSnapshotIfDue();
  }

  private void stageImage() throws IOException {
    Staging staging = store.stage();
    ReadAhead parts =
        new ReadAhead(
            dependencies.files(), dependencies.threads(), ArchiveFiles.partsOf(archived.image()));
    for (long bytes = 0; parts.hasNext(); ) {
      byte[] part = parts.next();
      staging.write(part);
      bytes += part.length;
      dependencies
          .progress()
          .accept("image of " + group + ": " + 100 * bytes / archived.image().bytes() + " %");
    }
    staging.complete();
  }

  /** Stages the children of this sealed parent, as its replicas have done. */
  void divide() throws IOException {
    do {
      store.fillChildren(true);
      dependencies.progress().accept("split of " + group + ": " + store.split().percent() + " %");
    } while (store.split().command().stage() == SplitStage.SEALED
        && store.split().fill() == Fill.COPYING);
    if (store.split().fill() != Fill.FINISHED)
      throw new IOException(
          "the split of " + group + " cannot be replayed: its new partitions need room beside it");
  }

  /** Skips the entries that the image has. After a gap it applies nothing, and so never ends. */
  void apply(ByteBuffer page) {
    List<StateStore.Change> batch = new ArrayList<>();
    while (page.hasRemaining()) {
      LogEntry entry = LogEntryCodec.decode(page);
      if (entry.index() == store.appliedIndex() + batch.size() + 1)
        batch.add(StateStore.Change.of(entry));
      if (entry.index() == exportedIndex || !page.hasRemaining()) applyBatch(batch);
    }
  }

  private void applyBatch(List<StateStore.Change> batch) {
    List<Outcome> outcomes = store.apply(batch);
    store.afterApply();
    if (snapshot.isPresent() && dependencies.rule().addsLateSagas())
      for (int place = 0; place < batch.size(); place++)
        noteSaga(batch.get(place), outcomes.get(place));
    openSnapshotIfDue();
    batch.clear();
  }

  private void openSnapshotIfDue() {
    if (snapshot.isPresent() || store.appliedIndex() != exportedIndex) return;
    snapshot = Optional.of(store.snapshot());
    logTime = store.logTime();
    unfinished = store.get(SagaStore.COUNT).map(count -> Counters.decode(count.value())).orElse(0L);
  }

  /** The outcome of a repeated request has the index of the first one. */
  private void noteSaga(StateStore.Change change, Outcome outcome) {
    if (outcome.kind() != Outcome.Kind.SUCCEEDED
        || outcome.version() != change.index()
        || !(Growth.bare(change.command().orElseThrow()) instanceof StoreCommand.Transact write)
        || !write.transaction().then().contains(new Step.Increment(SagaStore.COUNT, 1))) return;
    for (Step step : write.transaction().then())
      if (step instanceof Step.Put put) lateSagas.put(put.key(), put.value());
    lateSagas.put(SagaStore.COUNT, Counters.encode(++unfinished));
  }

  boolean hasEnded() {
    return store.appliedIndex() == archived.last().index()
        && store.appliedTerm() == archived.last().term();
  }

  /** Open holds are left out, since none of them is decided at a point. */
  long export(Consumer<BackupRecord> records) {
    for (String from = ""; !from.equals(ExportRequest.END); ) {
      ExportPage page = snapshot.orElseThrow().export(from, logTime);
      Invariants.check(
          page.status() == ExportPage.Status.READ, "the snapshot of %s is open", group);
      for (BackupRecord record : page.records()) {
        // All keys come before the markers.
        if (!lateSagas.isEmpty())
          exportLate(
              record.type().isEmpty() ? lateSagas.headMap(record.key()) : lateSagas, records);
        if (!lateSagas.containsKey(record.key())) records.accept(record);
      }
      from = page.next();
    }
    exportLate(lateSagas, records);
    return exportedIndex;
  }

  private static void exportLate(SortedMap<String, byte[]> due, Consumer<BackupRecord> records) {
    due.forEach((key, value) -> records.accept(new BackupRecord(key, value)));
    due.clear();
  }

  @Override
  public void close() {
    store.close();
  }
}
