package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the names of the last two points in {@code system}. Disks that were put back from old
 * copies lack the later names. Their logs give the terms and indexes of archived entries to other
 * entries, which nothing else would show.
 */
final class RecordedPoints {
  private static final String KEY = "archive";

  private RecordedPoints() {}

  /** A former leader must not overwrite the names of the next one. */
  private static RequestOptions here(StoreClient store) {
    return RequestOptions.of(store.timeout(Archiver.TIMEOUT), false, "");
  }

  /** Writes the names before the next point is stored. {@link #allowsStoring} reads the answer. */
  static void add(
      StoreClient store, Optional<PointName> last, PointName next, Consumer<Answer> onAnswer) {
    String names = '"' + last.map(PointName::file).orElse("") + " " + next.file() + '"';
    Operation put = new Operation.Put(KEY, names.getBytes(UTF_8), new WriteConcern.Majority());
    store.submit(Keyspace.SYSTEM, put, here(store), onAnswer);
  }

  /**
   * Tells whether a point may be stored. A full disk allows it, and only costs the next archiver
   * new images.
   */
  static boolean allowsStoring(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Written
        || (answer instanceof Answer.CannotServe refusal
            && refusal.reason().equals(ClientReply.DiskFull.REASON));
  }

  /** Reads the names. {@link #takenOfTheseDisks} reads the answer. */
  static void read(StoreClient store, Consumer<Answer> onAnswer) {
    store.submit(
        Keyspace.SYSTEM, new Operation.Read(KEY, ReadLevel.STRONG, 0), here(store), onAnswer);
  }

  /** Tells which points were taken of these disks. It is empty if the read has failed. */
  static Optional<Predicate<PointName>> takenOfTheseDisks(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    if (reply instanceof ClientReply.Found found)
      return Optional.of(point -> new String(found.value(), UTF_8).contains(point.file()));
    return reply instanceof ClientReply.Absent ? Optional.of(point -> false) : Optional.empty();
  }
}
