package folkmoot.node.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Activity;
import folkmoot.node.Poll;
import folkmoot.node.time.Clock;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ActivityPoolTest {
  private final AtomicLong seconds = new AtomicLong();

  private final Clock clock =
      new Clock() {
        @Override
        public long nanos() {
          return TimeUnit.SECONDS.toNanos(seconds.get());
        }

        @Override
        public long wallMillis() {
          return 0;
        }
      };

  private final ActivityPool pool =
      new ActivityPool(
          Activity.of("a", Void.class, Void.class).with((attempt, input) -> null), clock);

  private static CallRequest request() {
    return new CallRequest(
        "@a",
        "POST",
        "",
        new byte[0],
        "key",
        "key",
        Duration.ofDays(1),
        false,
        false,
        Optional.empty(),
        Optional.empty());
  }

  /** Virtual threads would fail this: none gives way while it computes. */
  @Test
  void attemptsThatComputeKeepNoOtherOneFromBeginning() throws InterruptedException {
    int attempts = Runtime.getRuntime().availableProcessors() + 1;
    CountDownLatch begun = new CountDownLatch(attempts);
    for (int attempt = 0; attempt < attempts; attempt++)
      pool.run(
          request(),
          () -> {
            begun.countDown();
            while (begun.getCount() > 0) Thread.onSpinWait();
            return new CallResult.Rejected("");
          },
          result -> {});
    assertThat(begun.await(Poll.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    pool.close();
  }

  @Test
  void aThreadThatIgnoresItsInterruptIsStuckAndHasNoResultUntilItEnds() {

    CallRequest request = request();
    Semaphore begun = new Semaphore(0);
    Semaphore gate = new Semaphore(0);
    CompletableFuture<CallResult> result = new CompletableFuture<>();
    pool.run(
        request,
        () -> {
          begun.release();
          gate.acquireUninterruptibly();
          return new CallResult.Rejected("interrupted: " + Thread.interrupted());
        },
        result::complete);
    begun.acquireUninterruptibly();

    seconds.set(100);
    assertThat(pool.stuck()).as("before the interrupt").isZero();
    pool.interrupt(request);
    seconds.set(111);
    assertThat(pool.stuck()).isOne();
    assertThat(result).isNotDone();

    gate.release();
    assertThat(result.join()).isEqualTo(new CallResult.Rejected("interrupted: true"));
    assertThat(pool.stuck()).isZero();
    pool.close();
  }
}
