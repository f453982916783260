package folkmoot.node.store.rocks;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.journal.PrivateFolders;
import folkmoot.node.store.IdempotencyRoom;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.health.DiskCall;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.watch.HistoryBounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteOptions;

/**
 * The one RocksDB of a node: a column family per group, one budget of memory for all. Any thread
 * may call it; each store it hands out is for one thread.
 *
 * <p>Flushes are atomic over the groups: when the budget is used up all of them are flushed, so no
 * quiet group holds its log back for ever. RocksDB's own memory is let go when this and every store
 * and snapshot are closed, in whatever order.
 */
public final class RocksStores implements AutoCloseable {
  /** So many keys of all groups are known to exist without a lookup. They take 9 bytes each. */
  private static final int KNOWN_KEYS = 1 << 18;

  private static final int FIRST_KNOWN_KEYS = 1 << 16;

  // The small records of all groups that are read without a lookup.
  private static final int RECORD_RINGS = 8;
  private static final int RECORD_RING_BYTES = 640 << 10;

  private static final int CACHE_SHARD_BITS = 2;
  private static final long ARENA_BLOCK_BYTES = 8 << 10;

  private static final byte[] DEFAULT_FAMILY = RocksDB.DEFAULT_COLUMN_FAMILY;

  static {
    RocksDB.loadLibrary();
  }

  private final IdempotencyRoom idempotencyRoom;
  private final RocksDB database;
  private final RocksFamilies families;
  private final Reclaimer reclaimer;
  private final SortedFiles sortedFiles;
  private final Deque<AutoCloseable> owned;
  private final StateDirectory folder;
  private final DamagedStates damage;
  private final ExistingKeyCache.Table existingKeys;
  private final KeyHash keyHash;
  private final SmallRecordCache.Table smallRecords;
  private final BufferMemory bufferMemory;
  private final BackgroundThread ingestions;
  private final TreeSet<String> handedOut = new TreeSet<>();
  private final TreeSet<String> rebuilt = new TreeSet<>();

  /** Parents write these children, and delete them if their split is cancelled. */
  private final Set<String> filling = new TreeSet<>();

  /** The groups that there were when the stores were opened; empty until that is known. */
  private Optional<SortedSet<String>> settled = Optional.empty();

  private Predicate<String> isAwaited = any -> true;
  private volatile RocksCalls calls = RocksCalls.UNWATCHED;
  private int uses;
  private boolean closed;

  private RocksStores(
      RocksDB database,
      RocksFamilies families,
      Reclaimer reclaimer,
      SortedFiles sortedFiles,
      Deque<AutoCloseable> owned,
      Path folder,
      RocksSettings settings,
      RandomGenerator secrets) {
    this.existingKeys = new ExistingKeyCache.Table(FIRST_KNOWN_KEYS, KNOWN_KEYS, secrets);
    this.keyHash = KeyHash.of(secrets);
    this.smallRecords = new SmallRecordCache.Table(RECORD_RINGS, RECORD_RING_BYTES, keyHash);
    this.bufferMemory = new BufferMemory(settings.writeBufferBytes());
    this.ingestions = own(owned, new BackgroundThread("folkmoot-flush"));
    this.idempotencyRoom = new IdempotencyRoom(settings.idempotencyKeys());
    this.database = database;
    this.families = families;
    this.reclaimer = reclaimer;
    this.sortedFiles = sortedFiles;
    this.owned = owned;
    this.folder = new StateDirectory(folder);
    this.damage = new DamagedStates(folder, database, 2 * settings.writeBufferBytes());
  }

  /**
   * Opens the database in a folder, or makes one if there is nothing in it.
   *
   * @param secrets gives numbers that no client can guess, to any thread
   * @throws StoreFailedException if it cannot be opened: damaged, or in use by another process
   */
  public static RocksStores open(Path folder, RocksSettings settings, RandomGenerator secrets) {
    return open(folder, settings, secrets, /* isCopy= */ false);
  }

  /**
   * Opens a copy of a closed database in a new folder below {@code scratch}, in spite of damage.
   *
   * @throws StoreFailedException if its manifest cannot be read
   */
  public static RocksStores openCopy(Path folder, Path scratch, RandomGenerator secrets)
      throws IOException {
    Path copy = WorkingCopy.of(folder, scratch);
    DamagedStates.mark(copy);
    return open(copy, RocksSettings.DEFAULT, secrets, /* isCopy= */ true);
  }

