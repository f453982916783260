package folkmoot.protocol.backup;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.Internal;
import folkmoot.protocol.data.ScanRange;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Answers an {@link ExportRequest}. It is the only item of the scan, with its fields as a {@link
 * ByteWriter} writes them.
 *
 * @param index of the last entry in the snapshot
 * @param next where the next page begins
 */
public record ExportPage(Status status, long index, String next, List<BackupRecord> records) {
  /** The encoded form has the ordinal. */
  public enum Status {
    READ,
    /** Too many snapshots are open. */
    BUSY,
    /** The snapshot is not open at this replica. */
    LOST
  }

  public static ExportPage empty(Status status, long index) {
    return new ExportPage(status, index, ExportRequest.END, List.of());
  }

  /** Returns a page whose only record is a hash. */
  public static ExportPage ofHash(long index, String next, long hash) {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    return new ExportPage(
        Status.READ, index, next, List.of(new BackupRecord("hash", "", bytes, 0)));
  }

  public long hash() {
    return ByteBuffer.wrap(records.get(0).value()).getLong();
  }

  public ScanRange.Item asItem() {
    ByteWriter into = new ByteWriter(next.length() + roughBytes(records));
    into.code(status.ordinal()).number(index).text(next);
    into.list(
        records,
        each -> into.text(each.key()).text(each.type()).block(each.value()).bits(each.expiresAt()));
    return new ScanRange.Item("page", 0, into.toBytes());
  }

  /** Returns a size that most encodings of these records do not exceed. */
  @Internal
  public static int roughBytes(List<BackupRecord> records) {
    int bytes = 1024;
    for (BackupRecord each : records) bytes += 24 + each.key().length() + each.value().length;
    return bytes;
  }

  public static ExportPage of(ScanRange.Item item) {
    return ByteReader.readAll(
        item.value(),
        from ->
            new ExportPage(
                from.oneOf(Status.values()),
                from.number(),
                from.text(),
                from.list(() -> record(from))));
  }

  private static BackupRecord record(ByteReader from) {
    return new BackupRecord(from.text(), from.text(), from.block(), from.bits());
  }
}
