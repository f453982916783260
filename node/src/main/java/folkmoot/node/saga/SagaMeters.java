package folkmoot.node.saga;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.saga.Saga;

/** The metrics of the coordinator. Its gauges are 0 at a node that does not coordinate. */
public final class SagaMeters {
  private final Gauge activeGauge;
  private final Gauge stuckGauge;
  private final Counter completed;
  private final Counter compensated;
  private volatile int stuck;

  public SagaMeters(Meters meters) {
    MeterFamily family = MeterFamily.of(meters, "folkmoot_sagas_");
    activeGauge = family.gauge("active", "Sagas that run or compensate.");
    stuckGauge = family.gauge("stuck", "Sagas that wait for an operator.");
    completed = family.counter("completed", "Sagas that this node has completed.");
    compensated = family.counter("compensated", "Sagas that this node has compensated.");
  }

  /** Returns how many sagas wait for an operator. Any thread may ask. */
  public int stuck() {
    return stuck;
  }

  void set(int active, int stuckNow) {
    activeGauge.set(active);
    stuckGauge.set(stuckNow);
    stuck = stuckNow;
  }

  void entered(Saga.State state) {
    if (state.isFinished()) (state == Saga.State.COMPLETED ? completed : compensated).add(1);
  }
}
