package folkmoot.node;

import folkmoot.node.catalog.CatalogCopy;
import folkmoot.node.crdt.CrdtDisk;
import folkmoot.node.crypto.NodeKeyFile;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.EngineData;
import folkmoot.node.health.DiskCalls;
import folkmoot.node.journal.DurableFiles;
import folkmoot.node.journal.FileDisk;
import folkmoot.node.journal.PrivateFolders;
import folkmoot.node.membership.Identity;
import folkmoot.node.plugin.PluginData;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.node.store.rocks.RocksStores;
import folkmoot.node.store.rocks.StateDirectory;
import folkmoot.node.store.rocks.TableFiles;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.LoggerFactory;

/**
 * The data directory of a node while the node runs: its identity, its key pair, its journal, the
 * state of its Raft groups, its CRDT values and the data of its quorum keyspaces and plug-ins. Only
 * one process can have it open, and only the user of the node can read it.
 *
 * <ul>
 *   <li>{@code journal/journal-N.log}: segments of the log that all groups share: a header with the
 *       term, vote and index range of each group, then batches of writes (version: header 2, batch
 *       1)
 *   <li>{@code journal/journal.mark}: the vote marker: the latest term, and the last batch with a
 *       vote. It shows whether a damaged log may have lost a vote (version: 2)
 *   <li>{@code journal/identity}: node id, disk id, number of starts, the cluster and its founders
 *       (version: 1)
 *   <li>{@code journal/roster}: the members with their addresses, and the disks that were replaced
 *       or removed; written at the first change of the nodes (version: 1)
 *   <li>{@code node.key}: the secret key with which the node signs messages; only the user of the
 *       node can read it (version: 1)
 *   <li>{@code state/}: the applied state (RocksDB): one column family for each group, with keys,
 *       sessions, expiry times, watch history and the applied index. Values of 16 KiB or more are
 *       in blob files, which all releases read (version: records 1)
 *   <li>{@code state/staged/}: the files of a restore that no entry has adopted yet
 *   <li>{@code crdt/}: CRDT keyspaces (RocksDB): buckets of values, chunks of texts, the replica
 *       id, the revision of each group's latest move (version: 1; large sets and maps 2)
 *   <li>{@code quorum/}: quorum keyspaces (RocksDB): the state of each key, the keys of writes that
 *       another copy may lack, where each copy is (version: 1)
 *   <li>{@code quorum.begun}: marks that {@code quorum/} has existed, so that the node notices its
 *       loss
 *   <li>{@code plugins/NAME/}: the data of a plug-in (version: its own)
 *   <li>{@code catalog.copy}: a spare copy of the catalog, for a backup of a damaged folder
 *       (version: as in the log)
 * </ul>
 *
 * <p>These appear only after damage or a mistake:
 *
 * <ul>
 *   <li>{@code state.damaged/}, {@code journal.damaged/N/}: a damaged state, or the log segments
 *       from before a repair; removed when the repair ends
 *   <li>{@code journal/journal.recovering}: what a damaged log may have lost (file version 1);
 *       removed when the repair ends
 *   <li>{@code state/damage-found}: empty; makes the next start open RocksDB despite a damaged
 *       table file, and check all files
 *   <li>{@code state/to-rebuild}: the names of the states that the next start drops and rebuilds
 *   <li>{@code state.replaced/}: a state that differed from the other copies; the operator removes
 *       it
 *   <li>{@code journal/room.probe}: zeros that measure the room under a quota; removed at once
 *   <li>{@code journal/old-copy}: marks the folder as an old copy
 *   <li>{@code join}: the addresses of the real cluster, if the node founded one of its own by
 *       mistake; with this file it founds none
 *   <li>{@code damaged-1/}, …: data that the node has put aside and never uses again
 * </ul>
 */
