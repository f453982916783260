package folkmoot.client;

import folkmoot.client.transport.FeedPace;
import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Gives a handler the events of a type, while it holds the lock of the consumer. It never reads
 * ahead: a page from before a split could otherwise come after a later one.
 *
 * <p>It gives the lock up if its handler keeps failing, or if it meets events that a newer instance
 * should read. The queue of the lock then serves those that wait, and this instance last.
 */
final class FeedConsumer implements AutoCloseable, Cluster.Open {
  private static final int PAGE_EVENTS = 10_000;
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long CHECK_MILLIS = 50;
  private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Duration LOCK_TTL = Duration.ofSeconds(10);

  /** Holds what it knows of one partition. That outlasts the lock. */
  private final class Partition {
    final int number = partitions.size();
    final FeedPace pace = new FeedPace(PAGE_EVENTS, options.firstPause, options.longestPause);
    long dueNanos = System.nanoTime();
  }

  private final Calls calls;
  private final EntityType<?, ?, ?> type;
  private final String path;
  private final String name;
  private final ConsumerOptions options;
  private final HandlerThread handler;
  private final ConsumerVersions versions;
  private final Thread thread = new Thread(this::run, "folkmoot-consumer");
  private final List<Partition> partitions = new ArrayList<>();
  private volatile CompletableFuture<?> awaited = new CompletableFuture<>();
  private volatile boolean isClosed;

  /** Once it is closed, the page that runs is interrupted at this time. */
  private volatile long drainEndNanos;

  private boolean yieldsLock;
  private long nextWarningNanos = System.nanoTime();

