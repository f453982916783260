package folkmoot.protocol.data;

/**
 * Decides the base of the versions of a group: a version is the index of its entry plus the base.
 *
 * <p>The base is 0 until the data of a keyspace name is replaced, by a recovery, a restore, or a
 * drop and a creation. The indices of the former log are then used again, but its versions are not.
 * A new base applies to all keys, also to those that stay: a survivor may commit entries at indices
 * at which the lost majority had committed others.
 *
 * <p>The new data also lack the idempotency keys and receipts of the old. An odd base, in the
 * catalog or in an entry, therefore makes the group refuse all earlier stamps. The bases that
 * releases before 1.0.0 have stored are even.
 */
public final class VersionRule {
  /** No clock gives a higher base. So versions stay below 2^53, which every JSON reader holds. */
  public static final long MAX_BASE = 8_000_000_000_000_000L;

  /** This base only refuses earlier stamps, and leaves the versions as they are. */
  public static final long ONLY_STAMPS = 1;

  /** The least distance from the versions that a log knows of, in case a clock is behind. */
  private static final long MIN_STEP = 1_000_000;

  private VersionRule() {}

  /** Returns a base from the clock. No group writes an entry each microsecond. */
  public static long baseAt(long wallMillis) {
    return Math.clamp(wallMillis, 1, MAX_BASE / 1000) * 1000;
  }

  /** Returns a base next to this one that also refuses earlier stamps. */
  public static long refusingStamps(long base) {
    return Math.min(base, MAX_BASE - 1) | 1;
  }

  public static boolean refusesStamps(long base) {
    return base % 2 == 1;
  }

  /** Returns the base after the entry at {@code index}, which asks for {@code wanted}. */
  public static long rebased(long base, long index, long wanted) {
    return wanted == ONLY_STAMPS ? base : Math.max(wanted, base + index + MIN_STEP);
  }
}
