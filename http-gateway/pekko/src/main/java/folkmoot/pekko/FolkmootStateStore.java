package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.EventFilter;
import folkmoot.client.StoredEvent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Keeps durable states, and queries their ids and their changes. Offsets are those of {@link
 * FolkmootReadJournal}.
 *
 * @param <A> the class of the states
 */
public final class FolkmootStateStore<A>
    implements DurableStateUpdateStore<A>,
        DurableStateStoreQuery<A>,
        DurableStateStoreBySliceQuery<A>,
        DurableStateStorePagedPersistenceIdsQuery<A> {
  /** The id of the plug-in. */
  public static final String IDENTIFIER = "folkmoot.pekko.state";

  /** A query reads so many changed states at a time. */
  private static final int OPEN_READS = 16;

  private final ActorSystem system;
  private final Serialization serialization;
  private final Connection connection;
  private final States states;
  private final PartitionQueries queries;

  FolkmootStateStore(ActorSystem system, Config settings) {
    this.system = system;
    this.serialization = SerializationExtension.get(system);
    this.connection = Connections.of(system).keyspace(settings);
    this.states = new States(connection);
    this.queries = new PartitionQueries(connection, PartitionQueries.scopeOf(settings));
  }

  States states() {
    return states;
  }

  @Override
  public CompletionStage<GetObjectResult<A>> getObject(String id) {
    return states
        .read(id)
        .thenApplyAsync(
            stored -> new GetObjectResult<>(valueOf(stored), stored.revision()),
            system.dispatcher());
  }

  @SuppressWarnings("unchecked") // Pekko lets the caller name the class of the states.
  private Optional<A> valueOf(StoredState stored) {
    return stored.value().map(payload -> (A) payload.value(serialization));
  }

  @Override
  public CompletionStage<Done> upsertObject(String id, long revision, A value, String tag) {
    try {
      return states
          .upsert(
              id, revision, Payload.of(value, serialization), Objects.requireNonNullElse(tag, ""))
          .thenApply(version -> Done.done());
    } catch (Exception unwritable) {
      // Serializers also throw checked exceptions.
      return CompletableFuture.failedFuture(unwritable);
    }
  }

  @Override
  public CompletionStage<Done> deleteObject(String id, long revision) {
    return states.delete(id, OptionalLong.of(revision)).thenApply(version -> Done.done());
  }

  @Override
  @SuppressWarnings("deprecation")
  public CompletionStage<Done> deleteObject(String id) {
    return states.delete(id, OptionalLong.empty()).thenApply(version -> Done.done());
  }

  /** The ids come in the order of their bytes in UTF-8, also those of deleted states. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return connection
        .names(keyspace -> keyspace.streamsWith(StoredState.KEY, afterId.orElse("")))
        .take(limit);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changes(String tag, Offset offset) {
    return loaded(queries.byTag(EventFilter.ALL.changes(), tag, offset));
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChanges(String tag, Offset offset) {
    return loaded(queries.byTag(EventFilter.ALL.changes().current(), tag, offset));
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return loaded(
        queries.bySlices(EventFilter.ALL.changes().slices(minSlice, maxSlice), entityType, offset));
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return loaded(
        queries.bySlices(
            EventFilter.ALL.changes().slices(minSlice, maxSlice).current(), entityType, offset));
  }

  private Source<DurableStateChange<A>, NotUsed> loaded(Source<StoredEvent, NotUsed> changes) {
    return changes
        .mapAsync(
            OPEN_READS, change -> stateOf(change).thenApply(state -> Pair.create(change, state)))
        .mapConcat(found -> told(found.first(), found.second()).stream().toList());
  }

  private CompletionStage<StoredState> stateOf(StoredEvent change) {
    return LiveStreams.retried(() ->
            Source.completionStage(
                connection.stream(change.stream()).thenCompose(StoredState::read)))
        .runWith(Sink.head(), system);
  }

  /** The key is the truth. It may be newer than the change, or erased. */
  private Optional<DurableStateChange<A>> told(StoredEvent change, StoredState state) {
    if (state.version() == 0) return Optional.empty();
    Offset offset = Offset.sequence(change.position());
    long time = change.at().toEpochMilli();
    return Optional.of(
        valueOf(state)
            .<DurableStateChange<A>>map(value ->
                new UpdatedDurableState<>(change.stream(), state.revision(), value, offset, time))
            .orElseGet(
                () -> new DeletedDurableState<>(change.stream(), state.revision(), offset, time)));
  }

  @Override
  public int sliceForPersistenceId(String id) {
    return Persistence.get(system).sliceForPersistenceId(id);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int count) {
    return Persistence.get(system).getSliceRanges(count);
  }
}
