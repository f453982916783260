package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.membership.ClockRule;
import java.time.Duration;
import java.util.Optional;

/**
 * Sets the clock of one node an hour or a week ahead or back, once it has compared that clock. No
 * other judge makes an allowance for it, and the time of no log may follow.
 */
final class WrongClocks implements Workload {
  /** With this rule, each node goes by its own steady clock. */
  static final ClockRule NOT_COMPARED =
      new ClockRule() {
        @Override
        public boolean compares() {
          return false;
        }
      };

  private static final long[] WRONG_MILLIS = {3_600_000, 604_800_000, -3_600_000};

  /** The clocks of sound machines differ by less. */
  private static final long TOLERATED_MILLIS = 30_000;

  private final ServicesWorld world;
  private final RaftCluster cluster;

  WrongClocks(ServicesWorld world) {
    this.world = world;
    this.cluster = world.cluster();
  }

  @Override
  public void start() {
    world.within(2000, this::setWrong);
    look();
  }

  private void setWrong() {
    if (cluster.machines().isCalm) return;
    Optional<SimulatedMachine> leader =
        cluster.machines().primary().filter(any -> world.chance().nextBoolean());
    Optional<SimulatedNode> chosen =
        leader
            .filter(SimulatedMachine::isAlive)
            .map(cluster::running)
            .or(world::anyNode)
            .filter(node -> node.actors.clock.isKnown());
    if (chosen.isEmpty()) {
      world.within(200, this::setWrong);
      return;
    }
    SimulatedNode node = chosen.get();
    node.environment.wrongMillis = WRONG_MILLIS[world.chance().nextInt(WRONG_MILLIS.length)];
    world
        .log()
        .note("the clock of %s is wrong by %s ms", node.machine, node.environment.wrongMillis);
    world.count("wrong_clock");
    if (leader.isPresent()) world.count("wrong_clock_at_leader");
    world.after(
        Duration.ofMillis(500 + world.chance().nextInt(8000)),
        () -> {
          if (node.actors.health.hasWrongClock()) world.count("wrong_clock_named");
          node.environment.wrongMillis = 0;
        });
  }

  private void look() {
    if (cluster.machines().isHealed()) return;
    world.within(200, this::look);
    for (SimulatedMachine machine : cluster.members()) {
      if (!machine.isAlive()) continue;
      cluster
          .running(machine)
          .environment
          .storesOfCopies
          .forEach((copy, store) ->
              world
                  .log()
                  .check(
                      !store.isOpen() || store.logTime() < machine.wallMillis() + TOLERATED_MILLIS,
                      "clocks: the time of %s at %s has followed a wrong clock",
                      copy,
                      machine));
    }
  }
}
