package folkmoot.node.store.rocks;

import folkmoot.node.store.AppliedPoint;
import folkmoot.node.store.ChildStaging;
import folkmoot.node.store.IdempotencyRoom;
import folkmoot.node.store.RecordCursor;
import folkmoot.node.store.RecordLayout;
import folkmoot.node.store.RecordLayout.Progress;
import folkmoot.node.store.RecordStateStore;
import folkmoot.node.store.StagedRecords;
import folkmoot.node.store.Staging;
import folkmoot.node.store.StateBatch;
import folkmoot.node.store.StateSnapshot;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.store.ContentHash;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.watch.HistoryBounds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The store of one group in a column family, see {@link RocksStores}. Without a write-ahead log a
 * batch is in memory until its memtable is flushed; memtables are flushed in their order, so what
 * is on the disk is the state at the end of some batch.
 */
final class RocksStateStore extends RecordStateStore {
  private static final byte[] EVENTS = RecordLayout.userKey(StreamKeys.EVENTS);
  private static final byte[] POSITIONS = RecordLayout.userKey(StreamKeys.POSITIONS);

  /** Fewer tombstones in the whole family cannot slow a scan down much. */
  private static final int MANY_TOMBSTONES = 64;

  /** All keys of records are less than this one. */
  private static final byte[] AFTER_ALL = {(byte) 0xff};

