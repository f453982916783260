package folkmoot.node.store.rocks;

import folkmoot.node.store.ExportReader;
import folkmoot.node.store.RecordCursor;
import folkmoot.node.store.RecordLayout;
import folkmoot.node.store.RecordLayout.Progress;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * Reads the intact records of a damaged state, in ascending order. For each range that cannot be
 * read, it yields a {@linkplain RecordLayout#gap gap}.
 *
 * <p>An iterator of RocksDB ends at damage, and does not say at which key. So this searches for
 * both ends of the damage, byte by byte, with iterators that have an upper bound.
 */
final class Salvage implements RecordCursor {
  /** Every key of a record is shorter. */
  private static final int LONGEST_KEY = 1000;

  private static final byte[] AFTER_ALL = {(byte) 0xff};

  private final RocksDB database;
  private final RocksFamily family;
  private final Snapshot snapshot;
  private Optional<RecordCursor> records = Optional.empty();
  private byte[] from = {0};
  private byte[] key;
  private byte[] value;
  private boolean isAtGap;

  /** Takes a snapshot of a family, which the caller keeps in use. */
  Salvage(RocksDB database, RocksFamily family) {
    this.database = database;
    this.family = family;
    this.snapshot = database.getSnapshot();
  }

  /** Reads the state of a group without opening its store. Returns nothing if there is none. */
  static <T> Optional<T> of(
      RocksDB database, RocksFamilies families, String group, Function<Salvage, T> read) {
    Optional<RocksFamily> family;
    try {
      family = families.find(group).filter(RocksFamily::tryUse);
    } catch (RocksDBException failed) {
      throw RocksFailure.of("cannot find the state of " + group, failed);
    }
    if (family.isEmpty()) return Optional.empty();
    try (Salvage state = new Salvage(database, family.get())) {
      return Optional.of(read.apply(state));
    } finally {
      family.get().leave();
    }
  }

  long storedIndex() {
    try {
      byte[] progress = database.get(family.handle(), RecordLayout.PROGRESS_KEY);
      return progress == null ? 0 : Progress.decode(progress).applied().index();
    } catch (RocksDBException damaged) {
      return 0;
    }
  }

  boolean hasGaps() {
    while (next()) if (isAtGap) return true;
    return false;
  }

  /**
   * Expired records are part of it, since the log time may be damaged; a restore leaves them out.
   */
  ExportPage page(String start) {
    return ExportReader.page(
        this, storedIndex(), start, new ExportReader.Bounds(0, ExportRequest.PAGE_BYTES));
  }

  @Override
  public void seek(byte[] first) {
    records.ifPresent(RecordCursor::close);
    records = Optional.empty();
    from = first;
  }

  @Override
  public boolean next() {
    if (Arrays.equals(from, AFTER_ALL)) return false;
    if (records.isEmpty()) records = Optional.of(open(from, AFTER_ALL));
    try {
      return take(records.get());
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
    }
    seek(from);
    byte[] damaged = firstDamaged();
    if (Arrays.compareUnsigned(from, damaged) < 0) {
      try (RecordCursor before = open(from, damaged)) {
        if (take(before)) return true;
      }
    }
    key = damaged;
    from = firstIntactAfter(damaged);
    value = RecordLayout.gap(from);
    isAtGap = true;
    return true;
  }

  private boolean take(RecordCursor cursor) {
    if (!cursor.next()) return false;
    key = cursor.key();
    value = cursor.value();
    isAtGap = false;
    from = extended(key, 0);
    return true;
  }

  /** Returns the highest bound below which the search for the next record meets no damage. */
  private byte[] firstDamaged() {
    return last(
        new byte[0],
        bound -> Arrays.compareUnsigned(bound, from) <= 0 || damageIn(from, bound).isEmpty());
  }

  /** Passes one damaged block after the other, so that intact records between two are found. */
  private byte[] firstIntactAfter(byte[] damaged) {
    byte[] next = damaged;
    do next = firstBeyond(next, damageAt(next));
    while (!Arrays.equals(next, AFTER_ALL) && damageAt(next).isPresent());
    return next;
  }

  /** Tries ever further keys, until one does not meet this damage. */
  private byte[] firstBeyond(byte[] damaged, Optional<String> damage) {
    Predicate<byte[]> meetsIt = each -> damage.isPresent() && damageAt(each).equals(damage);
    byte[] below = damaged;
    if (damaged.length < LONGEST_KEY && !meetsIt.test(extended(damaged, 0)))
      return extended(damaged, 0);
    for (int length = Math.min(damaged.length, LONGEST_KEY - 1); length >= 0; length--) {
      int first = length == damaged.length ? 0 : Byte.toUnsignedInt(damaged[length]) + 1;
      for (int next = first; next <= 0xff; next++) {
        byte[] beyond = extended(Arrays.copyOf(damaged, length), next);
        if (!meetsIt.test(beyond)) {
          byte[] lastDamaged = last(below, meetsIt);
          return lastDamaged.length < LONGEST_KEY ? extended(lastDamaged, 0) : beyond;
        }
        below = beyond;
      }
    }
    return AFTER_ALL;
  }

  /** Returns the highest key with a prefix that passes a test, which all lower keys pass, too. */
  private static byte[] last(byte[] prefix, Predicate<byte[]> passes) {
    byte[] found = prefix;
    while (found.length < LONGEST_KEY && passes.test(extended(found, 0))) {
      int next = 0;
      for (int bit = 0x80; bit > 0; bit >>= 1)
        if (passes.test(extended(found, next | bit))) next |= bit;
      found = extended(found, next);
    }
    return found;
  }

  private Optional<String> damageAt(byte[] one) {
    return damageIn(one, extended(one, 0));
  }

  /**
   * Returns what RocksDB says of the first damage in a range. That names the file and the block.
   */
  private Optional<String> damageIn(byte[] lower, byte[] upper) {
    try (RecordCursor cursor = open(lower, upper)) {
      cursor.next();
      return Optional.empty();
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      return Optional.of(failed.getMessage());
    }
  }

  private RecordCursor open(byte[] lower, byte[] upper) {
    Slice bound = new Slice(upper);
    ReadOptions options = new ReadOptions().setSnapshot(snapshot).setIterateUpperBound(bound);
    return new RocksCursor(
            RocksCalls.UNWATCHED,
            database.newIterator(family.handle(), options),
            lower,
            false,
            RocksFailure::of)
        .closing(options, bound);
  }

  private static byte[] extended(byte[] start, int last) {
    byte[] longer = Arrays.copyOf(start, start.length + 1);
    longer[start.length] = (byte) last;
    return longer;
  }

  boolean isAtGap() {
    return isAtGap;
  }

  /** Returns the least key that it has not passed yet. */
  byte[] rest() {
    return from;
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public void close() {
    records.ifPresent(RecordCursor::close);
    database.releaseSnapshot(snapshot);
  }
}
