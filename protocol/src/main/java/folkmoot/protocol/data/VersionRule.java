package folkmoot.protocol.data;

/**
 * Decides the base of the versions of a group: a version is the index of its entry plus the base.
 *
 * <p>The base is 0 until the data of a keyspace name is replaced, by a recovery, a restore, or a
 * drop and a creation. The indices of the former log are then used again, but its versions are not.
 * A new base applies to all keys, also to those that stay: a survivor may commit entries at indices
 * at which the lost majority had committed others.
 */
public final class VersionRule {
  /** No clock gives a higher base. So versions stay below 2^53, which every JSON reader holds. */
  public static final long MAX_BASE = 8_000_000_000_000_000L;

  /** The least distance from the versions that a log knows of, in case a clock is behind. */
  private static final long MIN_STEP = 1_000_000;

  private VersionRule() {}

  /** Returns a base from the clock. No group writes an entry each microsecond. */
  public static long baseAt(long wallMillis) {
    return Math.max(1, Math.min(wallMillis, MAX_BASE / 1000)) * 1000;
  }

  /** Returns the base after the entry at {@code index}, which asks for {@code wanted}. */
  public static long rebased(long base, long index, long wanted) {
    return Math.max(wanted, base + index + MIN_STEP);
  }
}
