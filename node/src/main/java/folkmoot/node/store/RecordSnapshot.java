package folkmoot.node.store;

import folkmoot.node.store.RecordLayout.Progress;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Encodes the records of a state as a stream of bytes, big-endian: version 1; applied index and
 * related data 25; for each record, in the order of the keys, length of the key 4, key, length of
 * the value 4, value; at the end -1 in four bytes and the number of records 8. {@link
 * RecordStaging} reads it.
 *
 * <p>All replicas give the same records at the same index, whatever their version of RocksDB. The
 * bytes are the same, too, unless the count of keys lags at one of them.
 */
final class RecordSnapshot implements StateSnapshot {
  static final byte VERSION = 1;
  static final int END = -1;

  private final AppliedPoint point;
  private final RecordCursor records;
  private final long storedBytes;
  private final Consumer<RecordSnapshot> onClose;
  private ByteBuffer next;
  private long count;
  private boolean ended;
  private boolean closed;

  /**
   * @param records the state's, from the first on; closed with this
   */
  RecordSnapshot(
      Progress progress, RecordCursor records, long storedBytes, Consumer<RecordSnapshot> onClose) {
    this.storedBytes = storedBytes;
    this.point = progress.applied();
    this.records = records;
    this.onClose = onClose;
    byte[] head = progress.encoded();
    this.next = ByteBuffer.allocate(1 + head.length).put(VERSION).put(head).flip();
  }

  @Override
  public AppliedPoint point() {
    return point;
  }

  @Override
  public long storedBytes() {
    return storedBytes;
  }

  @Override
  public synchronized Optional<byte[]> read(int maxBytes) {
    if (closed) return Optional.empty();
    byte[] bytes = new byte[maxBytes];
    int filled = 0;
    while (filled < maxBytes && hasMore()) {
      int length = Math.min(maxBytes - filled, next.remaining());
      next.get(bytes, filled, length);
      filled += length;
    }
    return Optional.of(filled == maxBytes ? bytes : Arrays.copyOf(bytes, filled));
  }

  @Override
  public ExportPage export(String from, long logTime) {
    return export(from, logTime, ExportRequest.PAGE_BYTES);
  }

  @Override
  public synchronized ExportPage export(String from, long logTime, int pageBytes) {
    return closed
        ? ExportPage.empty(ExportPage.Status.LOST, 0)
        : ExportReader.page(
            records, point.index(), from, new ExportReader.Bounds(logTime, pageBytes));
  }

  @Override
  public ExportPage hash(String from, long logTime) {
    return hash(from, logTime, ExportRequest.PAGE_BYTES);
  }

  @Override
  public synchronized ExportPage hash(String from, long logTime, int pageBytes) {
    return closed
        ? ExportPage.empty(ExportPage.Status.LOST, 0)
        : ExportReader.hash(
            records, point.index(), from, new ExportReader.Bounds(logTime, pageBytes));
  }

  private boolean hasMore() {
    if (next.hasRemaining()) return true;
    if (ended) return false;
    do ended = !records.next();
    while (!ended && !RecordLayout.isContent(records.key()));
    next = ended ? end() : record(records.key(), records.value());
    return true;
  }

  private ByteBuffer record(byte[] key, byte[] value) {
    count++;
    return ByteBuffer.allocate(8 + key.length + value.length)
        .putInt(key.length)
        .put(key)
        .putInt(value.length)
        .put(value)
        .flip();
  }

  private ByteBuffer end() {
    return ByteBuffer.allocate(12).putInt(END).putLong(count).flip();
  }

  @Override
  public synchronized void close() {
    if (closed) return;
    closed = true;
    records.close();
    onClose.accept(this);
  }
}
