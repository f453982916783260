package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.data.Counters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Reads what a backup keeps of a state: the keys of users, then the markers of saga steps. */
final class ExportReader {
  private static final byte[] MARKERS = RecordLayout.marker("");

  private ExportReader() {}

  /** See {@link StateSnapshot#export}. */
  static ExportPage page(RecordCursor records, long index, String from, long logTime) {
    byte[] start = HexFormat.of().parseHex(from);
    List<BackupRecord> page = new ArrayList<>();
    int visited = 0;
    long bytes = 0;
    for (byte[] prefix : List.of(RecordLayout.FIRST_USER_KEY, MARKERS)) {
      records.seek(Arrays.compareUnsigned(start, prefix) > 0 ? start : prefix);
      while (records.next()) {
        byte[] key = records.key();
        if (!RecordLayout.startsWith(key, prefix)) break;
        byte[] stored = records.value();
        bytes += key.length + stored.length;
        if (visited == ExportRequest.PAGE_RECORDS
            || visited > 0 && bytes > ExportRequest.PAGE_BYTES)
          return new ExportPage(ExportPage.Status.READ, index, HexFormat.of().formatHex(key), page);
        visited++;
        BackupRecord record = record(key, stored);
        if (!record.isExpiredAt(logTime)) page.add(record);
      }
    }
    return new ExportPage(ExportPage.Status.READ, index, ExportRequest.END, page);
  }

  private static BackupRecord record(byte[] key, byte[] stored) {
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
