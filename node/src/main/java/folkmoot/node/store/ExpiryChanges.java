package folkmoot.node.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** What is to expire first, with what a batch has added and taken away. */
final class ExpiryChanges {
  /** The entries of one batch are about so far apart. */
  private static final long AHEAD_MILLIS = 10;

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

  /**
   * The first, if there is any.
   *
   * @param from nothing before it is left
   */
  Optional<byte[]> first(byte[] from, long nowMillis) {
    Optional<byte[]> added =
        changes.tailMap(from).entrySet().stream()
            .filter(Map.Entry::getValue)
            .findFirst()
            .map(Map.Entry::getKey);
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

  /** A seek costs as much as many steps, so it reads all that is over, and one more. */
  private void readAhead(byte[] from, long nowMillis) {
    try (RecordCursor records = before.apply(from)) {
      while (records.next() && RecordLayout.isExpiry(records.key())) {
        byte[] expiry = records.key();
        if (!changes.getOrDefault(expiry, true)) continue;
        ahead.add(expiry);
        if (ahead.size() == Expiries.MOST
            || RecordLayout.expiresAt(expiry) > nowMillis + AHEAD_MILLIS) return;
      }
      hasReadAll = true;
    }
  }
}
