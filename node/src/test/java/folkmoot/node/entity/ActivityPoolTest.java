package folkmoot.node.entity;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.entity.Activity;
import folkmoot.node.time.Clock;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  @Test
  void aThreadThatIgnoresItsInterruptIsStuckAndHasNoResultUntilItEnds() {
    ActivityPool pool =
        new ActivityPool(
            Activity.of("a", Void.class, Void.class).with((attempt, input) -> null), clock);
    CallRequest request =
        new CallRequest(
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
