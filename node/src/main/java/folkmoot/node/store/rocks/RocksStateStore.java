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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteOptions;

/**
 * The store of one group in a column family, see {@link RocksStores}. Without a write-ahead log a
 * batch is in memory until its {@link WriteBuffer} or its memtable is flushed. They are flushed in
 * their order, so what is on the disk is the state at the end of some batch.
 */
final class RocksStateStore extends RecordStateStore {
  private static final byte[] EVENTS = RecordLayout.userKey(StreamKeys.EVENTS);
  private static final byte[] POSITIONS = RecordLayout.userKey(StreamKeys.POSITIONS);

  /** Fewer tombstones in the whole family cannot slow a scan down much. */
  private static final int MANY_TOMBSTONES = 64;

  /** A busy group keeps deletions in its buffer, until they would free so much of the disk. */
  private static final long MOST_UNWRITTEN_GARBAGE_BYTES = 16 << 20;

  /** Up to this rate, lookups take a hundredth of a core. */
  private static final int BUSY_PUTS_PER_SECOND = 1000;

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
  private final EmptyRanges empty = new EmptyRanges();

  /** The batches in the buffer have deleted this. */
  private Garbage.Amount unwritten = Garbage.Amount.NONE;

  /** Values have shrunk by so many bytes, beyond what others have grown since. */
  private long shrunkBytes;

  private volatile RocksFamily own;
  private ColumnFamilyHandle family;
  private FamilyWriter writer;
  private WriteBuffer buffer;
  private Optional<RocksStaging> staging = Optional.empty();
  private Optional<AppliedPoint> staged;
  private long flushStartedAt;

  RocksStateStore(
      String group, RocksStores stores, RocksDB database, RocksFamilies families, StateRules rules)
      throws RocksDBException {
    super(rules, BUSY_PUTS_PER_SECOND);
    this.group = group;
    this.stores = stores;
    this.database = database;
    this.calls = stores.calls();
    this.families = families;
    this.stagedFiles = stores.sortedFiles().staged(group, rules.loads());
    use(families.current(group));
    this.known = new ExistingKeyCache(stores.existingKeys());
    this.small = new SmallRecordCache(stores.smallRecords());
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
    return buffer.isEmpty() ? snapshotOf(new Salvage(database, own)) : snapshot();
  }

  private void use(RocksFamily next) {
    next.use();
    own = next;
    family = next.handle();
    writer = new FamilyWriter(stores, database, next, unlogged);
    buffer = new WriteBuffer(writer, this::countGarbage);
  }

  @Override
  protected void expectLoad() {
    buffer.expectLoad();
  }

  @Override
  protected void write(Progress next, StateBatch batch) {
    Map<ByteBuffer, Optional<byte[]>> changed = batch.changed();
    changed.put(ByteBuffer.wrap(RecordLayout.PROGRESS_KEY), Optional.of(next.encoded()));
    boolean isBuffered = false;
    try {
      if (batch.adoption().isPresent()) adopt(changed, batch.adoption().get());
      // A file takes one value after the other, while a memtable needs all of them in memory twice.
      else if (!batch.borrowers().isEmpty()) writeToFiles(changed, batch::complete);
      else isBuffered = buffer.add(changed);
    } catch (RocksDBException failed) {
      throw writeFailure("cannot apply through entry " + next.applied().index(), failed);
    }
    if (batch.hasEvents()) own.markEvents();
    unwritten = unwritten.plus(remember(batch));
    if (!isBuffered) countGarbage();
  }

  private void writeToFiles(
      Map<ByteBuffer, Optional<byte[]>> changed, BinaryOperator<byte[]> complete)
      throws RocksDBException {
    buffer.drain();
    writer.toFiles(buffer.tableOf(changed), SortedFiles.Layout.BY_KIND, complete, List.of());
  }

  @Override
  protected StagedRecords stagedRecords() {
    return stagedFiles;
  }

