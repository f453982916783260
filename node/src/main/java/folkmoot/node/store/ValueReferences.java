package folkmoot.node.store;

import folkmoot.protocol.store.HistoryPage;
import folkmoot.protocol.watch.Position;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Knows which pages of a {@link ChangeHistory} refer to the value of a key instead of holding a
 * copy. A page gets its copy just before the key changes. Most pages are gone by then.
 */
final class ValueReferences {
  /** The first positions of the pages by the stored keys, with the oldest page first. */
  private final Map<ByteBuffer, Position> pages = new LinkedHashMap<>();

  /** Notes the reference of the newest page. */
  void add(byte[] storedKey, Position page) {
    pages.put(ByteBuffer.wrap(storedKey), page);
  }

  /** Notes that the oldest page is gone, whether or not it had a reference. */
  void removeOldest(Position page) {
    Iterator<Position> oldest = pages.values().iterator();
    if (oldest.hasNext() && oldest.next().equals(page)) oldest.remove();
  }

  /**
   * Copies the value of a key that is about to change into the page that refers to it, if one does.
   */
  void beforeChange(byte[] storedKey, StateBatch records) {
    Position page = pages.isEmpty() ? null : pages.remove(ByteBuffer.wrap(storedKey));
    if (page == null) return;
    byte[] pageKey = RecordLayout.historyPage(page);
    records.setWithValueOf(pageKey, records.value(pageKey).orElseThrow(), storedKey);
  }

  /** Returns a stored page with all its values. */
  static byte[] resolved(byte[] page, RecordStateStore store) {
    return HistoryPage.reference(page)
        .map(key -> RecordLayout.withValueOf(page, store.value(RecordLayout.userKey(key))))
        .orElse(page);
  }
}
