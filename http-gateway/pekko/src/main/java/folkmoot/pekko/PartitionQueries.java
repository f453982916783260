package folkmoot.pekko;

import com.typesafe.config.Config;
import folkmoot.client.EventFilter;
import folkmoot.client.StoredEvent;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Selects the events or the changes of one partition, by tag or by slices.
 *
 * @param scope limits queries by tag to a partition or to slices, if the settings name any
 */
record PartitionQueries(Connection connection, Optional<UnaryOperator<EventFilter>> scope) {
  private static final Pattern SLICES = Pattern.compile("([0-9]{1,4})-([0-9]{1,4})");

  /** Reads the settings {@code partition} and {@code slices} of a plug-in. */
  static Optional<UnaryOperator<EventFilter>> scopeOf(Config settings) {
    int partition =
        settings.hasPath("partition") ? PluginSettings.wholeNumber(settings, "partition") : -1;
    String slices = settings.hasPath("slices") ? settings.getString("slices") : "";
    if (slices.isEmpty())
      return partition < 0 ? Optional.empty() : Optional.of(filter -> filter.partition(partition));
    if (partition >= 0)
      throw new IllegalArgumentException(
          "The plug-in has both partition and slices: keep only slices");
    Matcher ends = SLICES.matcher(slices);
    if (ends.matches()) {
      int min = Integer.parseInt(ends.group(1));
      int max = Integer.parseInt(ends.group(2));
      if (min <= max && max < SliceRange.SLICES)
        return Optional.of(filter -> filter.slices(min, max));
    }
    throw new IllegalArgumentException(
        "The setting slices is " + slices + ": allowed is MIN-MAX, with 0 <= MIN <= MAX <= 1023");
  }

  Source<StoredEvent, NotUsed> byTag(EventFilter filter, String tag, Offset offset) {
    return Stages.later(() ->
        connection.open().thenApply(keyspace -> byTag(keyspace, filter, tag, position(offset))));
  }

  private Source<StoredEvent, NotUsed> byTag(
      Connection.Opened keyspace, EventFilter filter, String tag, long after) {
    if (scope.isEmpty() && keyspace.partitions() > 1)
      throw new IllegalArgumentException(
          "A query by tag follows one of the "
              + keyspace.partitions()
              + " partitions: name its slices in the setting slices of the plug-in");
    EventFilter ofPartition = scope.map(limit -> limit.apply(filter)).orElse(filter);
    return FolkmootSources.events(keyspace.client(), ofPartition.tag(tag), after);
  }

  /** The type of an entity is what its persistence id has before the first bar, or empty. */
  Source<StoredEvent, NotUsed> bySlices(EventFilter filter, String entityType, Offset offset) {
    EventFilter ofType = entityType.isEmpty() ? filter : filter.prefix(entityType + "|");
    return Stages.<StoredEvent>later(() ->
            connection
                .open()
                .thenApply(keyspace ->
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
      SliceRange range = SliceRange.of(keyspace, each);
      later = later.thenCompose(others -> range.fromNow().thenApply(others::merge));
    }
    return later.thenApply(events ->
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
