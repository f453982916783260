package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** The faults of the members of a quorum keyspace: also disks that are lost with all data. */
final class QuorumFaults extends Faults {
  /** These faults need no knowledge of the engine. */
  static final WeightedChoice<Consumer<Fault>> ANY =
      new WeightedChoice<Consumer<Fault>>()
          .with(3, Fault::slowDisk)
          .with(2, Fault::hangDisk)
          .with(1, Fault::failDisk)
          .with(4, Fault::crash)
          .with(4, Fault::crashAfterSending)
          .with(2, Fault::kill)
          .with(2, Fault::pause)
          .with(1, Fault::longPause)
          .with(4, Fault::isolate)
          .with(2, fault -> fault.partitions.split())
          .with(1, fault -> fault.partitions.ring())
          .with(2, fault -> fault.partitions.cutAtRandom())
          .with(4, Fault::healLinks)
          .with(2, Fault::stop)
          .with(1, Fault::crashAll)
          .with(3, Fault::changeWeather)
          .with(1, Fault::drift);

  private final QuorumCluster cluster;
  private final boolean losesDisks;
  private final Optional<QuorumOperator> operator;
  private final SeededRandom lots;

  /**
   * @param losesDisks whether disks are lost, one at a time
   * @param operator is present if the group moves; then whole nodes are lost, too
   */
  QuorumFaults(
      Machines.World world,
      QuorumCluster cluster,
      Selection selection,
      int pauseMillis,
      boolean losesDisks,
      Optional<QuorumOperator> operator) {
    super(world, cluster.machines(), selection, pauseMillis);
    this.cluster = cluster;
    this.losesDisks = losesDisks;
    this.operator = operator;
    this.lots = world.lots();
    cluster.onRevision(this::strikeMove);
  }

  /** A step of a move is short, so faults by the clock would seldom hit it. */
  private void strikeMove(Keyspace.Group group) {
    String id = "v" + group.revision();
    Random chance = lots.of("fault in a move", group.revision());
    int lot = chance.nextInt(6);
    if (isOver() || lot > 3 || !isToHappen(id)) return;
    later(
        chance.nextInt(600),
        () -> {
          if (lot == 0) strike(id, chance);
          else if (lot == 1 && mayLose()) lose(id, chance);
          else if (lot == 2)
            new Partitions(id, chance, this).cutOff(any(chance), 200 + chance.nextInt(4000));
          else new Partitions(id, chance, this).split();
        });
  }

  private boolean mayLose() {
    return losesDisks
        && operator.filter(QuorumOperator::isRemovingLostNode).isEmpty()
        && cluster.isComplete();
  }

  private void lose(String id, Random chance) {
    if (operator.isPresent() && chance.nextBoolean()) loseNode(id, chance);
    else loseDisk(id, chance);
  }

  /** A node that was given up may still wake up before it is removed. */
  private void loseNode(String id, Random chance) {
    SimulatedMachine machine = any(chance);
    tell(id, "lost_node", machine + " dies and is removed");
    if (chance.nextBoolean()) machines().crash(machine);
    else machines().crash(machine, chance.nextInt(5000));
    operator.orElseThrow().lose(machine);
  }

  @Override
  void strike(String id, Random chance) {
    int lot = chance.nextInt(6);
    if (lot == 0 && mayLose()) lose(id, chance);
    else if (lot == 1) releaseLateFrames(id, chance);
    else ANY.draw(chance).accept(new Fault(id, chance, this, 64 << 10));
  }

  private void releaseLateFrames(String id, Random chance) {
    SimulatedMachine machine = any(chance);
    note(id, "late frames come to " + machine);
    network().stragglers().release(machine.address());
  }

  private SimulatedMachine any(Random chance) {
    return cluster.keepers().get(chance.nextInt(cluster.keepers().size()));
  }

  private void loseDisk(String id, Random chance) {
    SimulatedMachine machine = any(chance);
    tell(id, "lost_disk", machine + " loses its disk and comes back with an empty one");
    cluster.replaceDisk(machine, 50 + chance.nextInt(1000));
  }
}
