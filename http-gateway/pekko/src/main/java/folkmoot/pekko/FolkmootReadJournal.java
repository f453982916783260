package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.EventFilter;
import folkmoot.client.StoredEvent;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.function.Creator;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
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
        CurrentEventsBySliceQuery {
  /** The id of the plug-in. */
  public static final String IDENTIFIER = "folkmoot.pekko.query";

  private final Connection connection;
  private final Persistence persistence;
  private final EventCodec codec;
  private final Config journal;
  private final EventAdapters adapters;

  FolkmootReadJournal(ActorSystem system, Config config) {
    this.connection = Connection.of(system);
    this.persistence = Persistence.get(system);
    this.codec = new EventCodec(SerializationExtension.get(system));
    this.journal = system.settings().config().getConfig(config.getString("journal"));
    this.adapters = persistence.adaptersFor(config.getString("journal"));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
    if (to < Math.max(1, from)) return Source.empty();
    return later(
            () ->
                connection.stream(journal, id)
                    .thenCompose(
                        stream ->
                            stream
                                .version()
                                .thenApply(
                                    last ->
                                        Journal.events(
                                            to <= last ? stream.read(from) : stream.subscribe(from),
                                            to))))
        .mapConcat(this::envelopes);
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String id, long from, long to) {
    return later(
            () ->
                connection.stream(journal, id)
                    .thenCompose(
                        stream ->
                            stream
                                .version()
                                .thenApply(
                                    last ->
                                        from > last
                                            ? Source.<StoredEvent>empty()
                                            : Journal.events(
                                                stream.read(from), Math.min(to, last)))))
        .mapConcat(this::envelopes);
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
    return events(filter.types(EventCodec.TAGGED), offset)
        .filter(event -> EventCodec.hasTag(event, tag))
        .mapConcat(this::envelopes);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(EventFilter.ALL.slices(minSlice, maxSlice), entityType, offset);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(EventFilter.ALL.slices(minSlice, maxSlice).current(), entityType, offset);
  }

  /** The type of an entity is what its persistence id has before the first bar, or empty. */
  @SuppressWarnings("unchecked") // Pekko lets the caller name the class of the events.
  private <E> Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> bySlices(
      EventFilter filter, String entityType, Offset offset) {
    return events(entityType.isEmpty() ? filter : filter.prefix(entityType + "|"), offset)
        .filter(
            event ->
                !EventCodec.isFiller(event)
                    && (!entityType.isEmpty() || event.stream().indexOf('|') <= 0))
        .mapConcat(this::envelopes)
        .map(
            plain ->
                new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
                    plain.offset(),
                    plain.persistenceId(),
                    plain.sequenceNr(),
                    Option.apply((E) plain.event()),
                    plain.timestamp(),
                    plain.eventMetadata(),
                    entityType,
                    sliceForPersistenceId(plain.persistenceId())));
  }

  @Override
  public int sliceForPersistenceId(String id) {
    return persistence.sliceForPersistenceId(id);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int count) {
    return persistence.getSliceRanges(count);
  }

  private Source<StoredEvent, NotUsed> events(EventFilter filter, Offset offset) {
    if (!(offset instanceof Sequence) && !offset.equals(Offset.noOffset()))
      return Source.failed(
          new IllegalArgumentException(
              "The offset is " + offset + ": allowed are Sequence and NoOffset"));
    long after = offset instanceof Sequence position ? position.value() : 0;
    return later(
        () ->
            connection
                .keyspace(journal)
                .thenApply(keyspace -> FolkmootSources.events(keyspace, filter, after)));
  }

  private static Source<StoredEvent, NotUsed> later(
      Creator<CompletionStage<Source<StoredEvent, NotUsed>>> source) {
    return Source.lazyCompletionStageSource(source)
        .mapMaterializedValue(started -> NotUsed.notUsed());
  }

  private List<EventEnvelope> envelopes(StoredEvent stored) {
    PersistentRepr event = codec.decode(stored);
    EventSeq adapted =
        adapters.get(event.payload().getClass()).fromJournal(event.payload(), event.manifest());
    return CollectionConverters.asJava(adapted.events()).stream()
        .map(
            payload ->
                new EventEnvelope(
                    Offset.sequence(stored.position()),
                    stored.stream(),
                    stored.version(),
                    payload,
                    event.timestamp(),
                    event.metadata()))
        .toList();
  }
}
