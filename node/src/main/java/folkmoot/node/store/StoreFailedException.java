package folkmoot.node.store;

import folkmoot.protocol.Internal;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The disk under a store, or what is on it, failed. Nobody can say what was kept, so whoever uses
 * the store stops, and it is opened anew from the disk.
 */
public final class StoreFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private enum Kind {
    FAILURE,
    NO_ROOM,
    DAMAGE
  }

  private final Kind kind;

  /** Null unless the damage is known to be in the state of one group. */
  private String storage;

  public StoreFailedException(String message, Throwable cause) {
    this(message, cause, Kind.FAILURE);
  }

  private StoreFailedException(String message, Throwable cause, Kind kind) {
    super(message, cause);
    this.kind = kind;
  }

  /** Nothing of it was done, for want of room; all that was there still is. */
  public static StoreFailedException forWantOfRoom(String message, Throwable cause) {
    return new StoreFailedException(message, cause, Kind.NO_ROOM);
  }

  /** What is on the disk is not what was written: no opening of it brings that back. */
  public static StoreFailedException forDamage(String message, Throwable cause) {
    return new StoreFailedException(message, cause, Kind.DAMAGE);
  }

  /** True if it may be tried again when there is room. */
  public boolean isForWantOfRoom() {
    return kind == Kind.NO_ROOM;
  }

  /** Notes the storage name of the state that is damaged. */
  @Internal
  public StoreFailedException in(String damagedStorage) {
    storage = damagedStorage;
    return this;
  }

  /** Returns the storage name of the state whose damage has caused a failure, if that is known. */
  @Internal
  public static Optional<String> damagedStorage(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof StoreFailedException failed) return Optional.ofNullable(failed.storage);
    return Optional.empty();
  }

  /** Returns true if damage is among the causes of a failure. */
  @Internal
  public static boolean isCausedByDamage(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof StoreFailedException failed) return failed.isForDamage();
    return false;
  }

  /** Returns true if the disk does not have what was written. */
  public boolean isForDamage() {
    return kind == Kind.DAMAGE;
  }

  /** Returns another result if a read meets damage, which its store has then noted for repair. */
  @Internal
  public static <T> T unlessDamaged(Supplier<T> read, Supplier<T> otherwise) {
    try {
      return read.get();
    } catch (StoreFailedException failed) {
      if (failed.storage == null) throw failed;
      return otherwise.get();
    }
  }
}
