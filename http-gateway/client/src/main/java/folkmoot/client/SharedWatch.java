package folkmoot.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Follows one type of entities for all who wait for a state, because a node has few watches.
 *
 * <p>All read their states whenever the watch begins or fails, so nothing falls between a read and
 * the watch. Where there are no watches, as with PBFT, that makes them poll.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on, or ends the watch.
final class SharedWatch {
  /** It stays open for the next wait. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private final Cluster cluster;
  private final String path;
  private final Map<String, Set<StateWait<?>>> waits = new HashMap<>();

  /** It is there also after it has failed, until the next one is due. */
  private Optional<EventFeed> feed = Optional.empty();

  private boolean lingers;

  SharedWatch(Cluster cluster, String path) {
    this.cluster = cluster;
    this.path = path;
  }

  void add(String id, StateWait<?> wait) {
    synchronized (this) {
      waits.computeIfAbsent(id, first -> new LinkedHashSet<>()).add(wait);
    }
    wait.result().whenComplete((state, failure) -> remove(id, wait));
    open();
    wait.read();
  }

  private synchronized void remove(String id, StateWait<?> wait) {
    waits.computeIfPresent(
        id, (same, others) -> others.remove(wait) && others.isEmpty() ? null : others);
    if (!waits.isEmpty() || lingers) return;
    lingers = true;
    cluster.threads().after(LINGER, this::closeIfIdle);
  }

  private void closeIfIdle() {
    Optional<EventFeed> idle;
    synchronized (this) {
      lingers = false;
      idle = feed.filter(any -> waits.isEmpty());
    }
    idle.ifPresent(EventFeed::close);
  }

  private void open() {
    EventFeed opened;
    synchronized (this) {
      if (feed.isPresent() || waits.isEmpty()) return;
      opened = new EventFeed(cluster, path, Optional.empty(), Set.of("put", "progress"));
      feed = Optional.of(opened);
    }
    follow(opened, false);
  }

  private void follow(EventFeed open, boolean hasBegun) {
    open.next()
        .whenComplete(
            (page, failure) ->
                cluster
                    .threads()
                    .callBack(
                        () -> {
                          if (failure != null || page.isEmpty()) onEnd(open);
                          else onEvents(open, hasBegun, page.get());
                        }));
  }

  private void onEvents(EventFeed open, boolean hadBegun, List<EventFeed.Event> events) {
    if (!hadBegun && !events.isEmpty()) readAll();
    for (EventFeed.Event event : events) {
      if (!event.type().equals("put")) continue;
      Fields change = Fields.orNone(event.data());
      waitsOf(change.text("id")).forEach(wait -> wait.onChange(change));
    }
    follow(open, hadBegun || !events.isEmpty());
  }

  private void onEnd(EventFeed ended) {
    ended.close();
    readAll()
        .whenComplete((nothing, failure) -> cluster.threads().after(StateWait.PAUSE, this::reopen));
  }

  private void reopen() {
    synchronized (this) {
      feed = Optional.empty();
    }
    open();
  }

  private synchronized List<StateWait<?>> waitsOf(String id) {
    return List.copyOf(waits.getOrDefault(id, Set.of()));
  }

  private CompletableFuture<Void> readAll() {
    List<StateWait<?>> all;
    synchronized (this) {
      all = waits.values().stream().flatMap(Set::stream).toList();
    }
    return CompletableFuture.allOf(
        all.stream().map(StateWait::read).toArray(CompletableFuture<?>[]::new));
  }
}
