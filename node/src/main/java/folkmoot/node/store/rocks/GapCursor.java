package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Reads a range in either direction, and jumps over the {@link EmptyRanges} in it. A step that
 * takes long has passed many tombstones, so it becomes such a range. The time decides only what is
 * remembered, and never what is read.
 */
final class GapCursor implements RecordCursor {
  /** RocksDB passes about a thousand tombstones in this time. */
  private static final long SLOW_NANOS = 200_000;

  private final EmptyRanges empty;
  private final boolean descends;
  private final byte[] end;
  private final RecordCursor records;
  private final long changes;
  private final LongSupplier nanos;

  /** The next record is this key or a later one. In a descent it is below this key. */
  private byte[] edge;

  private long beganNanos;

  private byte[] key;

  /**
   * Begins at one end of the keys from {@code lower} up to, but without, {@code upper}.
   *
   * @param open returns a cursor within these bounds that begins at a key
   */
  GapCursor(
      EmptyRanges empty,
      byte[] lower,
      byte[] upper,
      boolean descends,
      Function<byte[], RecordCursor> open,
      LongSupplier nanos) {
    this.nanos = nanos;
    // The first step always counts, since the next read of a queue begins at the same key.
    this.beganNanos = nanos.getAsLong() - SLOW_NANOS;
    this.empty = empty;
    this.changes = empty.changes();
    this.descends = descends;
    this.end = descends ? lower : upper;
    this.edge = beyondGap(descends ? upper : lower);
    this.records = open.apply(edge);
  }

  /** Its iterator shows the family as it was, and the ranges describe it as it is. */
  private boolean isCurrent() {
    return empty.changes() == changes;
  }

  private byte[] beyondGap(byte[] from) {
    if (!isCurrent()) return from;
    return descends ? empty.skipDown(from) : empty.skip(from);
  }

  @Override
  public void seek(byte[] from) {
    beganNanos = nanos.getAsLong();
    key = null;
    edge = descends ? EmptyRanges.after(from) : from;
    records.seek(from);
  }

  @Override
  public boolean next() {
    if (key != null) leave(key);
    boolean isFound = records.next();
    key = isFound ? records.key() : null;
    if (nanos.getAsLong() - beganNanos >= SLOW_NANOS && isCurrent()) {
      if (descends) empty.add(isFound ? EmptyRanges.after(key) : end, edge);
      else empty.add(edge, isFound ? key : end);
    }
    return isFound;
  }

  /** No record has the first key of a gap, so a descent that seeks it finds the next one below. */
  private void leave(byte[] last) {
    beganNanos = nanos.getAsLong();
    byte[] beside = descends ? last : EmptyRanges.after(last);
    edge = beyondGap(beside);
    if (!Arrays.equals(edge, beside)) records.seek(edge);
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return records.value();
  }

  @Override
  public void close() {
    records.close();
  }
}
