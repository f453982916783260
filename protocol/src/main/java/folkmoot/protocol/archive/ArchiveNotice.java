package folkmoot.protocol.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.Operation;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells a node how far the archiver is. An empty text stands for none.
 *
 * @param lastPoint the file of the last point that this archiver has stored
 * @param latest the file of the last point of all Raft keyspaces
 * @param bookmarks the index up to which each group's log is no longer needed
 */
public record ArchiveNotice(
    long term,
    String archiver,
    String lastPoint,
    String latest,
    String problem,
    boolean isImageOverdue,
    SortedMap<String, Long> bookmarks) {
  public static final String VERB = "archive-notice";
  public static final ArchiveNotice NONE =
      new ArchiveNotice(0, "", "", "", "", false, new TreeMap<>());

  public Operation.EngineCall toCall() {
    ByteWriter into = new ByteWriter().number(term).text(archiver).text(lastPoint).text(latest);
    into.text(problem).flag(isImageOverdue);
    bookmarks.forEach((group, index) -> into.text(group).number(index));
    return new Operation.EngineCall(VERB, "", new TreeMap<>(), into.toBytes(), false);
  }

  public static ArchiveNotice read(ByteReader from) {
    ArchiveNotice notice =
        new ArchiveNotice(
            from.number(),
            from.text(),
            from.text(),
            from.text(),
            from.text(),
            from.flag(),
            new TreeMap<>());
    while (from.hasMore()) notice.bookmarks.put(from.text(), from.number());
    return notice;
  }
}
