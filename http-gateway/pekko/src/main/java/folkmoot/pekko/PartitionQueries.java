package folkmoot.pekko;

import folkmoot.client.EventFilter;
import folkmoot.client.FolkmootException;
import folkmoot.client.StoredEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Selects the events or the changes of one partition, by tag or by slices.
 *
 * @param partition that of queries by tag; negative if it is not set
 */
record PartitionQueries(Connection connection, int partition) {
  Source<StoredEvent, NotUsed> byTag(EventFilter filter, String tag, Offset offset) {
    return Stages.later(
        () ->
            connection
                .open()
                .thenApply(keyspace -> byTag(keyspace, filter, tag, position(offset))));
  }

  private Source<StoredEvent, NotUsed> byTag(
      Connection.Opened keyspace, EventFilter filter, String tag, long after) {
    if (partition < 0 && keyspace.partitions() > 1)
      throw new IllegalArgumentException(
          "A query by tag follows one of the "
              + keyspace.partitions()
              + " partitions: name it in the setting partition of the plug-in");
    EventFilter ofPartition = filter.partition(Math.max(0, partition));
    AtomicLong passed = new AtomicLong(after);
    return FolkmootSources.events(keyspace.client(), ofPartition.tag(tag), after)
        .map(
            event -> {
              passed.set(event.position());
              return event;
            })
        // A node of an earlier release cannot select by tag.
        .recoverWithRetries(
            1,
            new PFBuilder<Throwable, Source<StoredEvent, NotUsed>>()
                .match(
                    FolkmootException.class,
                    refusal -> refusal.code().equals("unknown_parameter"),
                    refusal ->
                        FolkmootSources.events(keyspace.client(), ofPartition, passed.get())
                            .filter(event -> EventCodec.tags(event).contains(tag)))
                .build());
  }

  /** The type of an entity is what its persistence id has before the first bar, or empty. */
  Source<StoredEvent, NotUsed> bySlices(EventFilter filter, String entityType, Offset offset) {
    EventFilter ofType = entityType.isEmpty() ? filter : filter.prefix(entityType + "|");
    return Stages.<StoredEvent>later(
            () ->
                connection
                    .open()
                    .thenApply(
                        keyspace ->
                            FolkmootSources.events(keyspace.client(), ofType, position(offset))))
        .filter(event -> entityTypeOf(event.stream()).equals(entityType));
  }

  static String entityTypeOf(String persistenceId) {
    return persistenceId.substring(0, Math.max(0, persistenceId.indexOf('|')));
  }

  /**
   * Emits the names of all streams, and then each new one. It remembers those that it has emitted.
   */
  Source<String, NotUsed> liveNames() {
    return Stages.later(() -> connection.open().thenCompose(this::liveNames));
  }

  private CompletionStage<Source<String, NotUsed>> liveNames(Connection.Opened keyspace) {
    CompletionStage<Source<StoredEvent, NotUsed>> later =
        CompletableFuture.completedFuture(Source.empty());
    for (int each = 0; each < keyspace.partitions(); each++) {
      int number = each;
      later =
          later.thenCompose(
              others ->
                  keyspace
                      .client()
                      .lastPosition(number)
                      .thenApply(
                          position ->
                              others.merge(
                                  FolkmootSources.events(
                                      keyspace.client(),
                                      EventFilter.ALL.partition(number),
                                      position))));
    }

    return later.thenApply(
        events ->
            EmittedNames.OF_PROCESS.distinct(
                connection
                    .names(client -> client.streams(""))
                    .concat(events.map(StoredEvent::stream))));
  }

  static long position(Offset offset) {
    if (offset instanceof Sequence position) return position.value();
    if (offset.equals(Offset.noOffset())) return 0;
    throw new IllegalArgumentException(
        "The offset is " + offset + ": allowed are Sequence and NoOffset");
  }
}
