package folkmoot.protocol.backup;

import folkmoot.protocol.Internal;

/**
 * Holds one value of one key.
 *
 * @param type a CRDT type or {@link #MARKER}; empty for a plain value
 * @param expiresAt in milliseconds since 1970; 0 for never
 */
public record BackupRecord(String key, String type, byte[] value, long expiresAt) {
  /** The type of the hidden marker of a saga step. Markers follow all keys of their partition. */
  public static final String MARKER = "saga_marker";

  /** The type of a record that stands for damaged data. Its key names them in words. */
  @Internal public static final String GAP = "gap";

  public BackupRecord(String key, byte[] value) {
    this(key, "", value, 0);
  }

  @Internal
  public static BackupRecord gap(String description) {
    return new BackupRecord(description, GAP, new byte[0], 0);
  }

  public boolean isMarker() {
    return type.equals(MARKER);
  }

  public boolean isExpiredAt(long millis) {
    return expiresAt != 0 && expiresAt <= millis;
  }

  public BackupRecord withValue(byte[] other) {
    return new BackupRecord(key, type, other, expiresAt);
  }
}