  FeedConsumer(
      Calls calls,
      String keyspace,
      EntityType<?, ?, ?> type,
      String consumer,
      Consumer<List<EntityEvent>> handler,
      ConsumerOptions options) {
    if (!consumer.matches("[A-Za-z0-9_-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of a consumer is 1 to 64 of A-Z, a-z, 0-9, _ and -, not \"" + consumer + "\"");
    // Its polls belong to no session and to no trace.
    Cluster cluster = calls.cluster();
    this.calls =
        new Calls(cluster, cluster::run, calls.values(), false, Optional.of(CallTrace.NONE));
    this.type = type;
    this.path =
        "/v1/keyspaces/" + Text.escaped(keyspace) + "/feeds/" + type.name() + "/" + consumer;
    this.name = String.join(":", "feed", Text.escaped(keyspace), type.name(), consumer);
    this.options = Objects.requireNonNull(options, "options");
    this.handler = new HandlerThread(Objects.requireNonNull(handler, "handler"));
    this.versions = new ConsumerVersions(this.calls, name, type.version());
  }

  AutoCloseable start() {
    if (!calls.cluster().begin(this)) throw FolkmootException.closed();
    thread.setDaemon(true);
    thread.start();
    return this;
  }

  static CompletableFuture<Optional<HeldLock>> lock(Calls calls, String name) {
    String owner = "process " + ProcessHandle.current().pid();
    return LockAttempt.start(calls, name, owner, LOCK_TTL, Duration.ofDays(1));
  }

  private void run() {
    partitions.add(new Partition());
    versions.announce();
    while (!isClosed) {
      try {
        await(handler.idle());
        await(put(Map.of()));
        await(lock(calls, name)).ifPresent(this::follow);
      } catch (RuntimeException failed) {
        warn("", failed);
        pause(POLL_NANOS);
      }
    }
    handler.stop();
    awaitRelease(versions.withdraw());
    calls.cluster().end(this);
  }

  /** Each partition that is due has its turn before the lock is given up. */
  private void follow(HeldLock lock) {
    yieldsLock = false;
    while (mayDeliver(lock) && !yieldsLock) {
      long wait = POLL_NANOS;
      for (int number = 0; number < partitions.size() && mayDeliver(lock); number++) {
        Partition partition = partitions.get(number);
        if (partition.dueNanos - System.nanoTime() <= 0) poll(partition, lock);
        wait = Math.min(wait, partition.dueNanos - System.nanoTime());
      }
      if (!yieldsLock) pause(wait);
    }
    awaitRelease(lock.release());
  }

  private boolean mayDeliver(HeldLock lock) {
    return !isClosed && lock.isHeld() && handler.endsWithin(0);
  }

  /** The user's executor completes this future, and its only thread may be waiting in close(). */
  private static void awaitRelease(CompletableFuture<Void> release) {
    release.orTimeout(LOCK_TTL.toSeconds(), TimeUnit.SECONDS).exceptionally(runsOut -> null).join();
  }

  /** Sets when the partition is due again. One that fails slowly leaves the others as much time. */
  private void poll(Partition partition, HeldLock lock) {
    long began = System.nanoTime();
    try {
      partition.dueNanos = deliver(partition, lock) ? began : began + POLL_NANOS;
      return;
    } catch (PageFailed failed) {
      partition.dueNanos = System.nanoTime() + onFailure(partition, failed).toNanos();
    } catch (RuntimeException failed) {
      warn(" to read the partition " + partition.number, failed);
      partition.dueNanos = System.nanoTime() + POLL_NANOS;
    }
    long now = System.nanoTime();
    if (partitions.size() > 1 && partition.dueNanos - now < now - began)
      partition.dueNanos = now + (now - began);
  }

  private Duration onFailure(Partition partition, PageFailed failed) {
    Duration pause = partition.pace.onFailure(failed.events.size());
    yieldsLock |= partition.pace.isStuck();
    if (partition.pace.hasFoundBadEvent()) nextWarningNanos = System.nanoTime();
    EntityEvent first = failed.events.get(0);
    warn(
        String.format(
            Locale.ROOT,
            " in the partition %d at %s %s (%s, number %d of the entity %s)",
            partition.number,
            failed.events.size() == 1
                ? "the event"
                : failed.events.size() + " events, of which the first is",
            first.id(),
            first.name(),
            first.number(),
            first.entityId()),
        failed.getCause());
    return pause;
  }

  /** Handles one page, and returns true if the next one should be read at once. */
  private boolean deliver(Partition partition, HeldLock lock) throws PageFailed {
    Fields page = read(partition);
    List<EntityEvent> events = ReceivedEvent.allOf(type, page);
    if (events.stream().anyMatch(event -> event.typeVersion() > type.version())
        && await(versions.isNewerRunning())) {
      yieldsLock = true;
      return false;
    }
    if (!mayDeliver(lock)) return false;
    if (!events.isEmpty()) handle(events, lock);
    partition.pace.onSuccess();
    try {
      if (page.flag("advances")) put(Map.of("token", page.text("token"))).join();
      return page.flag("more");
    } catch (CompletionException failed) {
      if (hasCode(failed, "precondition_failed")) return true;
      throw failed;
    }
  }

  private Fields read(Partition partition) {
    String query = "?partition=" + partition.number + "&limit=" + partition.pace.positions();
    Fields page;
    try {
      page =
          Fields.of(
              await(calls.run(() -> Call.of("GET", path + query, "", Optional.empty()))).body());
    } catch (CompletionException failed) {
      // The keyspace may come from a backup that is older than the consumer.
      if (hasCode(failed, "consumer_not_found")) await(put(Map.of()));
      throw failed;
    }
    long count = page.requiredNumber("partitions");
    while (partitions.size() < count) partitions.add(new Partition());
    while (partitions.size() > Math.max(1, count)) partitions.removeLast();
    return page;
  }

  /** Waits for the handler, and interrupts it when its page may no longer run. */
  private void handle(List<EntityEvent> events, HeldLock lock) throws PageFailed {
    long began = System.nanoTime();
    CompletableFuture<Void> page = handler.begin(events);
    Optional<String> reason = Optional.empty();
    while (reason.isEmpty() && !handler.endsWithin(CHECK_MILLIS))
      reason = reasonToInterrupt(began, lock);
    if (reason.isPresent()) {
      handler.interrupt();
      if (isClosed)
        Log.warn("The consumer " + name + " interrupts its handler, since " + reason.get());
      // Most handlers return now, and the next instance should not run beside them.
      handler.endsWithin(1000);
      throw new PageFailed(
          events, new TimeoutException("The handler was interrupted, since " + reason.get()));
    }
    try {
      page.join();
    } catch (CompletionException failed) {
      throw new PageFailed(events, failed.getCause());
    }
  }

  private Optional<String> reasonToInterrupt(long beganNanos, HeldLock lock) {
    long now = System.nanoTime();
    if (isClosed && now - drainEndNanos >= 0)
      return Optional.of("it was closed. The events come again");
    if (!lock.isHeld()) return Optional.of("the lock is lost");
    return options
        .pageTimeout
        .filter(limit -> now - beganNanos >= limit.toNanos())
        .map(limit -> "it has taken " + limit.toMillis() + " ms");
  }

  private static final class PageFailed extends Exception {
    private static final long serialVersionUID = 1;
    final transient List<EntityEvent> events;

    PageFailed(List<EntityEvent> events, Throwable cause) {
      super(cause);
      this.events = events;
    }
  }

  private CompletableFuture<Response> put(Map<String, String> body) {
    Call call = Call.of("PUT", path, Values.plain(body), Optional.empty());
    return calls.run(() -> call.repeated(Repeat.FREELY));
  }

  private static boolean hasCode(CompletionException failed, String code) {
    return failed.getCause() instanceof FolkmootException refusal && refusal.code().equals(code);
  }

  /** Waits for a call that the close cancels. */
  private <T> T await(CompletableFuture<T> call) {
    awaited = call;
    if (isClosed) call.cancel(false);
    return call.join();
  }

  private void pause(long nanos) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    awaited = over;
    calls.cluster().threads().after(Duration.ofNanos(nanos), () -> over.complete(null));
    if (!isClosed) over.exceptionally(closed -> null).join();
  }

  private void warn(String where, Throwable failure) {
    if (isClosed || System.nanoTime() - nextWarningNanos < 0) return;
    nextWarningNanos = System.nanoTime() + BETWEEN_WARNINGS_NANOS;
    Log.warn(
        "The consumer " + name + " has failed" + where + ", and tries again", Calls.cause(failure));
  }

  private synchronized void stopWithin(Duration drain) {
    long end = System.nanoTime() + drain.toNanos();
    if (!isClosed || end - drainEndNanos < 0) drainEndNanos = end;
    isClosed = true;
    awaited.cancel(false);
  }

  /** Without its client, no page can store its position. */
  @Override
  public void onClose() {
    stopWithin(Duration.ZERO);
  }

  @Override
  public void close() {
    stopWithin(options.drain);
    try {
      if (!handler.isCurrent()) thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
