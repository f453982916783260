package folkmoot.node.simulation.machine;

import java.util.List;
import java.util.Random;

/**
 * The idle connections between nodes, of which only the end matters: it tells a node that the
 * process of a peer has ended ({@code folkmoot.node.transport.ProcessMonitor}).
 */
public final class SimulatedConnections {
  /** How a seed treats them. */
  public enum Kind {
    /** No end is ever noticed: machines stop, and processes only with them. */
    SILENT,
    PROMPT,
    /** Now and then a peer that runs is reported as well. */
    UNRELIABLE
  }

  /** Longest time until the end of a process is noticed. */
  private static final long NOTICE_NANOS = 20_000_000L;

  private static final int WRONG_REPORT_MILLIS = 2000;

  private final Machines.World world;
  private final List<SimulatedMachine> members;
  private final Machines.Processes processes;
  private final Kind kind;
  private final Random chance;
  private boolean healed;

  SimulatedConnections(
      Machines.World world,
      List<SimulatedMachine> members,
      Machines.Processes processes,
      Kind kind) {
    this.world = world;
    this.members = members;
    this.processes = processes;
    this.kind = kind;
    this.chance = world.lots().of("connections", 1);
  }

  void begin() {
    if (kind == Kind.UNRELIABLE && members.size() > 1) reportWrongly();
  }

  /** From now on only processes that have ended are reported. */
  void heal() {
    healed = true;
  }

  /** The machine goes on and closes the connections of a process that has ended. */
  void ended(SimulatedMachine machine) {
    if (kind == Kind.SILENT) return;
    for (SimulatedMachine other : members) {
      if (other != machine) report(machine, other, chance.nextLong(NOTICE_NANOS));
    }
  }

  private void report(SimulatedMachine ended, SimulatedMachine to, long afterNanos) {
    world
        .time()
        .laterForNobody(
            afterNanos,
            () -> {
              if (!to.isAlive() || !world.network().reaches(ended.address(), to.address())) return;
              world.findings().note("%s is told that the process of %s has ended", to, ended);
              processes.peerDown(to, ended.voter.nodeId());
            });
  }

  private void reportWrongly() {
    if (healed) return;
    SimulatedMachine alive = members.get(chance.nextInt(members.size()));
    for (SimulatedMachine other : members) {
      if (other != alive && chance.nextBoolean()) report(alive, other, chance.nextLong(1_000_000L));
    }
    world
        .time()
        .laterForNobody(
            1_000_000L * (1 + chance.nextInt(WRONG_REPORT_MILLIS)), this::reportWrongly);
  }
}
