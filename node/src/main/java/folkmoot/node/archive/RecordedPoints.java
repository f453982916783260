package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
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
record RecordedPoints(Archiver archiver) {
  private static final String KEY = "archive";

  /** A former leader must not overwrite the names of the next one. */
  private static final RequestOptions HERE = RequestOptions.of(Archiver.TIMEOUT, false, "");

  /**
   * Tells whether a point may be stored. A full disk allows it, and only costs the next archiver
   * new images.
   */
  void add(Optional<PointName> last, PointName next, Consumer<Boolean> then) {
    String names = '"' + last.map(PointName::file).orElse("") + " " + next.file() + '"';
    submit(
        new Operation.Put(KEY, names.getBytes(UTF_8), new WriteConcern.Majority()),
        answer ->
            then.accept(
                answer.clientReply().orElse(null) instanceof ClientReply.Written
                    || (answer instanceof Answer.CannotServe refusal
                        && refusal.reason().equals(ClientReply.DiskFull.REASON))));
  }

  /** Asks until it can tell which points were taken of these disks. */
  void read(Consumer<Predicate<PointName>> then) {
    submit(
        new Operation.Read(KEY, ReadLevel.STRONG, 0),
        answer -> {
          ClientReply reply = answer.clientReply().orElse(null);
          if (reply instanceof ClientReply.Found found)
            then.accept(point -> new String(found.value(), UTF_8).contains(point.file()));
          else if (reply instanceof ClientReply.Absent) then.accept(point -> false);
          else
            archiver.after(Archiver.Task.LOG, archiver.archive.settings.tick(), () -> read(then));
        });
  }

  private void submit(Operation operation, Consumer<Answer> then) {
    archiver.node.store().submit(Keyspace.SYSTEM, operation, HERE, archiver.inActor(then));
  }
}
