package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.node.Poll;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts with {@link Tallies} until it is closed. No command may fail, be lost or count twice. */
final class TallyWriter implements AutoCloseable {
  private static final int PAUSES = 10;

  private final CompletableFuture<Void> running;
  private volatile long count;
  private volatile boolean closed;

  TallyWriter(String[] urls, List<String> keyspaces) {
    running =
        CompletableFuture.runAsync(
            () -> run(urls, keyspaces), task -> new Thread(task, "tallies").start());
  }

  private void run(String[] urls, List<String> keyspaces) {
    try (FolkmootClient client = FolkmootClient.builder(urls).timeout(PATIENCE).build()) {
      for (long next = 1; !closed; next++) {
        for (String keyspace : keyspaces)
          assertThat(
                  client
                      .keyspace(keyspace)
                      .entity(Tallies.TYPE, "load")
                      .ask(new Tallies.Add(1))
                      .join())
              .as("the count in %s", keyspace)
              .isEqualTo(next);
        count = next;
        for (int pause = 0; pause < PAUSES; pause++) Poll.pause();
      }
    }
  }

  /** Waits for a round that begins after this call. */
  void awaitMoreCommands() {
    long awaited = count + 2;
    Poll.until("more commands", () -> count >= awaited || running.isDone());
    if (running.isDone()) running.join();
  }

  @Override
  public void close() {
    closed = true;
    running.join();
  }
}
