package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.VirtualTime;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Adds, removes and exchanges the copies of a quorum keyspace while faults happen. It also
 * redirects and undoes moves, and removes nodes that were lost.
 */
final class QuorumOperator {
  private static final int PAUSE_MILLIS = 1200;

  private final VirtualTime time;
  private final QuorumCluster cluster;
  private final Machines machines;
  private final Random chance;
  private final int fewest;

  /** The node that was lost, as long as it has a copy. */
  private Optional<SimulatedMachine> lost = Optional.empty();

  /**
   * @param fewest copies that the group keeps
   */
  QuorumOperator(Machines.World world, QuorumCluster cluster, int fewest) {
    this.time = world.time();
    this.cluster = cluster;
    this.machines = cluster.machines();
    this.chance = world.lots().of("operator", 0);
    this.fewest = fewest;
  }

  /** Acts now and then. Once all is healed, it only finishes the removal of a lost node. */
  void begin() {
    time.laterForNobody(
        Duration.ofMillis(1 + chance.nextInt(PAUSE_MILLIS)).toNanos(),
        () -> {
          if (lost.isPresent()) remove(lost.get());
          else if (!machines.isHealed()) change();
          begin();
        });
  }

  boolean isRemovingLostNode() {
    return lost.isPresent();
  }

  /** Gives up a node: no move waits for it from now on. */
  void lose(SimulatedMachine machine) {
    lost = Optional.of(machine);
  }

  private void change() {
    boolean isMoving = cluster.group().move().isPresent();
    if (isMoving && chance.nextInt(8) > 0) return;
    List<String> wanted = nodes(cluster.group().settled());
    if (isMoving && chance.nextBoolean()) {
      machines.count("move_undone");
    } else {
      List<String> spare = spare();
      int lot = chance.nextInt(5);
      boolean adds = !spare.isEmpty() && (lot != 0 || wanted.size() <= fewest);
      boolean removes = !adds || lot != 1;
      if (removes) wanted.remove(chance.nextInt(wanted.size()));
      if (adds) wanted.add(spare.get(0));
      if (isMoving) machines.count("move_redirected");
      machines.count(adds && removes ? "copy_exchanged" : adds ? "copy_added" : "copy_removed");
    }
    cluster.moveTo(wanted);
  }

  private void remove(SimulatedMachine machine) {
    Keyspace.Group group = cluster.group();
    String nodeId = machine.voter.nodeId();
    if (!group.isAt(nodeId)) {
      lost = Optional.empty();
      machines.start(machine);
    } else if (group.move().filter(move -> !move.lost().contains(nodeId)).isPresent()) {
      cluster.declareLost(List.of(nodeId));
    } else if (nodes(group.members()).contains(nodeId)) {
      List<String> wanted = nodes(group.settled());
      if (wanted.remove(nodeId) && (wanted.size() < fewest || chance.nextBoolean()))
        spare().stream().findFirst().ifPresent(wanted::add);
      cluster.moveTo(wanted);
    }
  }

  /** Returns the nodes that can join, in random order. */
  private List<String> spare() {
    List<String> spare = nodes(machines.voters());
    spare.removeAll(nodes(cluster.group().settled()));
    Collections.shuffle(spare, chance);
    return spare;
  }

  private static List<String> nodes(Collection<Voter> copies) {
    return new ArrayList<>(copies.stream().map(Voter::nodeId).toList());
  }
}
