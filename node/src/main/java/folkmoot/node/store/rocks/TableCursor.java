package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;

/**
 * Goes over the changes that a table has in a range, also over its deletions. The table must not
 * change meanwhile. A descent may begin with the upper bound itself.
 */
final class TableCursor implements RecordCursor {
  private final RecordTable table;
  private final KeyRange range;
  private final int step;
  private final int lastKind;
  private int kind;
  private KeyOrder order;
  private int place;

  TableCursor(RecordTable table, KeyRange range, byte[] from) {
    this.table = table;
    this.range = range;
    this.step = range.descends() ? -1 : 1;
    this.lastKind = RecordTable.kindOf(range.descends() ? range.lower() : range.upper());
    seek(from);
  }

  @Override
  public void seek(byte[] from) {
    kind = RecordTable.kindOf(from);
    order = table.sorted(kind);
    place =
        range.descends() ? order.countBelow(EmptyRanges.after(from)) : order.countBelow(from) - 1;
  }

  @Override
  public boolean next() {
    place += step;
    while (place < 0 || place >= order.size()) {
      if ((lastKind - kind) * step <= 0) return false;
      kind += step;
      order = table.sorted(kind);
      place = range.descends() ? order.size() - 1 : 0;
    }
    return range.descends()
        ? table.keys().compare(order.at(place), range.lower()) >= 0
        : table.keys().compare(order.at(place), range.upper()) < 0;
  }

  /** Is negative if this cursor reaches its key before the other key. */
  int compareTo(byte[] other) {
    return Integer.signum(table.keys().compare(order.at(place), other)) * step;
  }

  boolean isAtDeletion() {
    return table.isDeleted(order.at(place));
  }

  @Override
  public byte[] key() {
    return table.keys().get(order.at(place));
  }

  /** Returns null at a deletion. */
  @Override
  public byte[] value() {
    return table.value(order.at(place), Integer.MAX_VALUE);
  }

  @Override
  public void close() {}
}
