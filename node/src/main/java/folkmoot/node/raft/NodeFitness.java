package folkmoot.node.raft;

import folkmoot.node.health.NodeHealth;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.SlowNodeRule;
import java.util.concurrent.atomic.LongAdder;

/**
 * Joins the replicas of a node with its {@link FitnessMonitor}. They count their writes here, and
 * read the fitness of the node. It is used by many threads.
 */
public final class NodeFitness {
  private final FitnessRules rules;
  private final NodeHealth health;
  private final Counter offers;
  private final LongAdder lagging = new LongAdder();
  private final LongAdder keepingUp = new LongAdder();
  private volatile boolean avoidsLeading;

  NodeFitness(FitnessRules rules, NodeHealth health, Meters meters) {
    this.health = health;
    this.rules = rules;
    this.offers =
        MeterFamily.of(meters, "folkmoot_raft_")
            .counter("leadership_offers", "Offers of a group to a voter that is fitter to lead.");
  }

  FitnessRules rules() {
    return rules;
  }

  Fitness get() {
    return Fitness.of(avoidsLeading, health.isSlow(), health.hasWrongClock(), health.cannotServe());
  }

  void setAvoidsLeading(boolean avoids) {
    avoidsLeading = avoids;
  }

  void countWrite(boolean lags) {
    (lags ? lagging : keepingUp).increment();
  }

  void countOffer() {
    offers.add(1);
  }

  /** Sums up the writes since the last call. */
  SlowNodeRule.Finding endInterval(boolean isStarved) {
    return rules.slowNode().finding(lagging.sumThenReset(), keepingUp.sumThenReset(), isStarved);
  }
}
