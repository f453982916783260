package folkmoot.client;

import folkmoot.entity.EntityEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs the handler of a consumer on a daemon thread of its own, one page at a time. So the consumer
 * can stop waiting for a handler that does not return.
 */
final class HandlerThread {
  private final Consumer<List<EntityEvent>> handler;
  private final ExecutorService executor = Executors.newSingleThreadExecutor(this::newThread);
  private volatile Thread thread;
  private volatile CompletableFuture<Void> page = CompletableFuture.completedFuture(null);
  private boolean isInHandler;
  private boolean isGivenUp;

  HandlerThread(Consumer<List<EntityEvent>> handler) {
    this.handler = handler;
  }

  private Thread newThread(Runnable work) {
    thread = new Thread(work, "folkmoot-consumer-handler");
    thread.setDaemon(true);
    return thread;
  }

  /** Begins a page. The last one must have ended. */
  synchronized CompletableFuture<Void> begin(List<EntityEvent> events) {
    isGivenUp = false;
    page = CompletableFuture.runAsync(() -> handle(events), executor);
    return page;
  }

  private void handle(List<EntityEvent> events) {
    try {
      if (enter()) handler.accept(events);
    } finally {
      leave();
    }
  }

  private synchronized boolean enter() {
    isInHandler = true;
    return !isGivenUp;
  }

  private synchronized void leave() {
    isInHandler = false;
  }

  /** Interrupts the page that runs. The executor clears the interrupt before the next one. */
  synchronized void interrupt() {
    isGivenUp = true;
    if (isInHandler) thread.interrupt();
  }

  /** Returns a future that completes when no page runs, however the last one has ended. */
  synchronized CompletableFuture<Void> idle() {
    return page.exceptionally(failed -> null);
  }

  /** Waits for the page that runs, and tells whether it has ended. */
  boolean endsWithin(long millis) {
    try {
      page.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | InterruptedException seenBelow) {
      // The caller looks at the page itself.
    }
    return page.isDone();
  }

  boolean isCurrent() {
    return Thread.currentThread().equals(thread);
  }

  void stop() {
    executor.shutdown();
  }
}
