package folkmoot.node.dispatch;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TurnExecutorTest {
  private final AtomicLong clock = new AtomicLong();
  private final Deque<Runnable> turns = new ArrayDeque<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final ExecutorService pool = Executors.newSingleThreadExecutor();
  private final TurnExecutor executor =
      new TurnExecutor(
          turns::add,
          new TurnExecutor.Limit(3, 100),
          clock::get,
          pool,
          (thread, failure) -> failures.add(failure));

  @AfterEach
  void stop() {
    executor.shutdown();
  }

  @Test
  void aTurnRunsSeveralTasksInOrderAndThenYields() {
    List<Integer> ran = new ArrayList<>();
    for (int task : List.of(1, 2, 3, 4)) executor.execute(() -> ran.add(task));
    assertThat(turns).hasSize(1);
    turns.remove().run();
    assertThat(ran).containsExactly(1, 2, 3);
    turns.remove().run();
    assertThat(ran).containsExactly(1, 2, 3, 4);
    assertThat(turns).isEmpty();
  }

  @Test
  void aTurnEndsWhenItsTimeIsOver() {
    for (int task = 0; task < 3; task++) executor.execute(() -> clock.addAndGet(60));
    turns.remove().run();
    assertThat(clock).hasValue(120);
    turns.remove().run();
    assertThat(clock).hasValue(180);
  }

  @Test
  void thePoolRunsTasksOnlyWhileTheTurnIsBlocked() {
    List<Thread> ran = new ArrayList<>();
    executor.execute(() -> {
      CompletableFuture<Thread> waiting = submit(executor);
      executor.check();
      executor.check();
      ran.add(waiting.join());
      ran.add(submit(executor).join());
    });
    turns.remove().run();
    assertThat(ran).hasSize(2).doesNotContain(Thread.currentThread());

    CompletableFuture<Thread> later = submit(executor);
    executor.check();
    turns.remove().run();
    assertThat(later).isCompletedWithValue(Thread.currentThread());
  }

  @Test
  void aFatalErrorIsReportedAndLosesNoOtherTask() {
    Error fatal = new StackOverflowError();
    executor.execute(() -> {
      throw fatal;
    });
    CompletableFuture<Thread> next = submit(executor);
    while (!turns.isEmpty()) turns.remove().run();
    assertThat(failures).containsExactly(fatal);
    assertThat(next).isCompleted();
  }

  @Test
  void thePoolRunsTasksAfterTheLoopHasEnded() {
    TurnExecutor orphan =
        new TurnExecutor(
            turn -> {
              throw new RejectedExecutionException();
            },
            new TurnExecutor.Limit(3, 100),
            clock::get,
            pool,
            (thread, failure) -> {});
    assertThat(submit(orphan).join()).isNotSameAs(Thread.currentThread());
  }

  private static CompletableFuture<Thread> submit(TurnExecutor to) {
    return CompletableFuture.supplyAsync(Thread::currentThread, to)
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
