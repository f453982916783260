package folkmoot.pekko;

import folkmoot.client.EventStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;

/** Reads and writes durable states, each in a key at the stream of its persistence id. */
final class States {
  private final Connection connection;
  private final Turns turns = new Turns();

  /** Pekko ignores that a deletion has failed, and counts on from its revision. */
  private final RecentIds<Long> failedDeletions = new RecentIds<>();

  States(Connection connection) {
    this.connection = connection;
  }

  private <T> CompletableFuture<T> inTurn(
      String id, Function<EventStream, CompletableFuture<T>> operation) {
    return turns.take(id, () -> connection.stream(id).thenCompose(operation));
  }

  CompletableFuture<StoredState> read(String id) {
    return inTurn(
        id,
        stream ->
            StoredState.read(stream)
                .thenApply(stored -> {
                  failedDeletions.remove(id);
                  return stored;
                }));
  }

  CompletableFuture<Long> upsert(String id, long revision, Payload value, String tag) {
    return turns.take(
        id,
        () ->
            replace(
                id,
                OptionalLong.of(revision),
                Optional.of(value),
                Optional.of(tag),
                IllegalStateException::new));
  }

  CompletableFuture<Long> delete(String id, OptionalLong revision) {
    return turns.take(
        id,
        () ->
            replace(id, revision, Optional.empty(), Optional.empty(), DeleteRevisionException::new)
                .whenComplete((version, failure) -> {
                  if (failure != null && revision.isPresent() && failedDeletions.get(id).isEmpty())
                    failedDeletions.put(id, revision.getAsLong());
                }));
  }

  /** Writes a copied state, which may have any revision. */
  CompletableFuture<Long> restore(String id, long revision, Optional<Payload> value, String tag) {
    return inTurn(
        id,
        stream ->
            StoredState.read(stream)
                .thenCompose(stored -> stored.next(revision, value, tag).writeTo(stream)));
  }

  /** Writes the revision after the stored one, which must be {@code revision} if that is given. */
  private CompletableFuture<Long> replace(
      String id,
      OptionalLong revision,
      Optional<Payload> value,
      Optional<String> tag,
      Function<String, RuntimeException> conflict) {
    if (failedDeletions.get(id).filter(failed -> revision.orElse(0) > failed).isPresent())
      return CompletableFuture.failedFuture(
          conflict.apply(
              "A deletion of " + id + " has failed: it must be read before it is written again"));
    return connection.stream(id)
        .thenCompose(stream ->
            StoredState.read(stream)
                .thenCompose(stored -> {
                  long next = stored.revision() + 1;
                  if (revision.orElse(next) != next)
                    throw conflict.apply(wrongRevision(id, stored, revision.getAsLong()));
                  return stored.next(next, value, tag.orElse(stored.tag())).writeTo(stream);
                }))
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                Connection.hasCode(failure, "precondition_failed")
                    ? conflict.apply("A second writer has changed " + id + " meanwhile")
                    : failure));
  }

  private static String wrongRevision(String id, StoredState stored, long revision) {
    boolean repeatsDeletion = stored.value().isEmpty() && revision == stored.revision();
    return "The next revision of "
        + id
        + " is "
        + (stored.revision() + 1)
        + ", not "
        + revision
        + ": it may have a second writer"
        + (repeatsDeletion
            ? ", or need pekko.persistence.typed.recurse-when-unstashing-read-only-commands = true"
            : "");
  }
}
