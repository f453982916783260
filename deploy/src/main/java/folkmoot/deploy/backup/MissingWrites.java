package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decides which writes turn what a cluster has of a key into what the backup has. No write replaces
 * a value.
 */
final class MissingWrites {
  private MissingWrites() {}

  /**
   * Returns the missing records. Those of a CRDT have the body of an update as their value.
   *
   * @return nothing if the cluster has something that no restore of this backup has written
   */
  static Optional<List<BackupRecord>> of(ExportKind kind, RecordPair key) {
    if (key.wanted().isEmpty()) return Optional.empty();
    if (kind == ExportKind.CRDT) return CrdtUpdates.missing(key.wanted().get(0), key.present());
    if (!key.present().stream().allMatch(present -> has(key.wanted(), present)))
      return Optional.empty();
    // Equal siblings are one value.
    List<BackupRecord> missing = new ArrayList<>();
    for (BackupRecord wanted : key.wanted())
      if (!has(key.present(), wanted) && !has(missing, wanted)) missing.add(wanted);
    return Optional.of(missing);
  }

  private static boolean has(List<BackupRecord> records, BackupRecord record) {
    return records.stream().anyMatch(each -> isSame(each, record));
  }

  /** A time of expiry moves a little, since it travels through the log as a TTL. */
  private static boolean isSame(BackupRecord one, BackupRecord other) {
    return Arrays.equals(one.value(), other.value())
        && (one.expiresAt() == 0) == (other.expiresAt() == 0);
  }
}
