package folkmoot.client;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.LocalNodes;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client renews a lock at a real node. The test moves the clock of the client. */
@Tag("slow")
@Tag("long")
class LockRenewalTest {
  private static final Duration TTL = Duration.ofHours(1);
  private static final String LOCK = "/v1/locks/renewed";

  private final SkippingThreads threads = new SkippingThreads();

  /** Runs the timers of renewals only when the test skips the time until them. */
  private static final class SkippingThreads extends Threads {
    private record Timer(Duration delay, Runnable task) {}

    private final Queue<Timer> renewals = new ConcurrentLinkedQueue<>();
    private final AtomicLong skippedNanos = new AtomicLong();

    SkippingThreads() {
      super(Optional.empty());
    }

    @Override
    long nanoTime() {
      return System.nanoTime() + skippedNanos.get();
    }

    @Override
    void after(Duration delay, Runnable task) {
      if (delay.compareTo(PATIENCE.multipliedBy(2)) > 0) renewals.add(new Timer(delay, task));
      else super.after(delay, task);
    }

    void awaitTimer() {
      Poll.until("the timer of the next renewal", () -> !renewals.isEmpty());
    }

    void skipToRenewal() {
      awaitTimer();
      Timer timer = renewals.remove();
      assertThat(timer.delay()).isLessThanOrEqualTo(TTL.dividedBy(3));
      skippedNanos.addAndGet(timer.delay().toNanos());
      timer.task().run();
    }
  }

  @Test
  void aLockRenewsItselfUntilARenewalIsRefused(@TempDir Path folder) {
    try (LocalNodes nodes = new LocalNodes(1, folder, Map.of());
        FolkmootClient client =
            FolkmootClient.builder("http://127.0.0.1:" + nodes.node(0).port())
                .timeout(PATIENCE)
                .build(threads)) {
      HeldLock lock = client.lock("renewed", "ann", TTL).join().orElseThrow();
      for (int renewal = 0; renewal < 5; renewal++) {
        // The node does not skip time, so its lock gets what is left after a third of the TTL.
        String shorter = "{\"fencingToken\":" + lock.fencingToken() + ",\"ttlMs\":2400000}";
        client.call("POST", LOCK + "/renew", shorter).join();
        threads.skipToRenewal();
        threads.awaitTimer();
        assertThat(client.call("GET", LOCK, "").join().path("remainingMs").asLong())
            .isGreaterThan(2_400_000);
        assertThat(lock.isHeld()).isTrue();
      }
      assertThat(Duration.ofNanos(threads.skippedNanos.get())).isGreaterThan(TTL);
      assertThat(client.lock("renewed", "bob", TTL).join()).isEmpty();

      client.call("DELETE", LOCK + "?force=true", "").join();
      threads.skipToRenewal();
      Poll.until("the loss of the lock", () -> lock.lost().isDone());
      assertThat(lock.isHeld()).isFalse();
      lock.release().join();
    }
  }
}
