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
 * <p>All read their states whenever events begin to flow, so nothing falls between a read and the
 * watch. While none flow, as with PBFT, they poll.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback goes on, or ends the watch.
final class SharedWatch {
  /** It stays open for the next wait. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private final Cluster cluster;
  private final String path;
  private final Map<String, Set<StateWait<?>>> waits = new HashMap<>();
  private Optional<EventFeed> feed = Optional.empty();

  /** The watch has only just been opened, and new waits put off their first reads. */
  private boolean isOpening;

  private boolean isFlowing;
  private boolean polls;
  private boolean lingers;

  SharedWatch(Cluster cluster, String path) {
    this.cluster = cluster;
    this.path = path;
  }

  void add(String id, StateWait<?> wait) {
    boolean opens;
    boolean reads;
    synchronized (this) {
      waits.computeIfAbsent(id, first -> new LinkedHashSet<>()).add(wait);
      opens = feed.isEmpty() && !polls;
      isOpening |= opens;
      reads = !isOpening;
      if (!isFlowing) startPolling();
    }
    wait.result().whenComplete((state, failure) -> remove(id, wait));
    if (opens) open();
    if (reads) wait.read();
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
      if (feed.isPresent()) return;
      opened =
          new EventFeed(cluster, path, Optional.empty(), Set.of("put", "progress"))
              .telling(this::startPolling);
      feed = Optional.of(opened);
    }
    follow(opened);
  }

  private void follow(EventFeed open) {
    open.next()
        .whenComplete((page, failure) ->
            cluster
                .threads()
                .callBack(() -> {
                  if (failure != null || page.isEmpty()) onEnd(open);
                  else onEvents(open, page.get());
                }));
  }

  private void onEvents(EventFeed open, List<EventFeed.Event> events) {
    if (!events.isEmpty() && beginsToFlow()) readAll();
    for (EventFeed.Event event : events) {
      if (!event.type().equals("put")) continue;
      Fields change = Fields.orNone(event.data());
      // A change that cannot be read may be that of any entity.
      if (!change.has("id")) readAll();
      waitsOf(change.text("id")).forEach(wait -> wait.onChange(change));
    }
    follow(open);
  }

  private synchronized boolean beginsToFlow() {
    boolean begins = !isFlowing;
    isFlowing = true;
    isOpening = false;
    return begins;
  }

  private void onEnd(EventFeed ended) {
    ended.close();
    boolean wasOpening;
    synchronized (this) {
      wasOpening = isOpening;
      isOpening = false;
      feed = Optional.empty();
      startPolling();
    }
    if (wasOpening) readAll();
  }

  private synchronized void startPolling() {
    isFlowing = false;
    if (!polls && !waits.isEmpty()) cluster.threads().after(StateWait.PAUSE, this::poll);
    polls |= !waits.isEmpty();
  }

  private void poll() {
    synchronized (this) {
      isOpening = false;
      polls = !isFlowing && !waits.isEmpty();
      if (!polls) return;
    }
    open();
    readAll()
        .whenComplete((nothing, failure) -> cluster.threads().after(StateWait.PAUSE, this::poll));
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
