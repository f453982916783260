package folkmoot.pekko;

import folkmoot.client.EventStream;
import folkmoot.client.FolkmootException;
import folkmoot.client.StoredEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.function.Creator;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Follows any number of streams with one subscription for each partition. It only wakes the
 * queries, and each reads its own events. So a slow one delays no other, and costs no memory.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks only end queries and subscriptions.
final class LiveStreams {
  private static final RestartSettings RETRIES =
      RestartSettings.create(Duration.ofMillis(100), Duration.ofSeconds(3), 0.2)
          .withRestartOn(LiveStreams::mayPass);

  private final ActorSystem system;
  private final Map<Integer, Feed> feeds = new HashMap<>();

  /** Holds the subscription of a partition, and those who wait for it. */
  private static final class Feed {
    final Map<String, Set<BoundedSourceQueue<Done>>> waiting = new HashMap<>();
    final SharedKillSwitch stop = KillSwitches.shared("feed");
  }

  LiveStreams(ActorSystem system) {
    this.system = system;
  }

  /** Runs a source again while it fails for a reason that passes. */
  static <T> Source<T, NotUsed> retried(Creator<Source<T, ?>> source) {
    return RestartSource.onFailuresWithBackoff(RETRIES, source);
  }

  private static boolean mayPass(Throwable failure) {
    return Stages.cause(failure) instanceof FolkmootException refusal
        && (refusal.status() == 429
            || refusal.status() >= 500
            || Set.of("no_answer", "too_many_calls", "invalid_answer").contains(refusal.code()));
  }

  /** Emits the events of a stream between two versions, without fillers. It can run once. */
  Source<StoredEvent, NotUsed> events(Connection.Opened keyspace, String id, long from, long to) {
    Reader reader = new Reader(keyspace.client().stream(id).withGaps(), id, from, to);
    return signals(keyspace, id)
        .flatMapConcat(signal -> retried(() -> Stages.later(reader::catchUp)))
        .takeWhile(Optional::isPresent)
        .map(Optional::get);
  }

  /** Keeps the place of one query. */
  private static final class Reader {
    private final EventStream stream;
    private final String id;
    private final long to;
    private volatile long next;
    private volatile long version;

    Reader(EventStream stream, String id, long from, long to) {
      this.stream = stream;
      this.id = id;
      this.next = from;
      this.to = to;
    }

    /** An empty element says that the query is complete. */
    CompletionStage<Source<Optional<StoredEvent>, NotUsed>> catchUp() {
      return stream
          .version()
          .thenApply(last -> {
            if (last < version)
              throw new IllegalStateException(
                  id + " has fewer events than before: it was erased or restored");
            version = last;
            Source<Optional<StoredEvent>, NotUsed> events =
                next > last
                    ? Source.empty()
                    : Journal.events(stream.read(next), Math.min(to, last)).map(this::passed);
            return last < to ? events : events.concat(Source.single(Optional.empty()));
          });
    }

    private Optional<StoredEvent> passed(StoredEvent event) {
      next = event.version() + 1;
      return Optional.of(event);
    }
  }

  /**
   * Emits once at the start, and after each new event. A signal that waits stands for later ones.
   */
  private Source<Done, NotUsed> signals(Connection.Opened keyspace, String id) {
    int partition =
        Persistence.get(system).sliceForPersistenceId(id)
            * keyspace.partitions()
            / Persistence.get(system).numberOfSlices();
    return Source.<Done>queue(1)
        .watchTermination((queue, ended) -> {
          Feed feed = join(keyspace, partition, id, queue);
          ended.whenComplete((done, failure) -> leave(feed, partition, id, queue));
          return NotUsed.notUsed();
        });
  }

  private synchronized Feed join(
      Connection.Opened keyspace, int partition, String id, BoundedSourceQueue<Done> queue) {
    boolean isFirst = !feeds.containsKey(partition);
    Feed feed = feeds.computeIfAbsent(partition, first -> new Feed());
    feed.waiting.computeIfAbsent(id, first -> new HashSet<>()).add(queue);
    queue.offer(Done.done());
    if (isFirst) subscribe(keyspace, partition, feed);
    return feed;
  }

  private void subscribe(Connection.Opened keyspace, int partition, Feed feed) {
    Creator<CompletionStage<Source<StoredEvent, NotUsed>>> fromNow =
        () ->
            SliceRange.of(keyspace, partition)
                .fromNow()
                .thenApply(events -> {
                  forAll(feed, queue -> queue.offer(Done.done()));
                  return events;
                });
    retried(() -> Stages.later(fromNow))
        .via(feed.stop.flow())
        .runForeach(event -> wake(feed, event.stream()), system)
        .exceptionally(failure -> fail(feed, partition, Stages.cause(failure)));
  }

  private synchronized void wake(Feed feed, String id) {
    feed.waiting.getOrDefault(id, Set.of()).forEach(queue -> queue.offer(Done.done()));
  }

  private synchronized void forAll(Feed feed, Consumer<BoundedSourceQueue<Done>> action) {
    feed.waiting.values().stream().flatMap(Set::stream).toList().forEach(action);
  }

  private synchronized Done fail(Feed feed, int partition, Throwable failure) {
    feeds.remove(partition, feed);
    forAll(
        feed,
        queue -> {
          try {
            queue.fail(failure);
          } catch (IllegalStateException hasEnded) {
            // Its query was cancelled at the same moment.
          }
        });
    return Done.done();
  }

  private synchronized void leave(
      Feed feed, int partition, String id, BoundedSourceQueue<Done> queue) {
    feed.waiting.computeIfPresent(
        id, (same, queues) -> queues.remove(queue) && queues.isEmpty() ? null : queues);
    if (!feed.waiting.isEmpty()) return;
    feeds.remove(partition, feed);
    feed.stop.shutdown();
  }
}
