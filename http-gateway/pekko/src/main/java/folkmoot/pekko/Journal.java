package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.EventStream;
import folkmoot.client.StoredEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;
import scala.concurrent.Future;

/**
 * Keeps the events of each persistence id in a stream, whose versions are the sequence numbers.
 * Only Pekko creates it.
 */
public final class Journal extends AsyncWriteJournal {
  private static final String ORDER = "write-response-global-order";
  private static final String SINGLE_THREAD =
      "pekko.persistence.dispatchers.default-plugin-dispatcher";

  private final ActorSystem system = context().system();
  private final EventCodec codec = new EventCodec(SerializationExtension.get(system));
  private final Turns turns = new Turns();
  private final RecentIds<Gap> gaps = new RecentIds<>();
  private final Connection connection;
  private final long maxWriteBytes;

  /**
   * A recovery has found a snapshot that is ahead of the journal, as after a change of journals.
   */
  private record Gap(long ofJournal, long ofSnapshot) {}

  public Journal(Config config, String id) {
    this.connection = Connections.of(system).keyspace(PluginSettings.announced(system, config, id));
    this.maxWriteBytes = config.getBytes("max-write-size");
    if (!config.getString("plugin-dispatcher").equals(SINGLE_THREAD)
        && config.hasPath(ORDER)
        && !config.getBoolean(ORDER))
      throw new IllegalArgumentException(
          "The journal " + id + " has its own plugin-dispatcher, and so needs " + ORDER + " = on");
    Connections.of(system).journal(id).complete(config);
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    Map<String, WriteBatch> batches = new HashMap<>();
    List<Optional<Exception>> rejections = new ArrayList<>();
    for (AtomicWrite write : writes)
      rejections.add(
          batches
              .computeIfAbsent(write.persistenceId(), id -> new WriteBatch(codec, maxWriteBytes))
              .add(write));
    CompletableFuture<?>[] appended =
        batches.entrySet().stream()
            .map(batch -> append(batch.getKey(), batch.getValue()))
            .toArray(CompletableFuture<?>[]::new);
    return Stages.toScala(CompletableFuture.allOf(appended).thenApply(done -> rejections));
  }

  private CompletableFuture<Long> append(String id, WriteBatch batch) {
    return turns
        .take(id, () -> connection.stream(id).thenCompose(stream -> append(id, batch, stream)))
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                Connection.hasCode(failure, "version_mismatch")
                    ? new IllegalStateException(
                        "The sequence numbers of "
                            + id
                            + " do not follow those in the journal: it may have a second writer",
                        Stages.cause(failure))
                    : failure));
  }

  /** Only the first write after a recovery may pass over a gap. */
  private CompletableFuture<Long> append(String id, WriteBatch batch, EventStream stream) {
    Optional<Gap> gap = gaps.remove(id).filter(found -> found.ofSnapshot() == batch.after());
    if (gap.isEmpty()) return batch.appendTo(stream);
    system
        .log()
        .warning(
            "{} goes on after its snapshot at {}, although the journal has its events only up to {}",
            id,
            gap.get().ofSnapshot(),
            gap.get().ofJournal());
    return batch.appendOverGaps(stream, gap.get().ofJournal());
  }

  /** An actor that restarts must not recover before its last write has ended. */
  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long ofSnapshot) {
    return Stages.toScala(
        turns.take(
            id,
            () -> connection.stream(id).thenCompose(stream -> highest(id, stream, ofSnapshot))));
  }

  private CompletableFuture<Long> highest(String id, EventStream stream, long ofSnapshot) {
    gaps.remove(id);
    return Admission.awaiting(stream::version)
        .thenCompose(version ->
            version >= ofSnapshot
                ? CompletableFuture.completedFuture(version)
                : Admission.awaiting(stream::isErased)
                    .thenApply(isErased -> {
                      if (isErased)
                        throw new IllegalStateException(
                            id + " has been erased since its snapshot was taken");
                      gaps.put(id, new Gap(version, ofSnapshot));
                      return version;
                    }));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Stages.toScala(
        connection.stream(id)
            .thenCompose(stream ->
                events(stream.read(from), to)
                    .take(max)
                    .runForeach(event -> replay.accept(codec.decode(event)), system))
            .thenApply(done -> null));
  }

  /** Returns the events up to a sequence number, without fillers. */
  static Source<StoredEvent, NotUsed> events(Flow.Publisher<StoredEvent> stored, long to) {
    return JavaFlowSupport.Source.fromPublisher(stored)
        .takeWhile(event -> event.version() < to, true)
        .filter(event -> event.version() <= to && !EventCodec.isFiller(event));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
    return Stages.toScala(
        connection.stream(id)
            .thenCompose(stream ->
                turns
                    .take(id, () -> Admission.awaiting(stream::version))
                    .thenCompose(version ->
                        Admission.awaiting(
                            () -> stream.trim(Math.max(0, Math.min(to, version)) + 1)))));
  }
}
