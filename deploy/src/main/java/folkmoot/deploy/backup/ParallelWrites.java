package folkmoot.deploy.backup;

import folkmoot.deploy.client.RetryingClient;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Runs writes on several connections. Its caller waits while too many bytes are under way. */
final class ParallelWrites implements AutoCloseable {
  private static final int CONNECTIONS = 32;
  private static final int MOST_BYTES = 1 << 20;

  private final ClusterAccess cluster;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Deque<RetryingClient> idle = new ConcurrentLinkedDeque<>();
  private final Semaphore room = new Semaphore(MOST_BYTES);
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

  ParallelWrites(ClusterAccess cluster) {
    this.cluster = cluster;
  }

  /** Starts a write, or throws the failure of an earlier one. */
  void start(long bytes, Consumer<RetryingClient> write) {
    requireNoFailure();
    int weight = Math.clamp(bytes, MOST_BYTES / CONNECTIONS, MOST_BYTES);
    room.acquireUninterruptibly(weight);
    threads.execute(() -> {
      RetryingClient client = Objects.requireNonNullElseGet(idle.poll(), cluster::newClient);
      try {
        if (failure.get() == null) write.accept(client);
      } catch (RuntimeException failed) {
        failure.compareAndSet(null, failed);
      } finally {
        idle.push(client);
        room.release(weight);
      }
    });
  }

  /** Waits for all writes, and throws the first failure. */
  void finish() {
    await();
    requireNoFailure();
  }

  private void await() {
    room.acquireUninterruptibly(MOST_BYTES);
    room.release(MOST_BYTES);
  }

  private void requireNoFailure() {
    if (failure.get() != null) throw failure.get();
  }

  @Override
  public void close() {
    await();
    threads.shutdown();
    idle.forEach(RetryingClient::close);
  }
}
