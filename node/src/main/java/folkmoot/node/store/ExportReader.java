package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.store.ContentHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/** Reads what a backup keeps of a state: the keys of users, then the markers of saga steps. */
public final class ExportReader {
  private static final byte[] MARKERS = RecordLayout.marker("");

  /** Each gap takes a search, so a page has only a few. */
  private static final int GAP_BYTES = ExportRequest.PAGE_BYTES / 8;

  /**
   * Limits a page. A larger one may also have more records.
   *
   * @param logTime records that have expired by then are left out
   */
  public record Bounds(long logTime, int bytes) {
    int records() {
      return bytes / ExportRequest.PAGE_BYTES * ExportRequest.PAGE_RECORDS;
    }
  }

  private ExportReader() {}

  /** See {@link StateSnapshot#export}. */
  public static ExportPage page(RecordCursor records, long index, String from, Bounds bounds) {
    List<BackupRecord> page = new ArrayList<>();
    String next = walk(records, from, bounds, (key, stored) -> page.add(record(key, stored)));
    return new ExportPage(ExportPage.Status.READ, index, next, page);
  }

  /** Hashes keys, versions, expiry times and values. The hashes of all pages are to be added. */
  static ExportPage hash(RecordCursor records, long index, String from, Bounds bounds) {
    LongAdder sum = new LongAdder();
    String next =
        walk(records, from, bounds, (key, stored) -> sum.add(ContentHash.of(key, stored)));
    return ExportPage.ofHash(index, next, sum.sum());
  }

  /** Visits the records of one page that have not expired, and returns where the next begins. */
  private static String walk(
      RecordCursor records, String from, Bounds bounds, BiConsumer<byte[], byte[]> visitor) {
    byte[] start = HexFormat.of().parseHex(from);
    int visited = 0;
    long bytes = 0;
    for (byte[] prefix : List.of(RecordLayout.FIRST_USER_KEY, MARKERS)) {
      records.seek(Arrays.compareUnsigned(start, prefix) > 0 ? start : prefix);
      while (records.next()) {
        byte[] key = records.key();
        if (!RecordLayout.startsWith(key, prefix)) break;
        byte[] stored = records.value();
        bytes += RecordLayout.isGap(stored) ? GAP_BYTES : key.length + stored.length;
        if (visited == bounds.records() || (visited > 0 && bytes > bounds.bytes()))
          return HexFormat.of().formatHex(key);
        visited++;
        if (RecordLayout.until(stored) > bounds.logTime()) visitor.accept(key, stored);
      }
    }
    return ExportRequest.END;
  }

  private static String gap(byte[] first, byte[] end) {
    if (!RecordLayout.isUserKey(first)) return "markers of saga steps";
    if (Arrays.equals(end, Arrays.copyOf(first, first.length + 1)))
      return "the key " + quoted(first);
    return "any keys "
        + (first[first.length - 1] == 0 ? "after " : "from ")
        + quoted(first)
        + (RecordLayout.isUserKey(end) ? " up to " + quoted(end) : " up to the last");
  }

  /** A bound of a gap may end with bytes that are no text. */
  private static String quoted(byte[] bound) {
    return "'" + RecordLayout.userKeyText(bound).replaceFirst("[\\x00\\uFFFD]+$", "") + "'";
  }

  private static BackupRecord record(byte[] key, byte[] stored) {
    if (RecordLayout.isGap(stored))
      return BackupRecord.gap(gap(key, RecordLayout.versioned(stored).value()));
    long until = RecordLayout.until(stored);
    long expiresAt = until == RecordLayout.NEVER ? 0 : until;
    if (RecordLayout.isUserKey(key))
      return new BackupRecord(
          RecordLayout.userKeyText(key), "", RecordLayout.versioned(stored).value(), expiresAt);
    String name = new String(key, MARKERS.length, key.length - MARKERS.length, UTF_8);
    return new BackupRecord(
        name, BackupRecord.MARKER, Counters.encode(RecordLayout.version(stored)), expiresAt);
  }
}