  private static RocksStores open(
      Path folder, RocksSettings settings, RandomGenerator secrets, boolean isCopy) {
    Deque<AutoCloseable> owned = new ArrayDeque<>();
    try {
      PrivateFolders.create(folder);
      // A copy may open as it was before the damage, since each state knows its own index.
      if (!RocksLogFiles.correct(folder) && !isCopy)
        throw StoreFailedException.forDamage("the manifest in " + folder + " is damaged", null);
      boolean isNew = isNew(folder);
      ColumnFamilyOptions familyOptions = familyOptions(settings, owned);
      DBOptions options =
          own(
              owned,
              databaseOptions(settings)
                  .setCreateIfMissing(isNew)
                  .setParanoidChecks(!DamagedStates.isMarked(folder)));
      List<ColumnFamilyHandle> handles = new ArrayList<>();
      RocksDB database =
          RocksDB.open(options, folder.toString(), families(folder, familyOptions), handles);
      owned.push(database);
      WriteOptions writing = own(owned, new WriteOptions().setDisableWAL(true));
      FlushOptions waiting = own(owned, new FlushOptions().setWaitForFlush(true));
      RocksFamilies families =
          new RocksFamilies(database, familyOptions, writing, waiting, handles);
      owned.push(families::close);
      if (!isCopy) families.requireIntactNames();
      Reclaimer reclaimer = own(owned, Reclaimer.start(database, folder, families::all));
      SortedFiles sortedFiles =
          new SortedFiles(database, own(owned, new Options(options, familyOptions)), folder);
      return new RocksStores(
          database, families, reclaimer, sortedFiles, owned, folder, settings, secrets);
    } catch (RocksDBException failed) {
      release(owned);
      throw RocksFailure.of("cannot open the stores in " + folder, failed);
    } catch (IOException failed) {
      release(owned);
      throw new StoreFailedException("cannot open the stores in " + folder, failed);
    }
  }

  /**
   * True if there is nothing. Where there are files but not the one that names all others, RocksDB
   * would begin an empty database beside them.
   */
  private static boolean isNew(Path folder) throws IOException {
    if (Files.exists(folder.resolve(RocksLogFiles.CURRENT))) return false;
    try (Stream<Path> files = Files.list(folder)) {
      if (files.findAny().isEmpty()) return true;
    }
    throw StoreFailedException.forDamage(
        String.format(
            Locale.ROOT,
            "cannot open the stores in %s: %s is missing",
            folder,
            RocksLogFiles.CURRENT),
        null);
  }

  /**
   * The store of a group, with what is on the disk of it.
   *
   * @param rules by which it applies commands
   * @throws folkmoot.protocol.Invariants.InvariantBroken if it is handed out and not closed yet
   */
  public StateStore store(String group, StateRules rules) {
    handOut(group);
    try {
      return new RocksStateStore(group, this, database, families, rules);
    } catch (RocksDBException failed) {
      giveBack(group);
      throw RocksFailure.of("cannot open the store of " + group, failed);
    } catch (RuntimeException failed) {
      // Who puts a damaged state aside must not find it in use.
      giveBack(group);
      throw failed;
    }
  }

  private synchronized void handOut(String group) {
    Invariants.check(!closed, "the stores are open when the one of %s is asked for", group);
    Invariants.check(handedOut.add(group), "the store of %s is handed out once", group);
    use();
  }

  /** Makes the calls of all stores that are handed out afterwards known to the node. */
  public void watch(DiskCalls known) {
    calls = new RocksCalls(known, DiskCall.STATE_READ, DiskCall.STATE_WRITE);
  }

  RocksCalls calls() {
    return calls;
  }

  /** Returns these stores as an engine uses them. */
  public StateStores with(StateRules rules) {
    return new StateStores() {
      @Override
      public StateStore open(String storage) {
        return store(storage, rules);
      }

      @Override
      public ExportPage salvage(String storage, String from) {
        return RocksStores.this.salvage(storage, from);
      }

      @Override
      public void prepare(Collection<String> storages) {
        families.prepare(storages);
      }

      @Override
      public boolean isReady(String storage, Runnable otherwise) {
        return RocksStores.this.isReady(storage, otherwise);
      }
    };
  }

  private synchronized boolean isReady(String group, Runnable otherwise) {
    Invariants.check(!closed, "the stores are open when the one of %s is asked for", group);
    try {
      return families.isReady(group, otherwise);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot open the store of " + group, failed);
    }
  }

