package folkmoot.pekko;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.japi.pf.ReceiveBuilder;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;
import scala.runtime.BoxedUnit;

/** Keeps snapshots in keys at the stream of their persistence id. Only Pekko creates it. */
public final class SnapshotStore extends org.apache.pekko.persistence.snapshot.japi.SnapshotStore {
  private final Serialization serialization = SerializationExtension.get(context().system());
  private final Executor dispatcher = context().dispatcher();
  private final Turns turns = new Turns();
  private final Connection connection;
  private final int maxKept;
  private final long maxBytes;
  private SnapshotMetadata failedSave;

  public SnapshotStore(Config config, String id) {
    this.connection =
        Connections.of(context().system())
            .keyspace(PluginSettings.announced(context().system(), config, id));
    this.maxKept = PluginSettings.wholeNumber(config, "max-snapshots");
    this.maxBytes = config.getBytes("max-size");
    if (maxKept < 1 || maxKept > 1000)
      throw new IllegalArgumentException("max-snapshots is " + maxKept + ": allowed is 1 to 1000");
  }

  private <T> CompletableFuture<T> with(
      String id, Function<Snapshots, CompletableFuture<T>> operation) {
    return turns.take(
        id,
        () ->
            connection.stream(id)
                .thenCompose(stream -> operation.apply(new Snapshots(new SnapshotIndex(stream)))));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata about, Object snapshot) {
    Snapshots.Content content =
        new Snapshots.Content(
            Payload.of(snapshot, serialization),
            OptionConverters.toJava(about.metadata())
                .map(metadata -> Payload.of(metadata, serialization)));
    int bytes = content.snapshot().bytes().length;
    if (bytes > maxBytes)
      return Futures.failed(
          new IllegalArgumentException(
              "The snapshot has " + bytes + " bytes, and max-size is " + maxBytes));
    return Stages.toScala(
        with(
            about.persistenceId(),
            all -> all.save(about.sequenceNr(), about.timestamp(), content, maxKept)));
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String id, SnapshotSelectionCriteria criteria) {
    return Stages.toScala(
        with(id, all -> all.loadNewest(entry -> matches(criteria, entry)))
            .thenApplyAsync(found -> found.map(loaded -> selected(id, loaded)), dispatcher));
  }

  private SelectedSnapshot selected(String id, Snapshots.Loaded loaded) {
    Optional<Object> metadata =
        loaded.content().metadata().map(payload -> payload.value(serialization));
    return new SelectedSnapshot(
        new SnapshotMetadata(
            id,
            loaded.entry().sequenceNr(),
            loaded.entry().timestamp(),
            OptionConverters.toScala(metadata)),
        loaded.content().snapshot().value(serialization));
  }

  /** Pekko tells of a failed save here, and then deletes it. */
  @Override
  public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
    return ReceiveBuilder.create()
        .match(SaveSnapshotFailure.class, failure -> failedSave = failure.metadata())
        .build()
        .onMessage();
  }

  /**
   * The timestamp 0 stands for any. A failed save must not take a complete snapshot of its number
   * along.
   */
  @Override
  @SuppressWarnings("ReferenceEquality") // A deletion of the user may have equal metadata.
  public Future<Void> doDeleteAsync(SnapshotMetadata about) {
    boolean keepsComplete = about == failedSave;
    return Stages.toScala(
        with(
            about.persistenceId(),
            all ->
                all.delete(entry ->
                    !(keepsComplete && entry.state() == SnapshotIndex.State.COMPLETE)
                        && entry.sequenceNr() == about.sequenceNr()
                        && (about.timestamp() == 0 || entry.timestamp() == about.timestamp()))));
  }

  @Override
  public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return Stages.toScala(with(id, all -> all.delete(entry -> matches(criteria, entry))));
  }

  private static boolean matches(SnapshotSelectionCriteria criteria, SnapshotIndex.Entry entry) {
    return criteria.minSequenceNr() <= entry.sequenceNr()
        && entry.sequenceNr() <= criteria.maxSequenceNr()
        && criteria.minTimestamp() <= entry.timestamp()
        && entry.timestamp() <= criteria.maxTimestamp();
  }
}
