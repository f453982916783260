package folkmoot.deploy.endtoend;

import folkmoot.node.Poll;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats some calls on a thread of its own, until one fails. */
final class Rounds implements AutoCloseable {
  private final AtomicInteger count = new AtomicInteger();
  private final CompletableFuture<Void> loop;
  private volatile boolean isOver;

  Rounds(Runnable round) {
    loop =
        CompletableFuture.runAsync(
            () -> {
              while (!isOver) {
                round.run();
                count.incrementAndGet();
              }
            },
            task -> new Thread(task).start());
  }

  void awaitMore() {
    int wanted = count.get() + 2;
    Poll.until("further rounds", () -> count.get() >= wanted || loop.isDone());
    if (loop.isDone()) loop.join();
  }

  /** Returns the number of rounds. */
  int end() {
    close();
    loop.join();
    return count.get();
  }

  @Override
  public void close() {
    isOver = true;
  }
}