record DataDirectory(
    FileDisk journal,
    Identity identity,
    Signatures signatures,
    RocksStores stores,
    CrdtDisk crdt,
    EngineData quorum,
    PluginData plugins,
    DiskCalls calls)
    implements AutoCloseable {
  static final String JOURNAL = "journal";
  static final String STATE = "state";
  static final String CRDT = "crdt";
  static final String QUORUM = "quorum";

  /** This glob matches the folders in the list above, and none of the user. */
  private static final String OWN_FOLDERS =
      "{journal,state,crdt,quorum,plugins,journal.damaged,state.damaged,state.replaced,damaged-*}";

  /** A start needs this for the identity and for the files that RocksDB creates when it opens. */
  private static final long START_BYTES = 1 << 20;

  private static final Metric STATE_DAMAGED =
      Metric.counter(
          "folkmoot_store_damaged_total",
          "Times that a damaged state was put aside, to be rebuilt.");

  /**
   * Opens the directory, or creates it, and begins a new incarnation of the node.
   *
   * @throws IOException if the directory cannot be used; nothing of it stays open then
   */
  static DataDirectory open(Path folder, String nodeId, RocksSettings store, Meters meters)
      throws IOException {
    FileDisk journal = FileDisk.open(folder.resolve(JOURNAL));
    RocksStores stores = null;
    CrdtDisk crdt = null;
    try {
      closeToOthers(folder);
      requireSpace(journal, folder);
      SecureRandom random = new SecureRandom();
      Identity identity = Identity.open(journal, nodeId, random);
      Signatures signatures = NodeKeyFile.open(folder, random);
      stores = openState(folder, identity.incarnation() > 1, store, random, meters);
      requireKeyspaces(stores, folder);
      crdt = CrdtDisk.open(folder.resolve(CRDT), identity.voter(), identity.incarnation());
      // RocksDB syncs the files of a database, but not the name of its folder.
      DurableFiles.syncFolder(folder);
      DiskCalls calls = new DiskCalls();
      stores.watch(calls);
      crdt.watch(calls);
      return new DataDirectory(
          journal,
          identity,
          signatures,
          stores,
          crdt,
          new EngineData(folder, QUORUM, calls),
          new PluginData(folder, calls),
          calls);
    } catch (IOException | RuntimeException failed) {
      if (stores != null) stores.close();
      if (crdt != null) crdt.close();
      journal.close();
      throw failed;
    }
  }

  /** Releases up to 1.1.0 have made their folders by the umask. */
  private static void closeToOthers(Path folder) throws IOException {
    PrivateFolders.close(folder);
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder, OWN_FOLDERS)) {
      for (Path part : parts) PrivateFolders.close(part);
    }
  }

  /**
   * Refuses a full disk before anything is written: with less space a start would fail half way, at
   * whatever file comes first. With more, but less than the reserve, a node serves reads only.
   */
  private static void requireSpace(FileDisk journal, Path folder) throws IOException {
    long usable = journal.usableBytes();
    if (usable >= START_BYTES) return;
    throw new IOException(
        String.format(
            Locale.ROOT,
            "the disk under %s is full: %d bytes are left, and a node needs %d to start",
            folder.toAbsolutePath(),
            usable,
            START_BYTES));
  }

  /** Refuses data of the first version, in which {@code default} was a group and no keyspace. */
  private static void requireKeyspaces(RocksStores stores, Path folder) throws IOException {
    if (!stores.groups().contains(Keyspace.DEFAULT)) return;
    throw new IOException(
        String.format(
            Locale.ROOT,
            "the data in %s are of a version before there were keyspaces, which this one cannot read",
            folder.toAbsolutePath()));
  }

  /** Opens the state; a damaged one is moved aside, counted and logged. */
  private static RocksStores openState(
      Path folder, boolean startedBefore, RocksSettings store, SecureRandom random, Meters meters)
      throws IOException {
    StateDirectory state = state(folder);
    Counter damages = meters.counter(STATE_DAMAGED);
    return state.open(
        startedBefore,
        store,
        random,
        damage -> {
          damages.add(1);
          LoggerFactory.getLogger(DataDirectory.class)
              .warn(
                  "the state is damaged: {}; it is rebuilt from the log or from other nodes, and"
                      + " until then what is left of it stays in {}",
                  damage,
                  state.aside());
        });
  }

  @Override
  public void close() throws IOException {
    stores.close();
    crdt.close();
    quorum.close();
    plugins.close();
    journal.close();
  }

  static StateDirectory state(Path folder) {
    return new StateDirectory(folder.resolve(STATE));
  }

  /** Returns the open databases beside that of the state. */
  List<TableFiles> otherDatabases() {
    List<TableFiles> all = new ArrayList<>(List.of(crdt.tables(), quorum.tables()));
    all.addAll(plugins.tables());
    return all;
  }

  /**
   * Moves all data of a node that has ended aside, durably; the next start finds an empty disk.
   *
   * @return the folder that contains the data now
   */
  static Path putAside(Path dataDir) throws IOException {
    Path folder = dataDir.toAbsolutePath();
    int number = 1;
    while (Files.exists(folder.resolve("damaged-" + number))) number++;
    Path aside = folder.resolve("damaged-" + number);
    PrivateFolders.create(aside);
    // The journal last: until it is gone, a crash leaves a disk that is found damaged again.
    List<String> parts = new ArrayList<>(List.of(STATE, STATE + ".damaged", CRDT));
    parts.addAll(EngineData.fileNames(QUORUM));
    parts.add(PluginData.FOLDER);
    parts.addAll(List.of(CatalogCopy.FILE, NodeKeyFile.NAME, JOURNAL + ".damaged", JOURNAL));
    for (String part : parts) {
      if (Files.exists(folder.resolve(part))) {
        Files.move(folder.resolve(part), aside.resolve(part), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    DurableFiles.syncFolder(aside);
    DurableFiles.syncFolder(folder);
    return aside;
  }
}
