package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the names of the last two points in {@code system}, and that of the last complete one.
 * Disks that were put back from old copies lack the later names. Their logs give the terms and
 * indexes of archived entries to other entries, which nothing else would show. No point is stored
 * without its name, since the next archiver would take it for that of another history.
 */
final class RecordedPoints {
  /** Has what an archiver adds to the term of {@code system}. Only a fork raises it above 0. */
  private static final String OFFSET = "archive-offset";

  private RecordedPoints() {}

  /** A former leader must not overwrite the names of the next one. */
  private static RequestOptions here(StoreClient store) {
    return RequestOptions.of(store.timeout(ArchiverContext.TIMEOUT), false, "");
  }

  /** Writes the names before the next point is stored. {@link #isWritten} reads the answer. */
  static void add(StoreClient store, Stream<PointName> points, Consumer<Answer> onAnswer) {
    String names =
        points.map(PointName::file).distinct().collect(Collectors.joining(" ", "\"", "\""));
    put(store, ArchiveRule.NAMES_KEY, names, onAnswer);
  }

  static void setOffset(StoreClient store, long offset, Consumer<Answer> onAnswer) {
    put(store, OFFSET, Long.toString(offset), onAnswer);
  }

  private static void put(StoreClient store, String key, String json, Consumer<Answer> onAnswer) {
    Operation put = new Operation.Put(key, json.getBytes(UTF_8), new WriteConcern.Majority());
    store.submit(Keyspace.SYSTEM, put, here(store), onAnswer);
  }

  static boolean isWritten(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Written;
  }

  /** Reads the names. {@link #names} reads the answer. */
  static void readNames(StoreClient store, Consumer<Answer> onAnswer) {
    read(store, ArchiveRule.NAMES_KEY, onAnswer);
  }

  /** Reads the offset of the terms. {@link #offset} reads the answer. */
  static void readOffset(StoreClient store, Consumer<Answer> onAnswer) {
    read(store, OFFSET, onAnswer);
  }

  private static void read(StoreClient store, String key, Consumer<Answer> onAnswer) {
    store.submit(
        Keyspace.SYSTEM, new Operation.Read(key, ReadLevel.STRONG, 0), here(store), onAnswer);
  }

  /** Returns the points that were taken of these disks. It is empty if the read has failed. */
  static Optional<List<PointName>> names(Answer answer) {
    return text(answer, "")
        .map(names ->
            Arrays.stream(names.split("[\" ]"))
                .flatMap(name -> PointName.parse(name).stream())
                .toList());
  }

  /** Returns nothing if the read has failed. */
  static Optional<Long> offset(Answer answer) {
    return text(answer, "0").map(Long::parseLong);
  }

  private static Optional<String> text(Answer answer, String ifAbsent) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      return Optional.of(new String(found.value(), UTF_8));
    return reply instanceof ClientReply.Absent ? Optional.of(ifAbsent) : Optional.empty();
  }
}
