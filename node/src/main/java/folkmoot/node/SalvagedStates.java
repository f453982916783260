package folkmoot.node;

import folkmoot.node.journal.SalvagedLogs;
import folkmoot.node.store.MissingLoadException;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommandCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Exports the groups with a log from the data folder of a stopped node. For each it takes the
 * latest state, also one that was put aside, and applies the intact entries that follow.
 */
final class SalvagedStates implements AutoCloseable {
  /** The last one is empty, and takes the groups of which only a log is left. */
  private final List<RocksStores> databases = new ArrayList<>();

  private final Map<String, Long> storedIndices = new HashMap<>();
  private final Map<String, RocksStores> latest = new HashMap<>();
  private final Path journalFolder;
  private final List<SalvagedLogs> journals;

  SalvagedStates(Path dataDir, Path scratch) throws IOException {
    journalFolder = dataDir.resolve(DataDirectory.JOURNAL);
    try {
      for (Path folder : DataDirectory.state(dataDir).all()) open(folder, scratch);
      Path empty = Files.createTempDirectory(scratch, "empty-");
      databases.add(RocksStores.open(empty, RocksSettings.DEFAULT, new SecureRandom()));
      journals = SalvagedLogs.read(journalFolder, this::storedIndex);
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  private void open(Path folder, Path scratch) throws IOException {
    RocksStores database;
    try {
      database = RocksStores.openCopy(folder, scratch, new SecureRandom());
    } catch (StoreFailedException failed) {
      // The export names what its groups lack.
      if (failed.isForDamage()) return;
      throw failed;
    }
    databases.add(database);
    for (String storage : database.groups()) {
      if (database.storedIndex(storage) == 0 && !database.hasGaps(storage))
        installStaged(database, storage);
      long index = database.storedIndex(storage);
      // Index 0 is that of a new state, and of an earlier one that cannot tell its index.
      if (index <= storedIndex(storage) && storedIndex(storage) > 0) continue;
      storedIndices.put(storage, index);
      latest.put(storage, database);
    }
  }

  /** The state that a split has finished for a new partition is staged until that starts. */
  private static void installStaged(RocksStores copy, String storage) {
    try (StateStore store = copy.store(storage, StateRules.paper())) {
      if (store.staged().isPresent()) store.install();
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
    }
  }

  /** Tells whether this folder has any entry of a group in a state. */
  boolean hasState(String group) {
    return storageOf(group).filter(storage -> storedIndex(storage) > 0).isPresent();
  }

  /** Opens the working copy of the latest state of a group, which may be empty. */
  StateStore open(String group) {
    String storage = storageOf(group).orElse(group);
    return databaseOf(storage).store(storage, StateRules.paper());
  }

  /** Takes over the state that a division of its parent has staged for a child, if there is one. */
  void adopt(String child, String parent) {
    RocksStores database = databaseOf(storageOf(parent).orElse(parent));
    installStaged(database, child);
    if (database.storedIndex(child) == 0) return;
    storedIndices.put(child, database.storedIndex(child));
    latest.put(child, database);
  }

  private long storedIndex(String storage) {
    return storedIndices.getOrDefault(storage, 0L);
  }

  /** Returns the name of the latest copy that this folder has of a group. */
  Optional<String> storageOf(String group) {
    return Keyspace.latestStorage(
        group,
        Stream.concat(
            latest.keySet().stream(), journals.stream().flatMap(log -> log.storages().stream())));
  }

  /** Returns the entries that follow a state. A damaged one is dropped if its log has it all. */
  List<LogEntry> entriesFor(String storage) throws IOException {
    List<LogEntry> entries = unapplied(journals, storage);
    if (!latest.containsKey(storage) || !databaseOf(storage).hasGaps(storage)) return entries;
    // A log that still has its first entry needs no state, unless it adopts staged records.
    List<LogEntry> all =
        unapplied(
            SalvagedLogs.read(journalFolder, name -> name.equals(storage) ? 0 : Long.MAX_VALUE),
            storage);
    if (all.isEmpty()
        || all.size() < storedIndex(storage) + entries.size()
        || all.stream().anyMatch(entry -> StoreCommandCodec.isAdoption(entry.command())))
      return entries;
    latest.remove(storage);
    return all;
  }

  /** Applies the entries of a Raft log to its state, and names what is missing afterwards. */
  void replay(String storage, long versionBase, Consumer<BackupRecord> gaps) throws IOException {
    List<LogEntry> entries = entriesFor(storage);
    long index = entries.isEmpty() ? storedIndex(storage) : apply(storage, versionBase, entries);
    if (journals.stream().noneMatch(journal -> journal.isEndKnown(storage))
        || journals.stream().anyMatch(journal -> journal.lastIndex(storage) > index))
      gaps.accept(BackupRecord.gap("any writes after entry " + index));
    for (String writes : writesElsewhere(storage)) gaps.accept(BackupRecord.gap(writes));
  }

  /** Open transactions and a split may be committed, although this log does not say so yet. */
  private List<String> writesElsewhere(String storage) {
    return StoreFailedException.unlessDamaged(
        () -> {
          try (StateStore store = databaseOf(storage).store(storage, StateRules.paper())) {
            if (store.split().seal().index() > 0) return List.of("any writes after its split");
            return store.holds().holds().stream()
                .flatMap(hold -> hold.keys().stream())
                .map(key -> "any write of an open transaction to the key '" + key + "'")
                .toList();
          }
        },
        List::of);
  }

  private static List<LogEntry> unapplied(List<SalvagedLogs> journals, String storage) {
    return journals.stream()
        .map(journal -> journal.unapplied(storage))
        .max(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  private long apply(String storage, long versionBase, List<LogEntry> entries) {
    RocksStores database = databaseOf(storage);
    try (StateStore store = database.store(storage, StateRules.paper())) {
      store.startVersionsAt(versionBase);
      try {
        for (LogEntry entry : entries) {
          // A snapshot may have replaced the entries of an earlier leader.
          if (entry.term() < store.appliedTerm()) break;
          store.apply(List.of(StateStore.Change.of(entry)));
          store.afterApply();
        }
      } finally {
        store.flush();
      }
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
    } catch (MissingLoadException missing) {
      // The state ends before the adoption, and the caller names the gap.
    }
    return database.storedIndex(storage);
  }

  private RocksStores databaseOf(String storage) {
    return latest.getOrDefault(storage, databases.getLast());
  }

  /** Gives the records and the gaps of a state, and returns how far it has applied its log. */
  long export(String storage, Consumer<BackupRecord> records) {
    String from = "";
    while (true) {
      ExportPage page = databaseOf(storage).with(StateRules.paper()).salvage(storage, from);
      page.records().forEach(records);
      if (page.status() != ExportPage.Status.READ || page.next().equals(ExportRequest.END))
        return page.index();
      from = page.next();
    }
  }

  @Override
  public void close() {
    databases.forEach(RocksStores::close);
  }
}