  private final String group;
  private final RocksStores stores;
  private final RocksDB database;
  private final RocksCalls calls;
  private final RocksFamilies families;
  private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
  private final ReadOptions reading = new ReadOptions().setVerifyChecksums(true);
  private final ReadOptions scanning =
      new ReadOptions().setVerifyChecksums(true).setFillCache(false);
  // Leaves the memtables out, and so tells what is in synced files, whoever had them flushed.
  private final ReadOptions persisted = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER);
  private final FlushOptions waiting = new FlushOptions().setWaitForFlush(true);
  private final FlushOptions starting =
      new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true);

  private final ExistingKeyCache known;
  private final SmallRecordCache small;
  private final StagedFiles stagedFiles;
  private final byte[] firstBytes = new byte[RecordLayout.HEAD_BYTES];
  private final WriteBuffer buffer = new WriteBuffer();
  private final EmptyRanges empty = new EmptyRanges();

  /** The batches in the buffer have deleted this. */
  private Garbage.Amount unwritten = Garbage.Amount.NONE;

  /** Values have shrunk by so many bytes, beyond what others have grown since. */
  private long shrunkBytes;

  /** The buffer goes to {@link SortedFiles}. */
  private boolean isLoading;

  /** The buffer may be large. */
  private boolean collects;

  private volatile RocksFamily own;
  private ColumnFamilyHandle family;
  private Optional<RocksStaging> staging = Optional.empty();
  private Optional<AppliedPoint> staged;
  private long flushStartedAt;

  RocksStateStore(
      String group, RocksStores stores, RocksDB database, RocksFamilies families, StateRules rules)
      throws RocksDBException {
    super(rules);
    this.group = group;
    this.stores = stores;
    this.database = database;
    this.calls = stores.calls();
    this.families = families;
    this.stagedFiles = stores.sortedFiles().staged(group, rules.loads());
    use(families.current(group));
    this.known = new ExistingKeyCache(stores.existingKeys());
    this.small = new SmallRecordCache(stores.smallRecords(), group.hashCode());
    try {
      become(progress(family, reading));
      Optional<RocksFamily> left = families.staged(group);
      staged = left.isPresent() ? whole(left.get()) : Optional.empty();
      if (staged.isEmpty()) families.dropOthers(group);
      dropEndedLoad();
    } catch (RocksDBException failed) {
      StoreFailedException why = readFailure("cannot open the store of " + group, failed);
      letGo();
      throw why;
    } catch (RuntimeException failed) {
      letGo();
      throw failed;
    }
  }

  /** Only a snapshot that was taken in to its end says how far it is. */
  private Optional<AppliedPoint> whole(RocksFamily left) throws RocksDBException {
    Progress found = progress(left.handle(), persisted);
    return found.equals(Progress.START) ? Optional.empty() : Optional.of(found.applied());
  }

  /** A read has met damage of this very state. */
  private StoreFailedException readFailure(String what, RocksDBException cause) {
    StoreFailedException failure = RocksFailure.of(what, cause);
    if (!failure.isForDamage()) return failure;
    stores.damage().add(own, cause.getMessage());
    return failure.in(group);
  }

  /** An ingestion reads files. A tolerant database fails for no damage of another state. */
  private StoreFailedException writeFailure(String what, RocksDBException cause) {
    return stores.damage().isTolerant() ? readFailure(what, cause) : RocksFailure.of(what, cause);
  }

  @Override
  public boolean isDamaged() {
    return own.isDamaged();
  }

  @Override
  public StateSnapshot salvage() {
    checkOpen();
    tryToWriteBuffer();
    return buffer.records().isEmpty() ? snapshotOf(new Salvage(database, own)) : snapshot();
  }

  private void use(RocksFamily next) {
    next.use();
    own = next;
    family = next.handle();
  }

  @Override
  protected void expectLoad() {
    isLoading = true;
    collects = collects || stores.sortedFiles().tryAcquire();
  }

  private void clearBuffer() {
    buffer.clear();
    if (collects) stores.sortedFiles().release();
    collects = false;
    isLoading = false;
  }

  @Override
  protected void write(Progress next, StateBatch batch) {
    Map<ByteBuffer, Optional<byte[]>> changed = batch.changed();
    changed.put(ByteBuffer.wrap(RecordLayout.PROGRESS_KEY), Optional.of(next.encoded()));
    try {
      if (batch.adoption().isPresent()) adopt(changed, batch.adoption().get());
      // A file takes one value after the other, while a memtable needs all of them in memory twice.
      else if (!batch.borrowers().isEmpty()) writeToFiles(changed, batch::complete);
      else if (!buffer.offer(changed, collects)) writeThrough(changed);
    } catch (RocksDBException failed) {
      throw writeFailure("cannot apply through entry " + next.applied().index(), failed);
    }
    if (batch.hasEvents()) own.markEvents();
    unwritten = unwritten.plus(remember(batch));
    if (buffer.records().isEmpty()) countGarbage();
  }

  @Override
  protected StagedRecords stagedRecords() {
    return stagedFiles;
  }

  /** One ingestion has the staged files and the applied index. */
  private void adopt(Map<ByteBuffer, Optional<byte[]>> changed, StagedContent content)
      throws RocksDBException {
    // The buffer may have deletions of the same keys.
    writeToMemtable(new LinkedHashMap<>());
    stores.damage().requireRoomToWait();
    try {
      calls.write(() ->
          stores
              .sortedFiles()
              .ingest(
                  family,
                  buffer.sortedWith(changed),
                  (key, record) -> record,
                  stagedFiles.files()));
    } catch (RocksDBException failed) {
      if (RocksFailure.of("cannot adopt", failed).isForDamage()) stagedFiles.requireAgain(content);
      throw failed;
    }
    forgetCaches();
  }

  /** The family has got records that no batch has shown. */
  private void forgetCaches() {
    known.clear();
    small.clear();
    empty.clear();
  }

  /**
   * Notes the keys of a batch with their sizes, and returns the garbage that it leaves. A value
   * that is replaced by one of its size does not count: such writes cause compactions by
   * themselves.
   */
  private Garbage.Amount remember(StateBatch batch) {
    long bytes = 0;
    long tombstones = 0;
    for (var record : batch.changed().entrySet()) {
      byte[] key = record.getKey().array();
      Optional<byte[]> value = record.getValue();
      // Ordinary writes delete these, and no request scans over them. If they counted, steady load
      // would rewrite all data again and again.
      if (RecordLayout.isOfIdempotencyKey(key)
          || RecordLayout.isHistoryPage(key)
          || RecordLayout.isOfHolding(key)) continue;
      if (value.isEmpty()) tombstones++;
      if (!RecordLayout.isUserKey(key)) continue;
      boolean isUnknown = value.isEmpty() || batch.borrowers().contains(record.getKey());
      small.update(key, isUnknown ? null : value.get());
      if (isUnknown) bytes += known.remove(key);
      else if (!batch.hasEvents() || !isOfEvent(key))
        shrunkBytes = Math.max(0, shrunkBytes + known.add(key, value.get().length));
    }
    if (new Garbage.Amount(shrunkBytes, 0).isNotable()) {
      bytes += shrunkBytes;
      shrunkBytes = 0;
    }
    return new Garbage.Amount(bytes, tombstones);
  }

  /** No put overwrites such a key, so it would only push others out of the cache. */
  private static boolean isOfEvent(byte[] key) {
    return RecordLayout.startsWith(key, EVENTS) || RecordLayout.startsWith(key, POSITIONS);
  }

  private void countGarbage() {
    own.garbage().add(unwritten);
    unwritten = Garbage.Amount.NONE;
  }

  /** On a full disk the buffer stays, and the first batch that does not fit into it fails. */
  @Override
  public void afterApply() {
    checkOpen();
    if ((!collects && buffer.isTooLargeToKeep(stores.bufferShare())) || unwritten.isNotable())
      tryToWriteBuffer();
  }

  private void tryToWriteBuffer() {
    try {
      writeThrough(new LinkedHashMap<>());
    } catch (RocksDBException failed) {
      StoreFailedException why =
          writeFailure("cannot write through entry " + appliedIndex(), failed);
      if (!why.isForWantOfRoom()) throw why;
    }
  }

  /** Writes the buffer and a further batch at once. If that fails, the buffer stays as it was. */
  private void writeThrough(Map<ByteBuffer, Optional<byte[]>> changed) throws RocksDBException {
    if (isLoading && buffer.fillsFile(changed)) writeToFiles(changed, (key, record) -> record);
    else writeToMemtable(changed);
    countGarbage();
  }

  private void writeToFiles(
      Map<ByteBuffer, Optional<byte[]>> changed, BinaryOperator<byte[]> complete)
      throws RocksDBException {
    stores.damage().requireRoomToWait();
    calls.write(
        () -> stores.sortedFiles().ingest(family, buffer.sortedWith(changed), complete, List.of()));
    empty.clear();
    clearBuffer();
  }

  private void writeToMemtable(Map<ByteBuffer, Optional<byte[]>> changed) throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (var record : buffer.records().entrySet())
        if (changed.isEmpty() || !changed.containsKey(record.getKey())) add(record, batch);
      for (var record : changed.entrySet()) add(record, batch);
      calls.write(() -> database.write(unlogged, batch));
    }
    clearBuffer();
  }

  private void add(Map.Entry<ByteBuffer, Optional<byte[]>> record, WriteBatch batch)
      throws RocksDBException {
    byte[] key = record.getKey().array();
    if (record.getValue().isEmpty()) {
      batch.delete(family, key);
    } else {
      batch.put(family, key, record.getValue().get());
      empty.put(key);
    }
  }

  @Override
  public byte[] value(byte[] key) {
    Optional<byte[]> buffered = buffer.records().get(ByteBuffer.wrap(key));
    if (buffered != null) return buffered.orElse(null);
    byte[] kept = kept(key);
    if (kept != null) return kept;
    try {
      byte[] found = calls.get(() -> database.get(family, reading, key));
      if (found == null || !RecordLayout.isUserKey(key)) return found;
      if (found.length >= HistoryBounds.LARGE_VALUE_BYTES) known.add(key, found.length);
      else small.add(key, found);
      return found;
    } catch (RocksDBException failed) {
      throw readFailure("cannot read a key", failed);
    }
  }

  /** A damaged state must meet its damage now, and not only after a restart. */
  private byte[] kept(byte[] key) {
    return own.isDamaged() ? null : small.get(key);
  }

  /** Reads no more of the value than fits; unlike keyExists it reports a failing disk. */
  @Override
  public boolean has(byte[] key) {
    // After a restart the cache is empty, and an acknowledged entry must not meet damage only then.
    return (!own.isDamaged() && known.contains(key)) || head(key) != null;
  }

  @Override
  public byte[] head(byte[] key) {
    Optional<byte[]> buffered = buffer.records().get(ByteBuffer.wrap(key));
    if (buffered != null) return buffered.orElse(null);
    byte[] kept = kept(key);
    if (kept != null) return kept;
    try {
      int found = calls.get(() -> database.get(family, reading, key, firstBytes));
      if (found == RocksDB.NOT_FOUND) return null;
      if (RecordLayout.isUserKey(key)) known.add(key, found);
      return firstBytes;
    } catch (RocksDBException failed) {
      throw readFailure("cannot read the head of a key's value", failed);
    }
  }

  @Override
  public boolean mayHaveAny(byte[] first, byte[] last) {
    if (buffer.hasUserKeyFrom(first)) return true;
    try (RecordCursor stored =
        new RocksCursor(
            calls, database.newIterator(family, scanning), first, false, this::readFailure)) {
      return stored.next() && Arrays.compareUnsigned(stored.key(), last) <= 0;
    }
  }

  /** Each cursor sorts the buffer, which must be small for that. */
  private RocksIterator newIterator(ReadOptions options) {
    if (collects && !buffer.records().isEmpty()) tryToWriteBuffer();
    return database.newIterator(family, options);
  }

  @Override
  protected RecordCursor from(byte[] key) {
    RocksIterator records = newIterator(scanning);
    return buffer.over(
        overGaps(
            key,
            AFTER_ALL,
            false,
            first -> new RocksCursor(calls, records, first, false, this::readFailure)),
        key);
  }

  /**
   * Without a bound, the search for the key after the last one steps over the tombstones of other
   * ranges, and reads a value that may be large or damaged.
   */
  @Override
  protected RecordCursor between(byte[] lower, byte[] upper) {

    Slice bound = new Slice(upper);
    ReadOptions bounded = new ReadOptions(scanning).setIterateUpperBound(bound);
    RocksIterator records = newIterator(bounded);
    RecordCursor stored =
        overGaps(
            lower,
            upper,
            false,
            first ->
                new RocksCursor(calls, records, first, false, this::readFailure)
                    .closing(bounded, bound));
    return buffer.over(stored, lower);
  }

  /** The real time only decides which gaps are remembered, and changes no result. */
  private RecordCursor overGaps(
      byte[] lower, byte[] upper, boolean descends, Function<byte[], RecordCursor> open) {
    return own.garbage().tombstones() >= MANY_TOMBSTONES
        ? new GapCursor(empty, lower, upper, descends, open, System::nanoTime)
        : open.apply(descends ? upper : empty.skip(lower));
  }

  @Override
  protected RecordCursor descending(byte[] lower, byte[] upper) {
    Slice least = new Slice(lower);
    Slice tooHigh = new Slice(upper);
    ReadOptions bounded =
        new ReadOptions(scanning).setIterateLowerBound(least).setIterateUpperBound(tooHigh);
    RocksIterator records = newIterator(bounded);
    return buffer.over(
        overGaps(
            lower,
            upper,
            true,
            first ->
                new RocksCursor(calls, records, first, true, this::readFailure)
                    .closing(bounded, least, tooHigh)),
        upper,
        (one, other) -> Arrays.compareUnsigned(other, one));
  }

  @Override
  public long flushedIndex() {
    checkOpen();
    try {
      return progress(family, persisted).applied().index();
    } catch (RocksDBException failed) {
      throw readFailure("cannot read how far the store is flushed", failed);
    }
  }

  @Override
  public void flush() {
    stores.damage().requireRoomToWait();
    flush(waiting);
    long flushed = flushedIndex();
    Invariants.check(
        flushed == appliedIndex(), "entry %s is flushed, %s applied", flushed, appliedIndex());
  }

  @Override
  public void startFlush() {
    // A tolerant RocksDB does not repeat a flush that has failed.
    if (flushStartedAt > flushedIndex() && !stores.damage().isTolerant()) return;
    if (flush(starting)) flushStartedAt = appliedIndex();
    own.countFlush();
  }

  /**
   * Returns false if RocksDB has stopped all writes: it then refuses a flush that does not wait.
   */
  private boolean flush(FlushOptions options) {
    checkOpen();
    try {
      if (!buffer.records().isEmpty()) writeThrough(new LinkedHashMap<>());
      calls.write(() -> database.flush(options, family));
      return true;
    } catch (RocksDBException failed) {
      if (RocksFailure.isWriteStall(failed)) return false;
      throw RocksFailure.of("cannot flush", failed);
    }
  }

  /** Values that are replaced or deleted count until a compaction finds them. */
  @Override
  public long storedBytes() {
    checkOpen();
    try {
      BlobFiles files = BlobFiles.of(database, family);
      long unflushed = database.getLongProperty(family, "rocksdb.cur-size-all-mem-tables");
      return files.familyBytes() - files.garbageBytes() + unflushed;
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot measure the store of " + group, failed);
    }
  }

  @Override
  protected IdempotencyRoom idempotencyRoom() {
    return stores.idempotencyRoom();
  }

  @Override
  public long contentHash() {
    checkOpen();
    long sum = 0;
    try (RecordCursor records = from(new byte[0])) {
      while (records.next()) {
        if (RecordLayout.isContent(records.key())) {
          sum += ContentHash.of(records.key(), records.value());
        }
      }
    }
    return sum;
  }

  @Override
  protected Runnable whenReleased() {
    RocksFamily read = own;
    read.use();
    read.openSnapshots().incrementAndGet();
    stores.use();
    return () -> {
      read.openSnapshots().decrementAndGet();
      read.leave();
      stores.leave();
    };
  }

  @Override
  public Staging stage() {
    checkOpen();
    abandonStaging();
    try {
      RocksStaging begun =
          new RocksStaging(database, families.stage(group), unlogged, waiting) {
            @Override
            protected void complete(Progress all) {
              stores.damage().requireRoomToWait();
              super.complete(all);
              staged = Optional.of(all.applied());
            }
          };
      staging = Optional.of(begun);
      return begun;
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot begin to take in a snapshot", failed);
    }
  }

  @Override
  protected ChildStaging stageChildren(List<String> groups, SplitRule rule) {
    return new RocksChildStaging(stores, database, families, groups, rule);
  }

  @Override
  protected void deleteChildren(List<String> groups) {
    families.forget(groups);
    groups.forEach(stores.damage()::remove);
  }

  private void abandonStaging() {
    staging.ifPresent(RocksStaging::abandon);
    staging = Optional.empty();
    staged = Optional.empty();
  }

  @Override
  public Optional<AppliedPoint> staged() {
    return staged;
  }

  @Override
  protected Progress replaceByStaged() {
    stores.damage().requireRoomToWait();
    try {
      RocksFamily next = families.staged(group).orElseThrow();
      families.install(group, next);
      abandonStaging();
      RocksFamily former = own;
      use(next);
      former.leave();
      forgetCaches();
      if (!next.isDamaged()) stores.damage().remove(group);
      clearBuffer();
      unwritten = Garbage.Amount.NONE;
      flushStartedAt = 0;
      return progress(family, reading);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot install a snapshot", failed);
    }
  }

  @Override
  public void unstage() {
    checkOpen();
    abandonStaging();
    try {
      families.dropOthers(group);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot drop a snapshot", failed);
    }
  }

  @Override
  public boolean isRebuilding() {
    return stores.isRebuilding(group);
  }

  @Override
  public void rebuilt() {
    checkOpen();
    stores.rebuilt(group);
  }

  @Override
  protected void release() {
    abandonStaging();
    stagedFiles.close();
    clearBuffer();
    letGo();
    stores.giveBack(group);
  }

  private void letGo() {
    closeDeduplicator();
    List.of(unlogged, reading, scanning, persisted, waiting, starting)
        .forEach(org.rocksdb.AbstractNativeReference::close);
    own.leave();
  }

  private Progress progress(ColumnFamilyHandle family, ReadOptions options)
      throws RocksDBException {
    byte[] stored = calls.get(() -> database.get(family, options, RecordLayout.PROGRESS_KEY));
    return stored == null ? Progress.START : Progress.decode(stored);
  }
}
