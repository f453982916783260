package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** The faults of correct members of a PBFT group: those of machines, disks, clocks and network. */
final class PbftFaults extends Faults {
  private static final WeightedChoice<Consumer<Fault>> ANY =
      new WeightedChoice<Consumer<Fault>>()
          .with(3, Fault::slowDisk)
          .with(2, Fault::hangDisk)
          .with(1, Fault::failDisk)
          .with(4, Fault::crash)
          .with(3, Fault::crashAfterSending)
          .with(2, Fault::kill)
          .with(3, Fault::pause)
          .with(1, Fault::longPause)
          .with(3, Fault::isolate)
          .with(2, fault -> fault.partitions.split())
          .with(1, fault -> fault.partitions.ring())
          .with(1, fault -> fault.partitions.bridge())
          .with(2, fault -> fault.partitions.cutAtRandom())
          .with(4, Fault::healLinks)
          .with(2, Fault::stop)
          .with(2, Fault::crashAll)
          .with(3, Fault::changeWeather)
          .with(1, Fault::drift);

  private final SeededRandom lots;
  private long views;

  PbftFaults(Machines.World world, Machines machines, Selection selection, int pauseMillis) {
    super(world, machines, selection, pauseMillis);
    this.lots = world.lots();
  }

  /** One fault after the other by the clock, and some where a view changes. */
  void begin(PbftEpochs epochs) {
    epochs.onView(this::onView);
    begin();
  }

  /** A member is between two views: what it has said, and not written, would be forgotten. */
  private void onView(String member) {
    long number = ++views;
    Random chance = lots.of("view", number);
    String id = "v" + number;
    if (isOver() || chance.nextInt(8) > 0 || !isToHappen(id)) return;
    boolean all = chance.nextInt(3) == 0;
    later(
        chance.nextInt(12),
        () -> {
          tell(id, "crash_between_views", member + (all ? " and all others crash" : " crashes"));
          for (SimulatedMachine machine : machines().members()) {
            if (all || machine.voter.nodeId().equals(member))
              machines().crash(machine, 20 + chance.nextInt(300));
          }
        });
  }

  /** The catalog has ended a step of an exchange: some machines know it, and few disks do. */
  void onStep(long revision) {
    Random chance = lots.of("step", revision);
    String id = "s" + revision;
    if (isOver() || chance.nextInt(3) > 0 || !isToHappen(id)) return;
    List<SimulatedMachine> victims = new ArrayList<>(machines().members());
    if (chance.nextBoolean()) victims.removeIf(machine -> chance.nextBoolean());
    if (chance.nextInt(3) == 0) {
      tell(id, "late_flush", "the disks of " + victims + " hang");
      for (SimulatedMachine machine : victims)
        later(chance.nextInt(200), () -> machines().hangDisk(machine, chance.nextInt(2500)));
      return;
    }
    later(
        chance.nextInt(200),
        () -> {
          tell(id, "crash_in_exchange", victims + " crash");
          for (SimulatedMachine machine : victims)
            machines().crash(machine, 20 + chance.nextInt(300));
        });
  }

  /**
   * Damages the log of a member, which then counts as faulty. The caller sees to it that there are
   * not too many of these.
   */
  void rot(SimulatedMachine machine) {
    Random chance = lots.of("rot", 0);
    later(
        2000 + chance.nextInt(8000),
        () -> {
          if (!isToHappen("r1") || !machine.disk().rot(chance)) return;
          tell("r1", "bit_rot", "a durable bit on the disk of " + machine + " turns around");
          machines().crash(machine, 20 + chance.nextInt(300));
        });
  }

  @Override
  void strike(String id, Random chance) {
    ANY.draw(chance).accept(new Fault(id, chance, this, 64 << 10));
  }
}
