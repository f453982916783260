package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.SimulatedNetwork.Weather;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Injects one fault into the machines, disks, clocks or network of a simulation, whatever runs
 * there. Each fault draws its target from a random source of its own.
 */
class Fault {
  final Random chance;
  final Machines machines;
  final SimulatedNetwork network;
  final Partitions partitions;
  private final String id;
  private final Faults faults;
  private final long reserveBytes;

  /**
   * @param reserveBytes what a journal keeps free: a full disk may have some of that left
   */
  Fault(String id, Random chance, Faults faults, long reserveBytes) {
    this.id = id;
    this.chance = chance;
    this.faults = faults;
    this.machines = faults.machines();
    this.network = faults.network();
    this.reserveBytes = reserveBytes;
    this.partitions = new Partitions(id, chance, faults);
  }

  final SimulatedMachine any() {
    return machines.members().get(chance.nextInt(machines.members().size()));
  }

  /** The machine on which the others depend now; if there is none, it is any. */
  final SimulatedMachine primary() {
    SimulatedMachine other = any();
    return machines.primary().orElse(other);
  }

  final SimulatedMachine victim() {
    return chance.nextBoolean() ? primary() : any();
  }

  final void tell(String kind, String what, Object... facts) {
    faults.tell(id, kind, String.format(Locale.ROOT, what, facts));
  }

  final void later(int leastMillis, int moreMillis, Runnable action) {
    faults.later(leastMillis + chance.nextInt(moreMillis), action);
  }

  // ---- disks

  /** Writes wait long for the disk, and mostly the machine crashes before they are done. */
  final void slowDisk() {
    SimulatedMachine machine = victim();
    slowDown(machine, 1000 + chance.nextInt(2000));
    if (chance.nextInt(4) > 0) later(20, 900, () -> crash(machine));
  }

  final void slowDown(SimulatedMachine machine, int forMillis) {
    tell("slow_disk", "the disk of %s is slow for %s ms", machine, forMillis);
    machines.slowDisk(machine, forMillis);
  }

  /** A sync takes seconds: longer than a leader has patience with its own disk. */
  final void hangDisk() {
    SimulatedMachine machine = victim();
    int forMillis = 1000 + chance.nextInt(3000);
    tell("hanging_disk", "the disk of %s hangs for %s ms", machine, forMillis);
    machines.hangDisk(machine, forMillis);
    if (chance.nextInt(4) == 0) later(20, forMillis, () -> crash(machine));
  }

  final void failDisk() {
    SimulatedMachine machine = any();
    if (chance.nextBoolean()) {
      int forMillis = 100 + chance.nextInt(3000);
      tell("full_disk", "the disk of %s is full for %s ms", machine, forMillis);
      boolean hard = chance.nextInt(3) == 0;
      machines.fillDisk(
          machine,
          forMillis,
          hard ? OptionalLong.empty() : OptionalLong.of(chance.nextLong(reserveBytes)));
    } else {
      tell("failed_sync", "the disk of %s will not sync", machine);
      machines.failSync(machine);
    }
  }

  // ---- machines and processes

  final void crash() {
    crash(victim());
  }

  final void crash(SimulatedMachine machine) {
    int forMillis = chance.nextBoolean() ? 20 + chance.nextInt(150) : chance.nextInt(1500);
    tell("crash", "%s crashes for %s ms", machine, forMillis);
    machines.crash(machine, forMillis);
  }

  final void crashAfterSending() {
    SimulatedMachine machine = victim();
    faults.note(
        id, String.format(Locale.ROOT, "%s crashes as soon as it has sent something", machine));
    network.afterSending(
        machine.address(),
        1,
        () -> {
          if (!faults.isOver()) crash(machine);
        });
  }

  final void crashAll() {
    tell("crash_of_all", "all crash");
    for (SimulatedMachine machine : machines.members()) {
      faults.count("crash");
      machines.crash(machine, 50 + chance.nextInt(300));
    }
  }

  /** The process dies, the machine does not: what was written is seen, and still not synced. */
  final void kill() {
    SimulatedMachine machine = victim();
    int forMillis = 20 + chance.nextInt(500);
    tell("process_kill", "the process of %s dies for %s ms", machine, forMillis);
    machines.kill(machine, forMillis);
  }

  final void pause() {
    pause(200 + chance.nextInt(1300), "pause");
  }

  final void longPause() {
    pause(2000 + chance.nextInt(4000), "long_pause");
  }

  private void pause(int forMillis, String kind) {
    SimulatedMachine machine = chance.nextInt(3) > 0 ? primary() : any();
    tell(kind, "%s does not run for %s ms", machine, forMillis);
    machines.pause(machine, forMillis);
  }

  final void drift() {
    SimulatedMachine machine = any();
    double pace = 1 + 0.1 * (chance.nextDouble() - 0.5);
    tell("clock_drift", "the clock of %s runs at %.3f from now on", machine, pace);
    machines.drift(machine, pace);
  }

  /** A graceful restart: mostly the process prepares its stop first. */
  final void stop() {
    SimulatedMachine machine = victim();
    tell("graceful_stop", "%s is to stop in order", machine);
    if (chance.nextBoolean()) machines.prepareStop(machine);
    later(1, 300, () -> machines.stop(machine));
  }

  // ---- the network

  final void isolate() {
    partitions.isolate(any(), "partition_node");
  }

  /** Gives the links to one machine a bandwidth, and on half of the faults those from it, too. */
  final void narrowLinks(int forMillis) {
    SimulatedMachine slow = victim();
    int kilobits = 32 << chance.nextInt(4);
    boolean isBothWays = chance.nextBoolean();
    tell(
        "narrow_link",
        "the links %s %s carry %s kbit/s for %s ms",
        isBothWays ? "to and from" : "to",
        slow,
        kilobits,
        forMillis);
    for (SimulatedMachine other : machines.members()) {
      if (other.equals(slow)) continue;
      narrow(other, slow, kilobits);
      if (isBothWays) narrow(slow, other, kilobits);
    }
  }

  private void narrow(SimulatedMachine from, SimulatedMachine to, int kilobits) {
    network.narrow(from.address(), to.address(), new NarrowLink(kilobits * 1000L, Duration.ZERO));
  }

  final void healLinks() {
    tell("heal", "all cuts are healed");
    network.healAll();
  }

  final void changeWeather() {
    Weather weather =
        new Weather(
            chance.nextInt(4) * 0.1,
            chance.nextInt(3) * 0.1,
            chance.nextInt(3) * 0.1,
            1 + chance.nextInt(chance.nextBoolean() ? 40 : 150));
    if (weather.loss() > 0) faults.count("loss");
    if (weather.duplication() > 0) faults.count("duplication");
    if (weather.reordering() > 0) faults.count("reordering");
    tell(
        "delay",
        "of messages %.0f %% get lost, %.0f %% come twice, %.0f %% in another order,"
            + " and they take up to %s ms",
        weather.loss() * 100,
        weather.duplication() * 100,
        weather.reordering() * 100,
        weather.maxDelayMillis());
    network.weather(weather);
  }
}
