package folkmoot.node.raft;

import folkmoot.node.engine.EngineContext;
import folkmoot.node.health.NodeHealth;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.raft.Fitness;
import folkmoot.protocol.raft.SlowNodeRule;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Decides four times a second whether this node is slow ({@link SlowNodeRule}), and how fit it is
 * to lead. It tells the health of the node, the log and the metrics.
 */
final class FitnessMonitor {
  /** An interval has ended. */
  record Tick() {}

  /**
   * Holds what the monitor works with.
   *
   * @param processorNanos returns the processor time that this process has used
   * @param onChange runs when the fitness of the node has changed
   */
  record Dependencies(
      NodeFitness fitness,
      RaftReplica.NodeFacts facts,
      LongSupplier processorNanos,
      Runnable onChange) {}

  private final ActorContext<Tick> context;
  private final EngineContext engine;
  private final Dependencies dependencies;
  private final NodeFitness fitness;
  private final NodeHealth health;
  private final StarvationDetector starvation;
  private final Gauge slow;
  private Fitness announced = Fitness.WELL;
  private SlowNodeRule.Verdict verdict = SlowNodeRule.Verdict.WELL;

  /** The process was starved since it last kept up. Its writes then lag, too, on any disk. */
  private boolean wasStarved;

  private FitnessMonitor(
      ActorContext<Tick> context, EngineContext engine, Dependencies dependencies) {
    context.setLoggerName(FitnessMonitor.class);
    this.context = context;
    this.engine = engine;
    this.dependencies = dependencies;
    this.fitness = dependencies.fitness();
    this.health = dependencies.facts().health();
    this.starvation =
        new StarvationDetector(
            fitness.rules().lag(),
            engine.clock(),
            dependencies.processorNanos(),
            context.getSystem().classicSystem().scheduler());
    this.slow =
        MeterFamily.of(engine.meters(), "folkmoot_raft_")
            .gauge("slow_node", "1 while this node is slow, else 0.");
    slow.set(0);
    rank();
  }

  static Behavior<Tick> create(EngineContext engine, Dependencies dependencies) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Tick(), SlowNodeRule.INTERVAL);
      return Behaviors.setup(
          context -> new FitnessMonitor(context, engine, dependencies).watching());
    });
  }

  private Behavior<Tick> watching() {
    return Behaviors.receive(Tick.class)
        .onMessage(Tick.class, tick -> onTick())
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  private Behavior<Tick> onTick() {
    boolean isStarved = starvation.endInterval();
    boolean wasSlow = verdict.isSlow();
    SlowNodeRule.Finding finding = fitness.endInterval(isStarved);
    verdict = fitness.rules().slowNode().next(verdict, finding, engine.clock().nanos());
    wasStarved = verdict.streak() > 0 && (wasStarved || isStarved);
    if (verdict.isSlow() != wasSlow) report();
    rank();
    return Behaviors.same();
  }

  private void report() {
    String cause =
        wasStarved ? "it gets too little processor time" : "its disk lags behind the majority";
    health.setSlowBecause(verdict.isSlow() ? Optional.of(cause) : Optional.empty());
    slow.set(verdict.isSlow() ? 1 : 0);
    String nodeId = engine.self().nodeId();
    if (!verdict.isSlow()) {
      context.getLog().info("{} is well again, and takes its share of the leaderships", nodeId);
      return;
    }
    context
        .getLog()
        .warn(
            "{} is slow: {}. It leaves the leaderships to others until it has kept up for {} s",
            nodeId,
            cause,
            verdict.recovery().toSeconds());
  }

  private void rank() {
    fitness.setAvoidsLeading(
        dependencies.facts().avoidingLeadership().contains(engine.self().nodeId()));
    Fitness next = fitness.get();
    if (next == announced) return;
    announced = next;
    dependencies.onChange().run();
  }

  private Behavior<Tick> onStopped() {
    starvation.stop();
    return Behaviors.same();
  }
}
