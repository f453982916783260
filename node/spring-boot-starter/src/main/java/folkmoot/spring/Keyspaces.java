package folkmoot.spring;

import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures the keyspaces of the properties. It goes on in the background if the cluster does not
 * serve in time, since the other founders may be started only after this application.
 */
final class Keyspaces implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Keyspaces.class);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Connection connection;
  private final Map<String, Map<String, Object>> wanted;
  private final CompletableFuture<Void> ensured = new CompletableFuture<>();
  private final Thread thread = new Thread(this::run, "folkmoot-keyspaces");
  private volatile String obstacle = "the cluster has not answered yet";

  private Keyspaces(Connection connection, Map<String, Map<String, Object>> wanted) {
    this.connection = connection;
    this.wanted = wanted;
    thread.setDaemon(true);
  }

  /**
   * Returns when the keyspaces exist, or after {@code keyspace-wait}.
   *
   * @throws IllegalStateException if the cluster has refused one of them
   */
  static Keyspaces ensure(Connection connection, FolkmootProperties properties)
      throws InterruptedException {
    Duration wait = properties.duration("keyspace-wait");
    // The properties say nothing of the peers of the application's own node or client.
    boolean isAlone = connection.isOwned() && properties.isAlone();
    Keyspaces keyspaces = new Keyspaces(connection, properties.keyspaces());
    keyspaces.thread.start();
    try {
      keyspaces.ensured.get(isAlone ? Long.MAX_VALUE : wait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException refused) {
      throw new IllegalStateException(keyspaces.obstacle, refused.getCause());
    } catch (TimeoutException late) {
      LOG.warn("the application starts without its keyspaces: {}", keyspaces.obstacle);
    }
    return keyspaces;
  }

  /** Makes the bean of a keyspace. */
  KeyspaceClient client(String name) {
    return connection.client().keyspace(name);
  }

  /** Runs an action now if the keyspaces exist, and else as soon as they do. */
  void whenEnsured(Runnable action) {
    if (obstacle().isEmpty()) {
      action.run();
      return;
    }
    var _ =
        ensured.thenRun(() -> {
          try {
            action.run();
          } catch (RuntimeException | Error failed) {
            LOG.error("a listener of FolkmootReadyEvent has failed", failed);
          }
        });
  }

  /** Says why the keyspaces cannot be used, if so. */
  Optional<String> obstacle() {
    boolean isDone = ensured.isDone() && !ensured.isCompletedExceptionally();
    return isDone ? Optional.empty() : Optional.of(obstacle);
  }

  private void run() {
    try {
      if (connection.node().isPresent()) connection.node().get().ready().get();
      for (String name : wanted.keySet()) while (!isEnsured(name)) Thread.sleep(PAUSE.toMillis());
      ensured.complete(null);
    } catch (InterruptedException closed) {
      ensured.cancel(false);
    } catch (ExecutionException | RuntimeException refused) {
      Throwable cause = refused instanceof ExecutionException ? refused.getCause() : refused;
      obstacle = "the keyspaces of folkmoot.keyspaces cannot be used: " + cause.getMessage();
      LOG.error(obstacle);
      ensured.completeExceptionally(cause);
    }
  }

  private boolean isEnsured(String name) throws InterruptedException, ExecutionException {
    try {
      connection.withoutSpans().ensureKeyspace(name, wanted.get(name)).get();
      return true;
    } catch (ExecutionException failed) {
      if (!(failed.getCause() instanceof FolkmootException answer)) throw failed;
      if (answer.status() >= 400 && answer.status() < 500 && answer.status() != 429)
        throw new IllegalStateException(name + ": " + answer.getMessage(), answer);
      if (connection.node().filter(node -> node.ended().isDone()).isPresent()) throw failed;
      obstacle = "the keyspace " + name + " is not confirmed yet: " + answer.getMessage();
      return false;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
