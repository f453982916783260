package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class ThreadsTest {
  @Test
  void aCallbackMayAwaitALaterOneAlsoIfTheExecutorRunsItAtOnce() {
    Threads threads = new Threads(Optional.of(Runnable::run));
    CompletableFuture<String> first = new CompletableFuture<>();
    CompletableFuture<String> second = new CompletableFuture<>();
    threads.callBack(() -> first.complete(second.join()));
    threads.callBack(() -> second.complete("done"));
    assertThat(first.join()).isEqualTo("done");
    threads.close();
  }

  @Test
  void aFlushDoesNotWaitForTheQueueOfCallbacks() {
    Threads threads = new Threads(Optional.empty());
    CompletableFuture<String> flushedBy = new CompletableFuture<>();
    Flusher flusher =
        new Flusher(threads, () -> flushedBy.complete(Thread.currentThread().getName()));
    synchronized (threads) {
      // No worker can take a task meanwhile.
      flusher.afterCallbacks();
      assertThat(flushedBy.join()).isEqualTo("folkmoot-client-timer");
    }
    threads.close();
  }
}
