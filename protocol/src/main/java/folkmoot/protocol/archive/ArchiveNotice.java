package folkmoot.protocol.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells a node how far the archiver is. An empty text stands for none.
 *
 * @param lastPoint the file of the last point that this archiver has stored
 * @param latest the file of the last point that has all archived keyspaces
 * @param isUrgent the problem fires the alert, however new the last point is
 * @param bookmarks the index up to which each group's log is no longer needed
 */
public record ArchiveNotice(
    long term,
    String archiver,
    String lastPoint,
    String latest,
    Duration latestAge,
    String problem,
    boolean isUrgent,
    SortedMap<String, Long> bookmarks) {
  public static final String VERB = "archive-notice";
  public static final ArchiveNotice NONE =
      new ArchiveNotice(0, "", "", "", Duration.ZERO, "", false, new TreeMap<>());

  /** It travels as a parameter of the call. */
  private static final String AGE = "ageMillis";

  public Operation.EngineCall toCall() {
    ByteWriter into = new ByteWriter().number(term).text(archiver).text(lastPoint).text(latest);
    into.text(problem).flag(isUrgent);
    bookmarks.forEach((group, index) -> into.text(group).number(index));
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put(AGE, Long.toString(latestAge.toMillis()));
    return new Operation.EngineCall(VERB, "", parameters, into.toBytes(), false);
  }

  public static ArchiveNotice of(Operation.EngineCall call) {
    Duration age = Duration.ofMillis(Long.parseLong(call.parameters().get(AGE)));
    return ByteReader.readAll(call.body(), from -> read(from, age));
  }

  private static ArchiveNotice read(ByteReader from, Duration age) {
    ArchiveNotice notice =
        new ArchiveNotice(
            from.number(),
            from.text(),
            from.text(),
            from.text(),
            age,
            from.text(),
            from.flag(),
            new TreeMap<>());
    while (from.hasMore()) notice.bookmarks.put(from.text(), from.number());
    return notice;
  }
}
