package folkmoot.client;

import folkmoot.client.transport.Repeat;
import folkmoot.client.transport.Response;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Gives a handler the events of a type, on a thread of its own. It never reads ahead: a page from
 * before a split could otherwise come after a later one.
 */
final class FeedConsumer implements AutoCloseable, Cluster.Open {
  private static final int PAGE_EVENTS = 10_000;
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Duration LOCK_TTL = Duration.ofSeconds(10);

  private final Calls calls;
  private final EntityType<?, ?, ?> type;
  private final String path;
  private final String name;
  private final Consumer<List<EntityEvent>> handler;
  private final Thread thread = new Thread(this::run, "folkmoot-consumer");
  private volatile CompletableFuture<?> awaited = new CompletableFuture<>();
  private volatile boolean isClosed;
  private int partitions = 1;
  private long nextWarningNanos = System.nanoTime();

  FeedConsumer(
      Calls calls,
      String keyspace,
      EntityType<?, ?, ?> type,
      String consumer,
      Consumer<List<EntityEvent>> handler) {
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
    this.handler = Objects.requireNonNull(handler, "handler");
  }

  AutoCloseable start() {
    if (!calls.cluster().begin(this)) throw FolkmootException.closed();
    thread.setDaemon(true);
    thread.start();
    return this;
  }

  private void run() {
    String owner = "process " + ProcessHandle.current().pid();
    while (!isClosed) {
      try {
        await(put(Map.of()));
        await(LockAttempt.start(calls, name, owner, LOCK_TTL, Duration.ofDays(1)))
            .ifPresent(this::follow);
      } catch (RuntimeException failed) {
        warn(failed);
        pause(POLL_NANOS);
      }
    }
    calls.cluster().end(this);
  }

  private void follow(HeldLock lock) {
    Map<Integer, Long> dueNanos = new HashMap<>();
    while (!isClosed && lock.isHeld()) {
      long now = System.nanoTime();
      long wait = POLL_NANOS;
      for (int partition = 0; partition < partitions && !isClosed; partition++) {
        if (dueNanos.getOrDefault(partition, now) - now <= 0)
          dueNanos.put(partition, poll(partition, lock));
        wait = Math.min(wait, dueNanos.get(partition) - now);
      }
      pause(now + wait - System.nanoTime());
    }
    // The user's executor completes this future, and its only thread may be waiting in close().
    lock.release().orTimeout(LOCK_TTL.toSeconds(), TimeUnit.SECONDS).join();
  }

  /**
   * Returns when the partition is due again. One that fails slowly leaves the others as much time.
   */
  private long poll(int partition, HeldLock lock) {
    long began = System.nanoTime();
    try {
      return deliver(partition, lock) ? began : began + POLL_NANOS;
    } catch (Throwable failed) {
      warn(failed);
      return System.nanoTime() + Math.max(POLL_NANOS, System.nanoTime() - began);
    }
  }

  /** Handles one page, and returns true if the next one should be read at once. */
  private boolean deliver(int partition, HeldLock lock) {
    String query = "?partition=" + partition + "&limit=" + PAGE_EVENTS;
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
    partitions = (int) page.requiredNumber("partitions");
    List<EntityEvent> events = ReceivedEvent.allOf(type, page);
    if (isClosed || !lock.isHeld()) return false;
    Thread.interrupted(); // An interrupt that the last batch has left would fail all later ones.
    if (!events.isEmpty()) handler.accept(events);
    try {
      if (page.flag("advances")) put(Map.of("token", page.text("token"))).join();
      return page.flag("more");
    } catch (CompletionException failed) {
      if (hasCode(failed, "precondition_failed")) return true;
      throw failed;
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

  private void warn(Throwable failure) {
    if (isClosed || System.nanoTime() - nextWarningNanos < 0) return;
    nextWarningNanos = System.nanoTime() + BETWEEN_WARNINGS_NANOS;
    Log.warn("The consumer " + name + " has failed, and tries again", Calls.cause(failure));
  }

  @Override
  public void onClose() {
    isClosed = true;
    awaited.cancel(false);
  }

  @Override
  public void close() {
    onClose();
    try {
      if (!Thread.currentThread().equals(thread)) thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
