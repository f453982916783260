package folkmoot.node;

import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.catalog.CatalogCopy;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.crdt.SalvagedCrdts;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.node.quorum.SalvagedPartitions;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.SalvagedRows;
import folkmoot.node.time.Clock;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.crdt.CrdtStrategy;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Exports the keyspaces in the data folder of a node that does not run. It gives what is intact,
 * names the rest as {@linkplain BackupRecord#gap gaps}, and changes no file of that folder.
 */
public final class StoppedNode implements Closeable {
  /** A restore takes values of this size, unless its nodes are set to less. */
  private static final int PART_BYTES = 1 << 20;

  private static final BackupRecord NO_COPY =
      BackupRecord.gap("all keys, since this folder has no readable copy");

  private static final BackupRecord NO_PARENT =
      BackupRecord.gap("any keys that it had before its split");

  private final Path dataDir;
  private final Path scratch;
  private final Closeable lock;
  private final SalvagedStates states;
  private final Map<String, Optional<SalvagedRows>> databases = new HashMap<>();
  private final Map<String, SalvagedAncestors> ancestors = new HashMap<>();

  /**
   * Opens a data folder.
   *
   * @param scratch an empty folder for working copies, which the caller removes
   * @throws IOException if it is no data folder, or a node runs on it
   */
  public StoppedNode(Path dataDir, Path scratch) throws IOException {
    Path journal = dataDir.resolve(DataDirectory.JOURNAL);
    if (!Files.isDirectory(journal))
      throw new IOException("it is no data folder of a node, since it has no folder journal");
    this.dataDir = dataDir;
    this.scratch = scratch;
    this.lock = SalvagedLogs.lock(journal);
    try {
      this.states = new SalvagedStates(dataDir, scratch);
    } catch (IOException | RuntimeException failed) {
      lock.close();
      throw failed;
    }
  }

  /**
   * Reads the catalog, or its spare copy if that is later. Call it once.
   *
   * @throws IOException if neither can be read
   */
  public Catalog catalog() throws IOException {
    List<BackupRecord> records = new ArrayList<>();
    String storage = states.storageOf(Keyspace.SYSTEM).orElse(Keyspace.SYSTEM);
    states.replay(storage, 0, records::add);
    states.export(storage, records::add);
    Optional<Catalog> stored =
        records.stream()
            .filter(record -> record.key().equals(Keyspaces.KEY))
            .map(record -> CatalogCodec.decode(record.value()))
            .findFirst();
    boolean hasGaps = records.stream().anyMatch(record -> record.type().equals(BackupRecord.GAP));
    Optional<Catalog> spare =
        CatalogCopy.read(dataDir)
            .filter(
                copy -> stored.isEmpty() || (hasGaps && copy.created() >= stored.get().created()));
    return spare
        .or(() -> stored)
        .orElseThrow(() -> new IOException("it has no readable list of keyspaces"));
  }

  /** Returns nothing for the strategy of a plug-in. */
  public static Optional<EngineType> typeOf(Keyspace keyspace) {
    return Stream.<EngineType[]>of(
            RaftStrategy.values(),
            PbftStrategy.values(),
            QuorumStrategy.values(),
            CrdtStrategy.values())
        .flatMap(Stream::of)
        .filter(type -> type.strategy().equals(keyspace.settings().strategy()))
        .findFirst();
  }

  /**
   * Gives the records and gaps of one partition in the order of a backup. Returns the index of its
   * last entry, or 0 if it has no log.
   */
  public long export(Keyspace keyspace, Keyspace.Group group, Consumer<BackupRecord> records)
      throws IOException {
    EngineType type = typeOf(keyspace).orElseThrow();
    if (type instanceof CrdtStrategy) {
      rows(DataDirectory.CRDT, records)
          .ifPresent(rows -> SalvagedCrdts.export(group.id(), rows, CrdtBody::json, records));
    } else if (type instanceof QuorumStrategy) {
      exportSiblings(group, inParts(type, keyspace, records));
    } else {
      ancestorsOf(keyspace).nameGaps(group.id(), records);
      Optional<String> storage = states.storageOf(group.id());
      if (storage.isEmpty()) records.accept(NO_COPY);
      else if (type instanceof RaftStrategy)
        states.replay(storage.get(), group.versionBase(), records);
      // One member of PBFT cannot tell which entries of its log were committed.
      else records.accept(BackupRecord.gap("any writes that its state had not stored yet"));
      long index = storage.map(name -> states.export(name, records)).orElse(0L);
      if (storage.isPresent() && index < group.parentSeal().index()) records.accept(NO_PARENT);
      return index;
    }
    return 0;
  }

  private SalvagedAncestors ancestorsOf(Keyspace keyspace) throws IOException {
    if (!ancestors.containsKey(keyspace.name())) {
      SalvagedAncestors found = new SalvagedAncestors(states, keyspace);
      found.divide();
      ancestors.put(keyspace.name(), found);
    }
    return ancestors.get(keyspace.name());
  }

  private void exportSiblings(Keyspace.Group group, Consumer<BackupRecord> records)
      throws IOException {
    Optional<SalvagedRows> rows = rows(DataDirectory.QUORUM, records);
    if (rows.isPresent()
        && !SalvagedPartitions.export(group, rows.get(), Clock.system().wallMicros(), records))
      records.accept(NO_COPY);
  }

  /** A merged object may exceed what one put takes. Its parts merge again in a restore. */
  private static Consumer<BackupRecord> inParts(
      EngineType type, Keyspace keyspace, Consumer<BackupRecord> records) {
    return record -> {
      if (record.type().equals(BackupRecord.GAP)) records.accept(record);
      else
        type.parts(keyspace.settings(), record.value(), PART_BYTES)
            .forEach(part -> records.accept(record.withValue(part)));
    };
  }

  private Optional<SalvagedRows> rows(String name, Consumer<BackupRecord> gaps) throws IOException {
    if (!databases.containsKey(name)) databases.put(name, openRows(dataDir.resolve(name)));
    Optional<SalvagedRows> rows = databases.get(name);
    if (rows.isEmpty()) gaps.accept(NO_COPY);
    else if (!rows.get().hasAllWrites()) gaps.accept(BackupRecord.gap("some recent writes"));
    return rows;
  }

  private Optional<SalvagedRows> openRows(Path folder) throws IOException {
    try {
      return Files.isDirectory(folder)
          ? Optional.of(SalvagedRows.open(folder, scratch))
          : Optional.empty();
    } catch (StoreFailedException failed) {
      if (failed.isForDamage()) return Optional.empty();
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    databases.values().forEach(rows -> rows.ifPresent(SalvagedRows::close));
    states.close();
    lock.close();
  }
}
