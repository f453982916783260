package folkmoot.gateway.routes.common;

import folkmoot.protocol.Format;
import folkmoot.protocol.client.CatalogRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Raises the format of the cluster for a feature that only saves space. No request waits for it or
 * fails without it. It ends the way back to an older release, so it happens only once enough bytes
 * would have gained by it. Any thread may call it.
 */
public final class BackgroundRaise {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** It is refused while a node has an older release. */
  private static final Duration ASK_AGAIN = Duration.ofMinutes(1);

  private final StepGate gate;
  private final int level;
  private final AtomicLong missingBytes;
  private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

  public BackgroundRaise(StepGate gate, Format format, long enoughBytes) {
    this.gate = gate;
    this.level = format.level();
    this.missingBytes = new AtomicLong(enoughBytes);
  }

  public void count(long bytes) {
    if (gate.keyspaces().level() >= level || missingBytes.addAndGet(-bytes) > 0) return;
    long now = System.nanoTime();
    long due = dueNanos.get();
    if (now - due >= 0 && dueNanos.compareAndSet(due, now + ASK_AGAIN.toNanos())) {
      var unused =
          gate.catalog().consult(TIMEOUT, to -> new CatalogRequest.RaiseLevel(level, TIMEOUT, to));
    }
  }
}