  /** One ingestion has the staged files and the applied index. */
  private void adopt(Map<ByteBuffer, Optional<byte[]>> changed, StagedContent content)
      throws RocksDBException {
    // The buffer may have deletions of the same keys.
    buffer.drain();
    try {
      writer.toFiles(
          buffer.tableOf(changed),
          SortedFiles.Layout.BY_KIND,
          (key, record) -> record,
          stagedFiles.files());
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
      if (value.isPresent()) empty.put(key);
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
      else if (batch.skippedLookups() == 0 && (!batch.hasEvents() || !isOfEvent(key)))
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
    boolean hasMuchGarbage =
        buffer.isLarge()
            ? unwritten.bytes() >= MOST_UNWRITTEN_GARBAGE_BYTES
            : unwritten.isNotable();
    if (hasMuchGarbage || buffer.isTooLargeToKeep()) tryToWriteBuffer();
  }

  private void tryToWriteBuffer() {
    try {
      writeBuffer();
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
    }
  }

  private void writeBuffer() {
    try {
      buffer.drain();
    } catch (RocksDBException failed) {
      throw writeFailure("cannot write through entry " + appliedIndex(), failed);
    }
  }

  @Override
  public byte[] value(byte[] key) {
    Optional<byte[]> buffered = buffer.get(key, Integer.MAX_VALUE);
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
    Optional<byte[]> buffered = buffer.get(key, 0);
    if (buffered != null && buffered.isEmpty()) return false;
    // After a restart the cache is empty, and an acknowledged entry must not meet damage only then.
    boolean isKnown =
        buffered != null || (!own.isDamaged() && known.contains(key)) || kept(key) != null;
    boolean isFound = isKnown || storedHead(key) != null;
    if (isFound) onFound(/* isOnDisk= */ !isKnown);
    return isFound;
  }

  @Override
  public byte[] head(byte[] key) {
    Optional<byte[]> buffered = buffer.get(key, RecordLayout.HEAD_BYTES);
    if (buffered != null) return buffered.orElse(null);
    byte[] kept = kept(key);
    return kept != null ? kept : storedHead(key);
  }

  private byte[] storedHead(byte[] key) {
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
    try (RecordCursor records = between(first, EmptyRanges.after(last))) {
      return records.next();
    }
  }

  @Override
  protected RecordCursor from(byte[] key) {
    return between(key, RecordLayout.afterAll());
  }

  @Override
  protected RecordCursor between(byte[] lower, byte[] upper) {
    return cursor(new KeyRange(lower, upper, false));
  }

  @Override
  protected RecordCursor descending(byte[] lower, byte[] upper) {
    return cursor(new KeyRange(lower, upper, true));
  }

  @Override
  protected RecordCursor lasting(byte[] lower, byte[] upper) {
    KeyRange range = new KeyRange(lower, upper, false);
    return buffer.copiedOver(stored(range, lower), range);
  }

  /** The real time only decides which gaps are remembered, and changes no result. */
  private RecordCursor cursor(KeyRange range) {
    Function<byte[], RecordCursor> open = from -> buffer.over(stored(range, from), range, from);
    return own.garbage().tombstones() + unwritten.tombstones() >= MANY_TOMBSTONES
        ? new GapCursor(
            empty, range.lower(), range.upper(), range.descends(), open, System::nanoTime)
        : open.apply(range.descends() ? range.upper() : empty.skip(range.lower()));
  }

  /**
   * Without a bound, the search for the key after the last one steps over the tombstones of other
   * ranges, and reads a value that may be large or damaged.
   */
  private RecordCursor stored(KeyRange range, byte[] from) {
    Slice upper = new Slice(range.upper());
    ReadOptions bounded = new ReadOptions(scanning).setIterateUpperBound(upper);
    List<AbstractNativeReference> needed = new ArrayList<>(List.of(bounded, upper));
    if (range.descends()) {
      Slice lower = new Slice(range.lower());
      bounded.setIterateLowerBound(lower);
      needed.add(lower);
    }
    RocksIterator records = database.newIterator(family, bounded);
    return new RocksCursor(calls, records, from, range.descends(), this::readFailure)
        .closing(needed.toArray(AbstractNativeReference[]::new));
  }

  @Override
  public long flushedIndex() {
    checkOpen();
    try {
      long flushed = progress(family, persisted).applied().index();
      // No timer follows the last flush, so a group that has come to rest gives its memory back
      // now.
      if (flushed == appliedIndex()) buffer.clear();
      return flushed;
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
    checkOpen();
    try {
      if (buffer.beginIngestion()) return;
    } catch (RocksDBException failed) {
      throw writeFailure("cannot flush", failed);
    }
    // A tolerant RocksDB does not repeat a flush that has failed.
    if (flushStartedAt > flushedIndex() && !stores.damage().isTolerant()) return;
    if (flush(starting)) flushStartedAt = appliedIndex();
    buffer.onFlush();
    own.countFlush();
  }

  @Override
  public boolean gainsByLaterFlush() {
    return buffer.isLarge();
  }

  /**
   * Returns false if RocksDB has stopped all writes: it then refuses a flush that does not wait.
   */
  private boolean flush(FlushOptions options) {
    checkOpen();
    try {
      buffer.drain();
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
      return files.familyBytes() - files.garbageBytes() + unflushed + buffer.bytes();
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
      buffer.close();
      use(next);
      former.leave();
      forgetCaches();
      if (!next.isDamaged()) stores.damage().remove(group);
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
    letGo();
    stores.giveBack(group);
  }

  private void letGo() {
    buffer.close();
    closeDeduplicator();
    List.of(unlogged, reading, scanning, persisted, waiting, starting)
        .forEach(AbstractNativeReference::close);
    own.leave();
  }

  private Progress progress(ColumnFamilyHandle family, ReadOptions options)
      throws RocksDBException {
    byte[] stored = calls.get(() -> database.get(family, options, RecordLayout.PROGRESS_KEY));
    return stored == null ? Progress.START : Progress.decode(stored);
  }
}
