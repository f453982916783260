package folkmoot.node.store.rocks;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rocksdb.TableProperties;

/**
 * Estimates what was deleted in a column family since the {@link Reclaimer} compacted it. Any
 * thread may call it.
 */
final class Garbage {
  /**
   * @param bytes of the values that are gone
   * @param tombstones the marks of deleted keys
   */
  record Amount(long bytes, long tombstones) {
    static final Amount NONE = new Amount(0, 0);

    /** A tombstone takes little space, but every scan steps over it. */
    private static final int TOMBSTONE_WEIGHT = 1 << 10;

    private static final int LEAST_WEIGHT = 256 << 10;

    /** RocksDB compacts a larger family in steps, and frees the input of each. */
    private static final long LARGEST_STEP_BYTES = 2L << 30;

    Amount plus(Amount other) {
      return new Amount(bytes + other.bytes, tombstones + other.tombstones);
    }

    boolean isNotable() {
      return weight() >= LEAST_WEIGHT;
    }

    /**
     * Returns true if the disk has room for a copy of what remains.
     *
     * @param hasSnapshot an open snapshot keeps the input of all steps
     */
    boolean fits(long storedBytes, long usableBytes, boolean hasSnapshot) {
      long remaining = storedBytes - bytes;
      return (hasSnapshot ? remaining : Math.min(remaining, LARGEST_STEP_BYTES)) < usableBytes;
    }

    /** Returns true if this is a large part of the family or of the free space. */
    boolean isWorthRewriting(long storedBytes, long usableBytes) {
      return weight() >= storedBytes / 5 || bytes >= usableBytes / 64;
    }

    private long weight() {
      return bytes + tombstones * TOMBSTONE_WEIGHT;
    }
  }

  /** A deleted range of keys, and about how much it held. */
  record DeletedRange(SyncedRocks.Range keys, long bytes) {
    Amount amount() {
      return new Amount(bytes, 1);
    }
  }

  /** A range of this size is compacted on its own, whatever the size of the family. */
  private static final int LARGE_RANGE_BYTES = 1 << 20;

  /** While deletes go on, a compaction is put off so often. */
  private static final int MOST_DELAYS = 30;

  private final SortedMap<byte[], DeletedRange> ranges = new TreeMap<>(Arrays::compareUnsigned);
  private Amount amount = Amount.NONE;
  private Amount lastSeen = Amount.NONE;
  private int delays;
  private boolean isRecovered;

  synchronized void add(Amount deleted) {
    amount = amount.plus(deleted);
  }

  synchronized void add(DeletedRange deleted) {
    add(deleted.amount());
    if (deleted.bytes() >= LARGE_RANGE_BYTES) ranges.put(deleted.keys().from(), deleted);
  }

  /** Returns the amount if it is notable, and has stopped growing or has waited long enough. */
  synchronized Optional<Amount> due() {
    boolean grows = !amount.equals(lastSeen);
    lastSeen = amount;
    if (!amount.isNotable() || (grows && ++delays < MOST_DELAYS)) return Optional.empty();
    delays = 0;
    return Optional.of(amount);
  }

  synchronized long tombstones() {
    return amount.tombstones();
  }

  synchronized List<DeletedRange> ranges() {
    return List.copyOf(ranges.values());
  }

  synchronized void reclaimed(Amount gone, List<DeletedRange> goneRanges) {
    add(new Amount(-gone.bytes(), -gone.tombstones()));
    goneRanges.forEach(range -> ranges.remove(range.keys().from(), range));
  }

  synchronized boolean isRecovered() {
    return isRecovered;
  }

  /**
   * Adds what the files say of deletes before the database was opened. Each counts as a value of
   * average size, and a range as all of them.
   */
  synchronized void recover(Collection<TableProperties> files, long blobBytes) {
    isRecovered = true;
    long bytes = blobBytes + files.stream().mapToLong(TableProperties::getDataSize).sum();
    long tombstones = files.stream().mapToLong(TableProperties::getNumDeletions).sum();
    long values = files.stream().mapToLong(TableProperties::getNumEntries).sum() - tombstones;
    boolean hasRanges = files.stream().anyMatch(file -> file.getNumRangeDeletions() > 0);
    long gone = hasRanges || tombstones >= values ? bytes : bytes / values * tombstones;
    add(new Amount(gone, tombstones));
  }
}
