package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.EventFilter;
import folkmoot.client.EventStream;
import folkmoot.client.StoredEvent;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.PagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.PersistenceIdsQuery;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Source;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Queries the journal. An offset is a {@link Sequence} with the position of an event in its
 * partition, and is exclusive. A live query outlasts failures of nodes.
 */
public final class FolkmootReadJournal
    implements EventsByPersistenceIdQuery,
        CurrentEventsByPersistenceIdQuery,
        EventsByTagQuery,
        CurrentEventsByTagQuery,
        EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery,
        PersistenceIdsQuery,
        CurrentPersistenceIdsQuery,
        PagedPersistenceIdsQuery {
  /** The id of the plug-in. */
  public static final String IDENTIFIER = "folkmoot.pekko.query";

  private final Persistence persistence;
  private final EventCodec codec;
  private final Supplier<CompletableFuture<JournalOfQuery>> finder;
  private final Optional<UnaryOperator<EventFilter>> scope;
  private CompletableFuture<JournalOfQuery> journal;

  FolkmootReadJournal(ActorSystem system, Config config, String id) {
    this.persistence = Persistence.get(system);
    this.codec = new EventCodec(SerializationExtension.get(system));
    this.finder = () -> JournalOfQuery.find(system, config, id);
    this.scope = PartitionQueries.scopeOf(config);
  }

  private synchronized CompletableFuture<JournalOfQuery> journal() {
    if (journal == null || journal.isCompletedExceptionally()) journal = finder.get();
    return journal;
  }

  private <T> Source<T, NotUsed> query(Function<JournalOfQuery, Source<T, NotUsed>> of) {
    return Stages.later(() -> journal().thenApply(of));
  }

  private Source<EventEnvelope, NotUsed> envelopes(
      Function<Connection, Source<StoredEvent, NotUsed>> events) {
    return query(found ->
        events.apply(found.connection()).mapConcat(event -> envelopes(event, found.adapters())));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
    if (to < Math.max(1, from)) return Source.empty();
    return envelopes(connection ->
        Stages.later(() ->
            connection
                .open()
                .thenApply(keyspace -> connection.live().events(keyspace, id, from, to))));
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String id, long from, long to) {
    return envelopes(connection ->
        Stages.later(() -> connection.stream(id).thenCompose(stream -> stored(stream, from, to))));
  }

  private static CompletionStage<Source<StoredEvent, NotUsed>> stored(
      EventStream stream, long from, long to) {
    return stream
        .version()
        .thenApply(last ->
            from > last ? Source.empty() : Journal.events(stream.read(from), Math.min(to, last)));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return byTag(EventFilter.ALL, tag, offset);
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return byTag(EventFilter.ALL.current(), tag, offset);
  }

  private Source<EventEnvelope, NotUsed> byTag(EventFilter filter, String tag, Offset offset) {
    return envelopes(connection ->
        new PartitionQueries(connection, scope)
            .byTag(filter.types(EventCodec.TAGGED).withGaps(), tag, offset));
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(EventFilter.ALL.slices(minSlice, maxSlice), entityType, offset)
        .map(this::typed);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(EventFilter.ALL.slices(minSlice, maxSlice).current(), entityType, offset)
        .map(this::typed);
  }

  private Source<EventEnvelope, NotUsed> bySlices(
      EventFilter filter, String entityType, Offset offset) {
    return envelopes(connection ->
        new PartitionQueries(connection, scope).bySlices(filter.withGaps(), entityType, offset));
  }

  @Override
  public int sliceForPersistenceId(String id) {
    return persistence.sliceForPersistenceId(id);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int count) {
    return persistence.getSliceRanges(count);
  }

  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String id, long sequenceNr) {
    return journal()
        .thenCompose(found -> load(found, id, sequenceNr))
        .thenApply(event -> event.map(EventCodec::timestamp).map(Instant::ofEpochMilli));
  }

  /** Of several events that an adapter makes of one, it returns the first. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String id, long sequenceNr) {
    return journal()
        .thenCompose(found ->
            load(found, id, sequenceNr)
                .thenApply(event ->
                    event.flatMap(
                        stored -> envelopes(stored, found.adapters()).stream().findFirst())))
        .thenApply(event ->
            typed(
                event.orElseThrow(
                    () -> new NoSuchElementException(id + " has no event " + sequenceNr))));
  }

  private static CompletionStage<Optional<StoredEvent>> load(
      JournalOfQuery journal, String id, long sequenceNr) {
    return journal.connection().stream(id)
        .thenCompose(stream -> stream.page(sequenceNr, 1))
        .thenApply(page ->
            page.stream()
                .filter(event -> event.version() == sequenceNr && !EventCodec.isFiller(event))
                .findFirst());
  }

  /** It keeps the ids that it has emitted in memory. */
  @Override
  public Source<String, NotUsed> persistenceIds() {
    return query(found -> new PartitionQueries(found.connection(), scope).liveNames());
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return currentPersistenceIds(Optional.empty(), Long.MAX_VALUE);
  }

  /** The ids come in the order of their bytes in UTF-8, also those whose events are all deleted. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return query(found ->
        found.connection().names(keyspace -> keyspace.streams(afterId.orElse(""))).take(limit));
  }

  /**
   * Returns the offset after which a query of this partition has only events that are yet to come.
   * It fails after a split.
   */
  public CompletionStage<Offset> lastOffset(int partition) {
    return lastOffset(EventFilter.ALL.partition(partition));
  }

  /** Does the same for slices within one partition, also after a split. */
  public CompletionStage<Offset> lastOffset(int minSlice, int maxSlice) {
    return lastOffset(EventFilter.ALL.slices(minSlice, maxSlice));
  }

  private CompletionStage<Offset> lastOffset(EventFilter filter) {
    return journal()
        .thenCompose(found -> found.connection().open())
        .thenCompose(keyspace -> keyspace.client().lastPosition(filter))
        .thenApply(Offset::sequence);
  }

  private List<EventEnvelope> envelopes(StoredEvent stored, EventAdapters adapters) {
    if (EventCodec.isFiller(stored)) return List.of();
    PersistentRepr event = codec.decode(stored);
    EventSeq adapted =
        adapters.get(event.payload().getClass()).fromJournal(event.payload(), event.manifest());
    return CollectionConverters.asJava(adapted.events()).stream()
        .map(payload ->
            new EventEnvelope(
                Offset.sequence(stored.position()),
                stored.stream(),
                stored.version(),
                payload,
                event.timestamp(),
                event.metadata()))
        .toList();
  }

  @SuppressWarnings("unchecked") // Pekko lets the caller name the class of the events.
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> typed(EventEnvelope plain) {
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        plain.offset(),
        plain.persistenceId(),
        plain.sequenceNr(),
        Option.apply((E) plain.event()),
        plain.timestamp(),
        plain.eventMetadata(),
        PartitionQueries.entityTypeOf(plain.persistenceId()),
        sliceForPersistenceId(plain.persistenceId()));
  }
}
