package folkmoot.node.simulation;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Stands for the catalog in a simulation of PBFT. Each machine learns its versions late, skips
 * some, and may start with an older one than it has seen.
 */
final class PbftCatalogs {
  private final Machines.World world;
  private final Machines machines;
  private final Consumer<SimulatedMachine> listener;
  private final Random chance;
  private final List<Catalog> versions = new ArrayList<>();
  private final SortedMap<Voter, Integer> known = new TreeMap<>();

  /** The version that survives a crash of each machine. */
  private final SortedMap<Voter, Integer> flushed = new TreeMap<>();

  /**
   * @param listener is told when a machine that runs has learned another version
   */
  PbftCatalogs(
      Machines.World world, Machines machines, Catalog first, Consumer<SimulatedMachine> listener) {
    this.world = world;
    this.machines = machines;
    this.listener = listener;
    this.chance = world.lots().of("catalogs", 0);
    versions.add(first);
  }

  Catalog latest() {
    return versions.get(versions.size() - 1);
  }

  Catalog at(SimulatedMachine machine) {
    return versions.get(known.getOrDefault(machine.voter, 0));
  }

  void write(Catalog next) {
    versions.add(next);
    machines.members().forEach(this::tellLater);
  }

  /** A machine starts with what its disk has. */
  void restart(SimulatedMachine machine) {
    if (versions.size() == 1) return;
    int version = known.getOrDefault(machine.voter, 0) - chance.nextInt(4);
    known.put(machine.voter, flushed.merge(machine.voter, Math.max(0, version), Math::max));
    tellLater(machine);
  }

  /** Makes durable what a machine knows, as a node does before it deletes a copy. */
  void flush(SimulatedMachine machine) {
    flushed.put(machine.voter, known.getOrDefault(machine.voter, 0));
  }

  private void tellLater(SimulatedMachine machine) {
    int version = versions.size() - 1;
    int mostMillis = !machines.isHealed() && chance.nextInt(6) == 0 ? 3000 : 50;
    world
        .time()
        .laterForNobody(
            Duration.ofMillis(1 + chance.nextInt(mostMillis)).toNanos(),
            () -> {
              if (!machine.isAlive() || known.getOrDefault(machine.voter, 0) >= version) return;
              known.put(machine.voter, version);
              world.findings().note("%s learns version %s of the catalog", machine, version);
              listener.accept(machine);
            });
  }
}
