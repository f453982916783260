package folkmoot.node.store.rocks;

import folkmoot.node.store.RecordCursor;

/** Shows older records with the changes of a table. Both cursors have the same direction. */
final class MergedCursor implements RecordCursor {
  private final TableCursor changes;
  private final RecordCursor older;
  private final Runnable onClose;

  /** It is null after the last of the older records. */
  private byte[] olderKey;

  private boolean hasChange;
  private boolean isAtChange = true;
  private boolean isAtOlder = true;

  MergedCursor(TableCursor changes, RecordCursor older, Runnable onClose) {
    this.changes = changes;
    this.older = older;
    this.onClose = onClose;
  }

  @Override
  public void seek(byte[] from) {
    changes.seek(from);
    older.seek(from);
    isAtChange = true;
    isAtOlder = true;
  }

  @Override
  public boolean next() {
    do {
      if (isAtChange) hasChange = changes.next();
      if (isAtOlder) olderKey = older.next() ? older.key() : null;
      int order = compare();
      isAtChange = hasChange && order <= 0;
      isAtOlder = olderKey != null && order >= 0;
    } while (isAtChange && changes.isAtDeletion());
    return isAtChange || isAtOlder;
  }

  /** Is negative if the change comes first, and positive if the older record does. */
  private int compare() {
    if (!hasChange) return 1;
    return olderKey == null ? -1 : changes.compareTo(olderKey);
  }

  @Override
  public byte[] key() {
    return isAtOlder ? olderKey : changes.key();
  }

  @Override
  public byte[] value() {
    return isAtChange ? changes.value() : older.value();
  }

  @Override
  public void close() {
    older.close();
    onClose.run();
  }
}
