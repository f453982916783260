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
    List<BackupRecord> missing = new ArrayList<>(key.wanted());
    for (BackupRecord present : key.present()) {
      Optional<BackupRecord> same =
          missing.stream().filter(wanted -> isSame(wanted, present)).findFirst();
      if (same.isEmpty()) return Optional.empty();
      missing.remove(same.get());
    }
    return Optional.of(missing);
  }

  /** A time of expiry moves a little, since it travels through the log as a TTL. */
  private static boolean isSame(BackupRecord one, BackupRecord other) {
    return Arrays.equals(one.value(), other.value())
        && (one.expiresAt() == 0) == (other.expiresAt() == 0);
  }
}
