package folkmoot.node.store.rocks;

import folkmoot.node.health.Quota;
import folkmoot.node.store.StoreFailedException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * What a failure of RocksDB says of the disk. It verifies a checksum of each block it reads, of
 * each record of its manifest, and at the opening the size of each file; a checksum that is wrong
 * is a {@code Corruption}, a file that is gone mostly an {@code IOError}.
 *
 * <p>The texts of the operating system are in its language, so they serve only to recognise a
 * quota.
 */
final class RocksFailure {
  private RocksFailure() {}

  static StoreFailedException of(String what, RocksDBException cause) {
    String message = what + ": " + cause.getMessage();
    if (isDamage(cause)) return StoreFailedException.forDamage(message, cause);
    if (isWantOfRoom(cause)) return StoreFailedException.forWantOfRoom(message, cause);
    return new StoreFailedException(message, cause);
  }

  /** Returns true if the call may succeed when flushes and compactions have caught up. */
  static boolean isWriteStall(RocksDBException cause) {
    return cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.TryAgain;
  }

  private static boolean isDamage(RocksDBException cause) {
    Status status = cause.getStatus();
    if (status == null) return false;
    return status.getCode() == Status.Code.Corruption
        || isMissingFile(status)
        || isUnreadable(status);
  }

  /** RocksDB begins with these words when an open file cannot be read, as on a bad sector. */
  private static boolean isUnreadable(Status status) {
    return status.getCode() == Status.Code.IOError
        && String.valueOf(status.getState()).startsWith("While pread");
  }

  /**
   * RocksDB gives ENOENT a subcode, {@code kPathNotFound}, that its Java part does not know and
   * calls undefined. Of an {@code IOError} of a POSIX file system no other is.
   */
  private static boolean isMissingFile(Status status) {
    return status.getCode() == Status.Code.IOError
        && status.getSubCode() == Status.SubCode.Undefined;
  }

  /**
   * RocksDB takes its background error back by itself when there is room again, but for a quota.
   */
  static boolean isWantOfRoom(RocksDBException cause) {
    Status status = cause.getStatus();
    return (status != null && status.getSubCode() == Status.SubCode.NoSpace) || isQuota(cause);
  }

  static boolean isQuota(RocksDBException cause) {
    Status status = cause.getStatus();
    return status != null
        && status.getCode() == Status.Code.IOError
        && Quota.isExceededIn(String.valueOf(status.getState()));
  }
}
