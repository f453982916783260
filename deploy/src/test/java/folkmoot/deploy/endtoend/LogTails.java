package folkmoot.deploy.endtoend;

import folkmoot.deploy.endtoend.Recording.StateHash;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.RelayRule;
import folkmoot.protocol.pbft.Batch;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.LogRecordCodec;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.stream.StreamKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;

/**
 * Applies the logs in the folder of a stopped node to its states, with today's code. No node runs,
 * so nothing is added to the logs, and the clock plays no part.
 */
final class LogTails {
  static final String PREPARED_BATCH = "a prepared batch";
  static final String OPEN_TRANSACTION = "an open transaction";
  static final String OPEN_CALL = "an open call";
  static final String UNTRIMMED_OUTBOX = "an outbox that is not trimmed";

  private final List<StateHash> hashes = new ArrayList<>();
  private final SortedSet<String> openWork = new TreeSet<>();
  private final SalvagedLogs wholeLogs;
  private final SalvagedLogs tails;
  private Catalog catalog;
  private int applied;

  /** Brings each of these states to its index. This changes the folder. */
  LogTails(Path data, List<StateHash> states) throws IOException {
    wholeLogs = logsIn(data, _ -> 0);
    try (RocksStores stores =
        RocksStores.open(data.resolve("state"), RocksSettings.DEFAULT, new SecureRandom())) {
      tails = logsIn(data, stores::storedIndex);
      for (StateHash state :
          states.stream().sorted(Comparator.comparing(each -> !isOfCatalog(each))).toList())
        try (StateStore store = stores.store(state.storage(), StateRules.paper())) {
          replay(state, store);
        }
    }
  }

  /** Reads the journal of a node: of each log, the entries that follow the given index. */
  static SalvagedLogs logsIn(Path data, ToLongFunction<String> after) throws IOException {
    return SalvagedLogs.read(data.resolve("journal"), after).getLast();
  }

  List<StateHash> hashes() {
    return hashes;
  }

  /** Returns the kinds of work that are half done at the end of the logs. */
  SortedSet<String> openWork() {
    return openWork;
  }

  /** Returns the number of entries that were not in the states. */
  int applied() {
    return applied;
  }

  private static boolean isOfCatalog(StateHash state) {
    return Keyspace.groupOfStorage(state.storage()).equals(Keyspace.SYSTEM);
  }

  private void replay(StateHash state, StateStore store) {
    String group = Keyspace.groupOfStorage(state.storage());
    Optional<Keyspace> keyspace =
        Optional.ofNullable(catalog).map(known -> known.keyspaces().get(Keyspace.nameOf(group)));
    keyspace.ifPresent(known -> store.startVersionsAt(known.groups().getFirst().versionBase()));
    boolean isPbft =
        keyspace.filter(known -> known.settings().strategy().equals("pbft")).isPresent();
    List<StateStore.Change> changes =
        (isPbft ? executed(wholeLogs.unapplied(state.storage())) : tails.unapplied(state.storage()))
            .stream()
                .filter(entry -> entry.index() > store.appliedIndex())
                .filter(entry -> entry.index() <= state.index())
                .map(StateStore.Change::of)
                .toList();
    // A store takes only whole batches of PBFT.
    int atOnce = isPbft ? Math.max(1, changes.size()) : 1;
    for (var part : changes.stream().gather(Gatherers.windowFixed(atOnce)).toList()) {
      store.apply(part);
      store.afterApply();
    }
    applied += changes.size();
    hashes.add(
        new StateHash(state.node(), state.storage(), store.appliedIndex(), store.contentHash()));
    if (isOfCatalog(state))
      catalog = CatalogCodec.decode(store.get(Catalog.KEY).orElseThrow().value());
    else findOpenWork(store);
  }

  /** Returns the entries that a member of PBFT makes of its committed batches. */
  private List<LogEntry> executed(List<LogEntry> log) {
    Map<Hash, byte[]> batches = new HashMap<>();
    Map<Long, Hash> committed = new HashMap<>();
    long lastPrepared = 0;
    for (LogEntry entry : log) {
      switch (LogRecordCodec.decode(entry.command())) {
        case LogRecord.Stored stored -> batches.put(stored.digest(), stored.batch());
        case LogRecord.Committed(var proof) ->
            committed.put(proof.message().sequence(), proof.message().digest());
        case LogRecord.Prepared(var proof) ->
            lastPrepared = Math.max(lastPrepared, proof.message().sequence());
        default -> {}
      }
    }
    if (lastPrepared > 0 && !committed.containsKey(lastPrepared)) openWork.add(PREPARED_BATCH);
    List<LogEntry> entries = new ArrayList<>();
    for (long sequence = 1; committed.containsKey(sequence); sequence++) {
      Hash digest = committed.get(sequence);
      Batch batch =
          digest.equals(Hash.ZERO)
              ? new Batch(0, List.of())
              : MessageCodec.decodeBatch(batches.get(digest));
      for (var request : batch.requests())
        for (var operation : request.message().operations())
          if (operation instanceof ClientOperation.Write write)
            add(entries, batch, request.signer(), write.command());
      add(
          entries,
          batch,
          "",
          StoreCommandCodec.encode(new StoreCommand.EndBatch(sequence, digest.bytes())));
    }
    return entries;
  }

  private static void add(List<LogEntry> entries, Batch batch, String client, byte[] command) {
    entries.add(
        LogEntry.of(
            1, entries.size() + 1, batch.timeMillis(), LogEntry.Kind.COMMAND, client, 0, command));
  }

  private void findOpenWork(StateStore store) {
    if (!store.holds().holds().isEmpty()) openWork.add(OPEN_TRANSACTION);
    for (int target = 0; target < 2; target++)
      if (!store.scan(RelayRule.firstPage(target)).items().isEmpty())
        openWork.add(UNTRIMMED_OUTBOX);
    String calls = StreamKeys.events(EntityKeys.calls(Payments.TYPE.name()));
    if (!store.scan(new ScanRange(calls, Optional.empty(), 1, 1 << 10)).items().isEmpty())
      openWork.add(OPEN_CALL);
  }

  /** Returns the kinds of work that a recording of this format leaves half done. */
  static SortedSet<String> openWorkOf(int format) {
    SortedSet<String> kinds = new TreeSet<>();
    if (format >= Since.PBFT) kinds.add(PREPARED_BATCH);
    if (format >= Since.ENTITIES) kinds.addAll(List.of(OPEN_CALL, UNTRIMMED_OUTBOX));
    if (format >= Since.ACROSS_PARTITIONS) kinds.add(OPEN_TRANSACTION);
    return kinds;
  }
}
