package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * The faults of a cluster of Raft replicas. In some moods there are others on the election of a
 * leader, beside those by the clock.
 */
final class RaftFaults extends Faults {
  private final RaftCluster cluster;
  private final Conditions conditions;
  private final SeededRandom seededRandom;
  private final Consumer<RaftFault> strike;
  private long installing;
  private long steps;
  private int figure8Act;

  RaftFaults(
      Machines.World world,
      RaftCluster cluster,
      Conditions conditions,
      Selection selection,
      Consumer<RaftFault> strike) {
    super(world, cluster.machines(), selection, conditions.faultPauseMillis());
    this.cluster = cluster;
    this.conditions = conditions;
    this.strike = strike;
    this.seededRandom = world.lots();
  }

  /** The same, with those of replicas. */
  @Override
  SortedMap<String, Integer> counts() {
    SortedMap<String, Integer> all = super.counts();
    all.putAll(cluster.snapshotCounts());
    return all;
  }

  /** One fault after the other, until all is healed. */
  void begin(RaftInvariants invariants) {
    invariants.onStanding(voter -> network().stragglers().release(cluster.member(voter).address()));
    switch (conditions.mood()) {
      case ELECTIONS, FIGURE_8 -> invariants.onLeader(this::onLeader);
      default -> {}
    }
    invariants.onInstalling(this::onInstalling);
    begin();
  }

  /** Between the new beginning of a log and that of the state a crash would leave a mix. */
  private void onInstalling(Voter voter, long index) {
    long number = ++installing;
    Random chance = seededRandom.of("installing", number);
    String id = "s" + number;
    if (isOver() || chance.nextInt(3) > 0 || !isToHappen(id)) return;
    SimulatedMachine machine = cluster.member(voter);
    later(
        chance.nextInt(20),
        () -> {
          tell(
              id,
              "crash_while_installing",
              String.format(Locale.ROOT, "%s crashes while it installs", machine));
          machines().crash(machine, 20 + chance.nextInt(500));
        });
  }

  /** Damages a log or a state within a time, since few of the other faults do. */
  void damageWithin(Duration span) {
    Random chance = seededRandom.of("damage", 0);
    if (isToHappen("r1")) later(chance.nextInt((int) span.toMillis()), () -> damage(chance));
  }

  /** Tries again while no disk may be damaged, or the chosen one has nothing durable yet. */
  private void damage(Random chance) {
    if (machines().isCalm || machines().counts().containsKey("disk_damaged")) return;
    RaftFault fault = fault("r1", chance);
    if (chance.nextBoolean()) fault.rot();
    else fault.rotState();
    later(100, () -> damage(chance));
  }

  /** Hits a leader between two steps of a move, before the others know of the last one. */
  void onStep(Voter leader) {
    Random chance = seededRandom.of("step", ++steps);
    String id = "m" + steps;
    if (!isOver() && chance.nextInt(5) == 0 && isToHappen(id))
      fault(id, chance).hitStep(cluster.member(leader));
  }

  private void onLeader(Voter leader, long term) {
    String id = "t" + term;
    int act = figure8Act++ % 4;
    if (isOver() || !isToHappen(id)) return;
    RaftFault fault = fault(id, seededRandom.of("leader", term));
    SimulatedMachine machine = cluster.member(leader);
    if (conditions.mood() == Conditions.Mood.FIGURE_8) fault.playFigure8(machine, act);
    else fault.hitNewLeader(machine);
  }

  @Override
  void strike(String id, Random chance) {
    strike.accept(fault(id, chance));
  }

  private RaftFault fault(String id, Random chance) {
    return new RaftFault(id, chance, this, cluster, conditions);
  }
}
