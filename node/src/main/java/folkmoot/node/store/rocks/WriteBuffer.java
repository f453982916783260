package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Holds whole batches that are applied, but not yet in RocksDB. A crash loses them as it loses a
 * memtable, and the log has both.
 *
 * <p>A quiet group has a small table, which soon goes into the memtable. Every batch changes the
 * same few records, such as the applied index, and of many small batches these are written once.
 *
 * <p>A busy group has a large table instead of a memtable. When that is full, an {@link Ingestion}
 * sorts it once and makes a file of it, while the next table takes the batches. RocksDB gets the
 * tables strictly in their order.
 */
final class WriteBuffer implements AutoCloseable {
  /** A group is busy if it writes so many records between two flushes, or if it is loaded. */
  static final int BUSY_RECORDS = 4096;

  /** A small table takes so much for a moment, so that clients do not wait for RocksDB. */
  private static final int MOST_SMALL_BYTES = 128 << 10;

  /** The keys and the largest values of a large table are in the heap. */
  private static final int MOST_HEAP_BYTES = 4 << 20;

  /** For a smaller batch of a load, the syncs of a file cost more than the memtable does. */
  private static final int LEAST_FILE_BYTES = 256 << 10;

  private record Size(long bytes, long inHeap) {
    static Size of(Map<ByteBuffer, Optional<byte[]>> batch) {
      long inHeap = 0;
      long outside = 0;
      for (var record : batch.entrySet()) {
        int length = record.getValue().isPresent() ? record.getValue().get().length : 0;
        inHeap += RecordTable.RECORD_BYTES + record.getKey().remaining();
        if (length > ValueBlocks.LARGEST_VALUE) inHeap += length;
        else outside += length;
      }
      return new Size(inHeap + outside, inHeap);
    }
  }

  private final FamilyWriter writer;
  private final BufferMemory memory;
  private final KeyHash hash;
  private final BackgroundThread background;
  private final Runnable onWritten;
  private RecordTable active;

  /** It has the table before the active one, and is null once RocksDB has that. */
  private Ingestion ingestion;

  /** An empty table with large arrays, or null. */
  private RecordTable spare;

  private long recordsSinceFlush;
  private boolean isBusy;
  private boolean isLoading;

  /**
   * @param onWritten is called when all batches so far are in RocksDB, or on their way into it
   */
  WriteBuffer(FamilyWriter writer, Runnable onWritten) {
    this.writer = writer;
    this.memory = writer.stores().bufferMemory();
    this.hash = writer.stores().keyHash();
    this.background = writer.stores().ingestions();
    this.onWritten = onWritten;
    this.active = new RecordTable(hash);
    memory.countOpen(1);
  }

  boolean isEmpty() {
    return active.isEmpty() && ingestion == null;
  }

  boolean isLarge() {
    return active.isLarge();
  }

  long bytes() {
    return active.bytes() + (ingestion == null ? 0 : ingestion.table().bytes());
  }

  boolean isTooLargeToKeep() {
    return !isLarge() && active.bytes() > memory.smallShare();
  }

  /** The batches until the next flush have many new keys. */
  void expectLoad() {
    isLoading = true;
    setBusy(true);
  }

  /**
   * Takes a batch, or writes it behind the earlier ones. If this fails, it has taken nothing.
   *
   * @return true if the batch is in the buffer
   */
  boolean add(Map<ByteBuffer, Optional<byte[]>> batch) throws RocksDBException {
    if (ingestion != null && ingestion.isOver()) finishIngestion();
    Size size = Size.of(batch);
    if (!fits(size)) finishIngestion();
    if (!fits(size)) passTableOn();
    if (!fits(size)) finishIngestion();
    if (fits(size)) {
      active.putAll(batch);
      if (isLarge()) countRecords(batch.size());
      return true;
    }
    if (isLoading && size.bytes() >= LEAST_FILE_BYTES)
      writer.toFiles(tableOf(batch), SortedFiles.Layout.BY_KIND);
    else writer.toMemtable(tableOf(batch));
    countRecords(batch.size());
    return false;
  }

  RecordTable tableOf(Map<ByteBuffer, Optional<byte[]>> batch) {
    RecordTable table = new RecordTable(hash);
    table.putAll(batch);
    return table;
  }

