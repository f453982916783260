package folkmoot.node.dispatch;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.DiskCalls;
import folkmoot.protocol.health.DiskCall;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
          new TurnExecutor.Home(turns::add, turns::add, 50),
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
    Executor ended =
        turn -> {
          throw new RejectedExecutionException();
        };
    TurnExecutor orphan =
        new TurnExecutor(
            new TurnExecutor.Home(ended, ended, 0),
            new TurnExecutor.Limit(3, 100),
            clock::get,
            pool,
            (thread, failure) -> {});
    assertThat(submit(orphan).join()).isNotSameAs(Thread.currentThread());
  }

  @Test
  void aCarrierRunsTheTurnThatItHasCausedAfterItsOwnTask() {
    List<String> ran = new ArrayList<>();
    Carrier.run(() -> {
      executor.execute(() -> ran.add("caused"));
      ran.add("own");
    });
    assertThat(ran).containsExactly("own", "caused");
    assertThat(turns).isEmpty();
  }

  @Test
  void aCarrierPassesItsTurnsOnBeforeItUsesTheDisk() {
    Carrier.run(() -> {
      executor.execute(() -> {});
      assertThat(turns).isEmpty();
      new DiskCalls().run(DiskCall.STATE_READ, () -> assertThat(turns).hasSize(1));
    });
    assertThat(turns).hasSize(1);
  }

  @Test
  void slowTurnsStayAtHomeUntilTheyAreQuickAgain() {
    Carrier.run(() -> executor.execute(() -> clock.addAndGet(1000)));
    int atHome = 0;
    do {
      Carrier.run(() -> executor.execute(() -> {}));
      if (turns.isEmpty()) break;
      turns.remove().run();
    } while (++atHome < 100);
    assertThat(atHome).isBetween(2, 20);
  }

  @Test
  void aCarrierTakesOnlyAFewTurnsInARow() {
    int[] carried = {0};
    Carrier.Turn endless =
        new Carrier.Turn() {
          @Override
          public void carry() {
            carried[0]++;
            Carrier.keep(this);
          }

          @Override
          public void sendHome() {}
        };
    Carrier.run(() -> Carrier.keep(endless));
    assertThat(carried[0]).isEqualTo(4);
    assertThat(Carrier.keep(endless)).as("outside a carrier").isFalse();
  }

  @Test
  void anotherThreadSelectsWhileTheCarriedTurnHangs() {
    try (SelectorExecutor selector = new SelectorExecutor(Executors.newFixedThreadPool(2))) {
      CompletableFuture<Thread> hanging = new CompletableFuture<>();
      CompletableFuture<Thread> selecting =
          new CompletableFuture<Thread>().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      selector.execute(() -> {
        selector.execute(() -> selecting.complete(Thread.currentThread()));
        executor.execute(() -> {
          hanging.complete(Thread.currentThread());
          selecting.join();
        });
      });
      Thread first = hanging.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      selector.check();
      assertThat(selecting).isNotDone();
      selector.check();
      assertThat(selecting.join()).isNotSameAs(first);
    }
  }

  private static CompletableFuture<Thread> submit(TurnExecutor to) {
    return CompletableFuture.supplyAsync(Thread::currentThread, to)
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