  BufferMemory bufferMemory() {
    return bufferMemory;
  }

  KeyHash keyHash() {
    return keyHash;
  }

  /** Returns the thread that makes files of the full tables of all groups. */
  BackgroundThread ingestions() {
    return ingestions;
  }

  IdempotencyRoom idempotencyRoom() {
    return idempotencyRoom;
  }

  /** Hands out no more stores; does not flush. */
  @Override
  public synchronized void close() {
    closed = true;
    releaseIfUnused();
  }

  /**
   * Returns the files of all states. Damage that is found through it is noted in {@link #damage}.
   */
  public TableFiles tables() {
    return new StateFiles(this, database, families);
  }

  public DamagedStates damage() {
    return damage;
  }

  /** Runs something while the database stays open. Returns nothing if the stores are closed. */
  <T> Optional<T> whileOpen(Supplier<T> work) {
    synchronized (this) {
      if (closed) return Optional.empty();
      use();
    }
    try {
      return Optional.of(work.get());
    } finally {
      leave();
    }
  }

  /**
   * Returns how far the log is applied to what the database has of a state; 0 if that is damaged.
   */
  public long storedIndex(String group) {
    return whileOpen(() -> Salvage.of(database, families, group, Salvage::storedIndex).orElse(0L))
        .orElse(0L);
  }

  /** Tells whether a state machine has this state open. */
  public synchronized boolean isInUse(String group) {
    return handedOut.contains(group);
  }

  /** Reads all records of a state, and tells whether one is damaged. */
  public boolean hasGaps(String group) {
    return whileOpen(() -> Salvage.of(database, families, group, Salvage::hasGaps).orElse(false))
        .orElse(false);
  }

  private ExportPage salvage(String group, String from) {
    return whileOpen(() -> Salvage.of(database, families, group, state -> state.page(from)))
        .flatMap(page -> page)
        .orElse(ExportPage.empty(ExportPage.Status.LOST, 0));
  }

  SortedFiles sortedFiles() {
    return sortedFiles;
  }

  Reclaimer reclaimer() {
    return reclaimer;
  }

  ExistingKeyCache.Table existingKeys() {
    return existingKeys;
  }

  SmallRecordCache.Table smallRecords() {
    return smallRecords;
  }

  synchronized void beginFill(List<String> children) {
    Invariants.check(
        Collections.disjoint(handedOut, children),
        "%s are closed while their parent runs",
        children);
    filling.addAll(children);
  }

  synchronized void endFill(List<String> children) {
    children.forEach(filling::remove);
  }

  /** The store of a group is closed. */
  synchronized void giveBack(String group) {
    handedOut.remove(group);
    leave();
  }

  /** True if this group's state may lack what was answered from one that was damaged. */
  synchronized boolean isRebuilding(String group) {
    boolean isNew = settled.isPresent() && !settled.get().contains(group);
    return folder.isRebuilding() && !rebuilt.contains(group) && !isNew;
  }

  /**
   * There were these groups and no other that is needed: whatever else is asked for from now on has
   * never had a state here.
   */
  public synchronized void settle(SortedSet<String> groups) {
    if (settled.isPresent()) return;
    settled = Optional.of(new TreeSet<>(groups));
    endRebuilding();
  }

  /**
   * Forgets every group of which this is true: its data leave the disk soon.
   *
   * @param dropped not true of one that is handed out
   */
  public synchronized void forget(Predicate<String> dropped) {
    Invariants.check(!closed, "the stores are open when groups are forgotten");
    settled.ifPresent(groups -> groups.removeIf(dropped));
    List<String> groups =
        families.groups().stream()
            .filter(dropped)
            .filter(group -> !filling.contains(group))
            .toList();
    for (String group : groups)
      Invariants.check(!handedOut.contains(group), "%s is closed when it is forgotten", group);
    families.forget(groups);
    sortedFiles.forget(dropped);
    groups.forEach(damage::remove);
    endRebuilding();
  }

  /** The groups of which there is something. */
  public synchronized SortedSet<String> groups() {
    return families.groups();
  }

  /** It lacks nothing any more; once that is so of all that there were, no trace is left. */
  synchronized void rebuilt(String group) {
    rebuilt.add(group);
    endRebuilding();
  }

  /**
   * Says for which states the folder that is aside must stay until they report that they are whole.
   */
  public synchronized void awaitOnly(Predicate<String> storages) {
    isAwaited = storages;
    endRebuilding();
  }