  private boolean fits(Size size) {
    if (!isLarge()) return active.bytes() + size.bytes() <= MOST_SMALL_BYTES;
    long share = memory.largeShare();
    return active.bytes() + size.bytes() <= (ingestion == null ? share : share / 3)
        && active.bytesInHeap() + size.inHeap() <= Math.min(MOST_HEAP_BYTES, share / 4);
  }

  /** Returns when RocksDB has all batches. If this fails, the buffer keeps the rest. */
  void drain() throws RocksDBException {
    passTableOn();
    finishIngestion();
  }

  /**
   * Begins to make a file of a large table, unless one is under way.
   *
   * @return false if the latest batches are to be flushed from the memtable instead
   */
  boolean beginIngestion() throws RocksDBException {
    if (ingestion != null && ingestion.isUnderWay()) return true;
    finishIngestion();
    if (!isLarge() || active.isEmpty()) return false;
    passTableOn();
    return true;
  }

  /** Hands the active table to RocksDB, and takes one of the size that the group has earned. */
  private void passTableOn() throws RocksDBException {
    finishIngestion();
    if (!isLarge()) {
      writer.toMemtable(active);
      countRecords(active.size());
      active = new RecordTable(hash);
    } else if (active.isEmpty()) {
      active.close();
      spare = active;
      active = new RecordTable(hash);
    } else {
      SortedFiles.Layout layout =
          isLoading ? SortedFiles.Layout.BY_KIND : SortedFiles.Layout.ONE_FILE;
      ingestion = new Ingestion(active, writer, layout);
      active = new RecordTable(hash);
      background.run(ingestion::runInBackground);
      onFlush();
    }
    onWritten.run();
    if (!isBusy || memory.largeShare() == 0 || writer.needsMemtable()) return;
    active = (spare == null ? active : spare).enlarged();
    spare = null;
  }

  private void finishIngestion() throws RocksDBException {
    if (ingestion == null) return;
    ingestion.finish();
    ingestion.table().close();
    spare = isBusy ? ingestion.table() : null;
    ingestion = null;
  }

  private void countRecords(int records) {
    recordsSinceFlush += records;
    if (recordsSinceFlush >= BUSY_RECORDS) setBusy(true);
  }

  /** A flush has begun. The group stays busy if it has written much since the last one. */
  void onFlush() {
    setBusy(recordsSinceFlush >= BUSY_RECORDS || isLoading);
    recordsSinceFlush = 0;
    isLoading = false;
  }

  private void setBusy(boolean busy) {
    if (busy != isBusy) memory.countBusy(busy ? 1 : -1);
    isBusy = busy;
    if (!busy) spare = null;
  }

  /**
   * Returns null if the buffer knows nothing of a key, and an empty value if it is deleted.
   *
   * @param leastBytes the value may end after so many
   */
  Optional<byte[]> get(byte[] key, int leastBytes) {
    Optional<byte[]> found = active.get(key, leastBytes);
    return found == null && ingestion != null ? ingestion.table().get(key, leastBytes) : found;
  }

  /** Adds the changes of this buffer to a cursor, which must be closed before the next change. */
  RecordCursor over(RecordCursor stored, KeyRange range, byte[] from) {
    RecordCursor older = ingestion == null ? stored : over(stored, ingestion.table(), range, from);
    return over(older, active, range, from);
  }

  private static RecordCursor over(
      RecordCursor older, RecordTable table, KeyRange range, byte[] from) {
    return table.isEmpty()
        ? older
        : new MergedCursor(new TableCursor(table, range, from), older, () -> {});
  }

  /** Adds a copy of the changes to an ascending cursor, which needs no room on the disk. */
  RecordCursor copiedOver(RecordCursor stored, KeyRange range) {
    if (isEmpty()) return stored;
    RecordTable copy = new RecordTable(hash);
    if (isLarge() || ingestion != null) copy.enlarged();
    if (ingestion != null) copy.putAll(ingestion.table(), range.lower(), range.upper());
    copy.putAll(active, range.lower(), range.upper());
    return new MergedCursor(new TableCursor(copy, range, range.lower()), stored, copy::close);
  }

  /** Forgets all batches, and gives the memory back. The group is quiet afterwards. */
  void clear() {
    if (ingestion != null) {
      ingestion.cancel();
      ingestion.table().close();
      ingestion = null;
    }
    active.close();
    active = new RecordTable(hash);
    recordsSinceFlush = 0;
    isLoading = false;
    setBusy(false);
  }

  @Override
  public void close() {
    clear();
    memory.countOpen(-1);
  }
}
