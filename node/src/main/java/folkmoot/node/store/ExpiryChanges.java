package folkmoot.node.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds what expires first, with what the present batch has added and removed. It keeps the next
 * few stored records from batch to batch, since with many groups a batch has only one entry.
 */
final class ExpiryChanges {
  /** The entries of one batch are about so far apart. */
  private static final long AHEAD_MILLIS = 10;

  /** Limits the records that are read for later batches, in time and in heap. */
  private static final long KEPT_MILLIS = 1000;

  private static final int KEPT_BYTES = 2048;
  private static final int OVERHEAD_BYTES = 24;

  private final Function<byte[], RecordCursor> before;

  /** True for what was added, false for what was taken away. */
  private final TreeMap<byte[], Boolean> changes = new TreeMap<>(Arrays::compareUnsigned);

  /** The next stored records, in their order. */
  private final Deque<byte[]> ahead = new ArrayDeque<>();

  private boolean hasReadAll;

  ExpiryChanges(Function<byte[], RecordCursor> before) {
    this.before = before;
  }

  void added(byte[] expiry) {
    changes.put(expiry, true);
  }

  void removed(byte[] expiry) {
    changes.put(expiry, false);
  }

  /** The batch is stored. Keeps the records before the first one that it may have added. */
  void onWritten(boolean hasAdoption) {
    hasReadAll = false;
    if (hasAdoption) ahead.clear();
    if (changes.isEmpty() && ahead.isEmpty()) return;
    byte[] added = firstAdded(RecordLayout.firstExpiry()).orElse(null);
    int bytes = 0;
    for (int left = ahead.size(); left > 0; left--) {
      byte[] expiry = ahead.remove();
      if (changes.containsKey(expiry)) continue;
      bytes += expiry.length + OVERHEAD_BYTES;
      if (bytes <= KEPT_BYTES && (added == null || Arrays.compareUnsigned(expiry, added) < 0))
        ahead.add(expiry);
    }
    changes.clear();
  }

  private Optional<byte[]> firstAdded(byte[] from) {
    for (Map.Entry<byte[], Boolean> change : changes.tailMap(from).entrySet())
      if (change.getValue()) return Optional.of(change.getKey());
    return Optional.empty();
  }

  /**
   * The first, if there is any.
   *
   * @param from nothing before it is left
   */
  Optional<byte[]> first(byte[] from, long nowMillis) {
    Optional<byte[]> added = firstAdded(from);
    Optional<byte[]> there = firstBefore(from, nowMillis);
    if (added.isEmpty() || there.isEmpty()) return added.or(() -> there);
    return Arrays.compareUnsigned(added.get(), there.get()) < 0 ? added : there;
  }

  private Optional<byte[]> firstBefore(byte[] from, long nowMillis) {
    for (byte[] next = from; ; ) {
      while (!ahead.isEmpty() && !changes.getOrDefault(ahead.peek(), true)) next = ahead.remove();
      if (!ahead.isEmpty() || hasReadAll) return Optional.ofNullable(ahead.peek());
      readAhead(next, nowMillis);
    }
  }

  /** A seek costs as much as many steps, so it reads all that is over, and some more. */
  private void readAhead(byte[] from, long nowMillis) {
    int bytes = 0;
    try (RecordCursor records = before.apply(from)) {
      while (records.next() && RecordLayout.isExpiry(records.key())) {
        byte[] expiry = records.key();
        if (!changes.getOrDefault(expiry, true)) continue;
        ahead.add(expiry);
        bytes += expiry.length + OVERHEAD_BYTES;
        long horizon = nowMillis + (bytes < KEPT_BYTES ? KEPT_MILLIS : AHEAD_MILLIS);
        if (ahead.size() == Expiries.MOST || RecordLayout.expiresAt(expiry) > horizon) return;
      }
      hasReadAll = true;
    }
  }
}