  private void endRebuilding() {
    boolean isWhole =
        settled.isPresent()
            && settled.get().stream()
                .allMatch(group -> rebuilt.contains(group) || !isAwaited.test(group));
    if (!isWhole || !folder.isRebuilding()) return;
    try {
      folder.rebuilt();
    } catch (IOException failed) {
      throw new StoreFailedException("cannot remove " + folder.aside(), failed);
    }
  }

  /** Something uses the database: it is not freed before that leaves. */
  synchronized void use() {
    uses++;
  }

  synchronized void leave() {
    uses--;
    releaseIfUnused();
  }

  /** A store that is used after its database is freed would take the whole process down. */
  private void releaseIfUnused() {
    if (closed && uses == 0) release(owned);
  }

  /** RocksDB wants every family named at the opening; a new database has only its default. */
  private static List<ColumnFamilyDescriptor> families(Path folder, ColumnFamilyOptions options)
      throws RocksDBException {
    List<byte[]> names;
    try (Options none = new Options()) {
      names = RocksDB.listColumnFamilies(none, folder.toString());
    }
    if (names.isEmpty()) names = List.of(DEFAULT_FAMILY);
    return names.stream().map(name -> new ColumnFamilyDescriptor(name, options)).toList();
  }

  private static DBOptions databaseOptions(RocksSettings settings) {
    return new DBOptions()
        .setAtomicFlush(true)
        // Who wants to keep what is applied flushes; a close that flushed would hide that nobody
        // did.
        .setAvoidFlushDuringShutdown(true)
        .setDbWriteBufferSize(settings.writeBufferBytes())
        .setMaxBackgroundJobs(settings.backgroundJobs())
        .setMaxOpenFiles(OpenTables.FEW)
        .setMaxManifestFileSize(4 << 20)
        // RocksDB would take megabytes in advance for each new file, even the last ones of a disk.
        .setAllowFAllocate(false)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(1 << 20)
        .setKeepLogFileNum(2)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
  }

  /**
   * Point lookups decide the count of keys, and filters spare most of them. Filters and indices are
   * held beside the block cache: within one this small they push each other out, and each put then
   * reads megabytes (measured: 9 000 puts a second of a million keys, against 100 000).
   */
  private static ColumnFamilyOptions familyOptions(
      RocksSettings settings, Deque<AutoCloseable> owned) {
    Cache cache = own(owned, new LRUCache(settings.blockCacheBytes(), CACHE_SHARD_BITS));
    BloomFilter filter = own(owned, new BloomFilter(10));
    // Blocks keep their default size, since 16 KiB slows uncached gets by 45 %.
    BlockBasedTableConfig tables =
        new BlockBasedTableConfig()
            .setBlockCache(cache)
            .setFilterPolicy(filter)
            .setChecksumType(ChecksumType.kXXH3)
            .setCacheIndexAndFilterBlocks(false);
    return own(
        owned,
        new ColumnFamilyOptions()
            .setTableFormatConfig(tables)
            // A memtable that fills just before its group flushes would leave a second, small file.
            .setWriteBufferSize(settings.writeBufferBytes() / 4 * 3)
            .setMaxWriteBufferNumber(4)
            // Of the memory for all groups each takes a block, however little it has. Memtables
            // have no filter, because it would take its memory even while they are empty.
            .setArenaBlockSize(ARENA_BLOCK_BYTES)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)

            // Compactions move only the keys of large values.
            .setEnableBlobFiles(true)
            .setMinBlobSize(HistoryBounds.LARGE_VALUE_BYTES)
            .setBlobFileSize(BlobFiles.MOST_FILE_BYTES)
            .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
            // They end a file with each kind of records, see SortedFiles.
            .setSstPartitionerFactory(own(owned, new SstPartitionerFixedPrefixFactory(1)))
            .setForceConsistencyChecks(true)
            .setLevelCompactionDynamicLevelBytes(true));
  }

  private static <T extends AutoCloseable> T own(Deque<AutoCloseable> owned, T resource) {
    owned.push(resource);
    return resource;
  }

  /** In the reverse order of making: families before the database, the database before options. */
  private static void release(Deque<AutoCloseable> owned) {
    while (!owned.isEmpty()) {
      try {
        owned.pop().close();
      } catch (Exception failed) {
        throw new StoreFailedException("cannot close the stores", failed);
      }
    }
  }
}
