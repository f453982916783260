package folkmoot.pekko;

import static folkmoot.pekko.CopiedPart.require;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.serialization.Serialization;
import scala.jdk.javaapi.OptionConverters;

/**
 * Copies the last snapshot of a persistence id.
 *
 * @param maxBytes the largest snapshot that the target takes
 * @param overEarlierCopy the target may have an older snapshot, or one that the source has deleted
 */
record SnapshotCopy(
    PluginActor source,
    PluginActor target,
    Serialization serialization,
    long maxBytes,
    boolean overEarlierCopy)
    implements CopiedPart {

  static Optional<SelectedSnapshot> last(PluginActor store, String id) {
    Object reply =
        store.ask(self ->
            new SnapshotProtocol.LoadSnapshot(
                id, SnapshotSelectionCriteria.latest(), Long.MAX_VALUE));
    if (reply instanceof SnapshotProtocol.LoadSnapshotFailed failed)
      throw new CompletionException(failed.cause());
    return OptionConverters.toJava(((SnapshotProtocol.LoadSnapshotResult) reply).snapshot());
  }

  private static long number(Optional<SelectedSnapshot> snapshot) {
    return snapshot.map(found -> found.metadata().sequenceNr()).orElse(-1L);
  }

  private boolean isSame(Optional<SelectedSnapshot> one, Optional<SelectedSnapshot> other) {
    return number(one) == number(other)
        && (one.isEmpty()
            || CopiedPart.isSame(
                one.get().snapshot(), other.orElseThrow().snapshot(), serialization));
  }

  @Override
  public void check(String id, LongConsumer counter) {
    Optional<SelectedSnapshot> wanted = last(source, id);
    Optional<SelectedSnapshot> found = last(target, id);
    require(
        found.isEmpty()
            || isSame(wanted, found)
            || (overEarlierCopy && number(found) != number(wanted)),
        "the target has another snapshot, at the number " + number(found));
    if (wanted.isEmpty()) return;
    int bytes = Payload.of(wanted.get().snapshot(), serialization).bytes().length;
    require(bytes <= maxBytes, "the snapshot has " + bytes + " bytes, and max-size is " + maxBytes);
    counter.accept(1);
  }

  @Override
  public void copy(String id, LongConsumer counter) {
    Optional<SelectedSnapshot> wanted = last(source, id);
    if (overEarlierCopy) deleteAbove(number(wanted), id);
    if (wanted.isEmpty() || number(wanted) == number(last(target, id))) return;
    if (target.ask(
            self ->
                new SnapshotProtocol.SaveSnapshot(wanted.get().metadata(), wanted.get().snapshot()))
        instanceof SaveSnapshotFailure failure) throw new CompletionException(failure.cause());
    counter.accept(1);
  }

  /** A snapshot that the source has deleted would bring back the state of deleted events. */
  private void deleteAbove(long number, String id) {
    if (number(last(target, id)) <= number) return;
    SnapshotSelectionCriteria above =
        SnapshotSelectionCriteria.create(Long.MAX_VALUE, Long.MAX_VALUE, number + 1, 0);
    if (target.ask(self -> new SnapshotProtocol.DeleteSnapshots(id, above))
        instanceof DeleteSnapshotsFailure failure) throw new CompletionException(failure.cause());
  }

  /** Returns this copy for the ids of which the source has no snapshot, and so does not list. */
  CopiedPart ofDeleted() {
    return new CopiedPart() {
      @Override
      public void check(String id, LongConsumer counter) {}

      @Override
      public void copy(String id, LongConsumer counter) {
        if (last(source, id).isEmpty()) deleteAbove(-1, id);
      }

      @Override
      public void compare(String id, LongConsumer counter) {
        require(
            last(source, id).isPresent() || last(target, id).isEmpty(),
            "a deleted snapshot is left");
      }
    };
  }

  @Override
  public void compare(String id, LongConsumer counter) {
    Optional<SelectedSnapshot> wanted = last(source, id);
    Optional<SelectedSnapshot> found = last(target, id);
    require(isSame(wanted, found), "the last snapshots differ");
    require(hasSameMetadata(wanted, found), "the target has not kept the metadata of the snapshot");
    if (wanted.isPresent()) counter.accept(1);
  }

  /** A replicated entity keeps there which events of the other replicas it has seen. */
  private boolean hasSameMetadata(
      Optional<SelectedSnapshot> one, Optional<SelectedSnapshot> other) {
    return metadata(one).isPresent() == metadata(other).isPresent()
        && (metadata(one).isEmpty()
            || CopiedPart.isSame(metadata(one).get(), metadata(other).get(), serialization));
  }

  private static Optional<Object> metadata(Optional<SelectedSnapshot> snapshot) {
    return snapshot.flatMap(found -> OptionConverters.toJava(found.metadata().metadata()));
  }
}
