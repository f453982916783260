package folkmoot.protocol.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells a node how far the archiver is. An empty text stands for none.
 *
 * @param lastPoint the file of the last point that this archiver has stored
 * @param latest the file of the last point that has all archived keyspaces
 * @param latestAge is empty if the archiver has the release 1.0.0
 * @param isUrgent the problem fires the alert, however new the last point is
 * @param bookmarks the index up to which each group's log is no longer needed
 */
public record ArchiveNotice(
    long term,
    String archiver,
    String lastPoint,
    String latest,
    Optional<Duration> latestAge,
    String problem,
    boolean isUrgent,
    SortedMap<String, Long> bookmarks) {
  public static final String VERB = "archive-notice";
  public static final ArchiveNotice NONE =
      new ArchiveNotice(0, "", "", "", Optional.empty(), "", false, new TreeMap<>());

  /** It travels as a parameter of the call, which 1.0.0 ignores. */
  private static final String AGE = "ageMillis";

  public Operation.EngineCall toCall() {
    ByteWriter into = new ByteWriter().number(term).text(archiver).text(lastPoint).text(latest);
    into.text(problem).flag(isUrgent);
    bookmarks.forEach((group, index) -> into.text(group).number(index));
    SortedMap<String, String> parameters = new TreeMap<>();
    latestAge.ifPresent(age -> parameters.put(AGE, Long.toString(age.toMillis())));
    return new Operation.EngineCall(VERB, "", parameters, into.toBytes(), false);
  }

  public static ArchiveNotice of(Operation.EngineCall call) {
    Optional<Duration> age =
        Optional.ofNullable(call.parameters().get(AGE))
            .map(Long::parseLong)
            .map(Duration::ofMillis);
    return ByteReader.readAll(call.body(), from -> read(from, age));
  }

  private static ArchiveNotice read(ByteReader from, Optional<Duration> age) {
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
