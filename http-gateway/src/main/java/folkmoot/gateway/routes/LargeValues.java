package folkmoot.gateway.routes;

import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.StepGate;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.watch.HistoryBounds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Raises the format of the cluster for histories that refer to large values. That ends the way back
 * to an older release, so only a request that older releases do not know causes it. The request
 * does not wait for it.
 */
final class LargeValues {
  /** If a slow node misses it, large values are stored twice until a later attempt succeeds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** It is refused while a node has an older release. */
  private static final Duration ASK_AGAIN = Duration.ofMinutes(1);

  private final StepGate gate;
  private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

  LargeValues(StepGate gate) {
    this.gate = gate;
  }

  void observe(RequestInfo request, Body body) {
    boolean isLarge =
        body instanceof Body.Whole whole && whole.bytes().length >= HistoryBounds.LARGE_VALUE_BYTES;
    if (!isLarge || gate.keyspaces().level() >= HistoryBounds.REFERENCES_LEVEL) return;
    boolean isOffered =
        request
            .keyspace()
            .flatMap(gate.keyspaces().types()::of)
            .filter(EngineType::hasBulkStorage)
            .isPresent();
    if (!isOffered || !request.method().equals("PUT") || !request.prefersMinimal()) return;
    long now = System.nanoTime();
    long due = dueNanos.get();
    if (now - due >= 0 && dueNanos.compareAndSet(due, now + ASK_AGAIN.toNanos()))
      gate.catalog()
          .consult(
              TIMEOUT,
              to -> new CatalogRequest.RaiseLevel(HistoryBounds.REFERENCES_LEVEL, TIMEOUT, to));
  }
}
