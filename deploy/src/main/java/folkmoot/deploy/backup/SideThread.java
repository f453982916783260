package folkmoot.deploy.backup;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs one task at a time beside its caller, and throws the failure of a task at the next call. */
final class SideThread implements AutoCloseable {
  interface Task {
    void run() throws IOException;
  }

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  boolean isBusy() {
    return !last.isDone();
  }

  /** Waits for the task before, and starts this one. */
  void start(Task task) throws IOException {
    await();
    last =
        CompletableFuture.runAsync(
            () -> {
              try {
                task.run();
              } catch (IOException failed) {
                throw new CompletionException(failed);
              }
            },
            thread);
  }

  void await() throws IOException {
    try {
      last.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof IOException cause) throw cause;
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /** Waits for the last task, whose failure no longer matters. */
  @Override
  public void close() {
    last.exceptionally(failed -> null).join();
    thread.shutdown();
  }
}
