package folkmoot.pekko;

import folkmoot.client.EventFilter;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.StoredEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Follows all events of a range of slices, also through splits. When the range lies in one
 * partition no more, it follows both halves. Only the events of one stream keep their order.
 *
 * @param max inclusive
 */
record SliceRange(KeyspaceClient keyspace, int min, int max) {
  static final int SLICES = 1024;

  /** Returns the slices that a partition had when its keyspace was opened. */
  static SliceRange of(Connection.Opened keyspace, int partition) {
    int width = SLICES / keyspace.partitions();
    return new SliceRange(keyspace.client(), partition * width, (partition + 1) * width - 1);
  }

  /**
   * Returns a source with all events that are stored after the stage has completed. It can run
   * once.
   */
  CompletionStage<Source<StoredEvent, NotUsed>> fromNow() {
    return keyspace
        .lastPosition(filter())
        .thenApply(this::after)
        .exceptionallyCompose(failure ->
            wasSplit(failure)
                ? lower().fromNow().thenCompose(first -> upper().fromNow().thenApply(first::merge))
                : CompletableFuture.failedFuture(failure));
  }

  /** A position of a partition is valid in all its children. */
  private Source<StoredEvent, NotUsed> after(long position) {
    AtomicLong passed = new AtomicLong(position);
    return FolkmootSources.events(keyspace, filter(), position)
        .map(event -> {
          passed.set(event.position());
          return event;
        })
        .recoverWithRetries(
            1,
            new PFBuilder<Throwable, Source<StoredEvent, NotUsed>>()
                .match(
                    FolkmootException.class,
                    SliceRange::wasSplit,
                    refusal -> lower().resumed(passed.get()).merge(upper().resumed(passed.get())))
                .build());
  }

  /** A query that has begun waits for the nodes, however long that takes. */
  private Source<StoredEvent, NotUsed> resumed(long position) {
    return LiveStreams.retried(() -> after(position));
  }

  private static boolean wasSplit(Throwable failure) {
    return Connection.hasCode(failure, "cross_group");
  }

  private EventFilter filter() {
    return EventFilter.ALL.slices(min, max).withGaps();
  }

  private SliceRange lower() {
    return new SliceRange(keyspace, min, (min + max) / 2);
  }

  private SliceRange upper() {
    return new SliceRange(keyspace, (min + max) / 2 + 1, max);
  }
}
