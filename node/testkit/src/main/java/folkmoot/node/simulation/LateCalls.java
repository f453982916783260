package folkmoot.node.simulation;

import folkmoot.client.transport.CallStamps;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import java.util.Random;

/**
 * Does to calls with stamps what no node can measure. It holds back attempts and commits, lets the
 * clocks of nodes jump, and gives clients wrong clocks. A jump can outlast every idempotency key,
 * receipt and session, so in log time a delay has no bound.
 */
final class LateCalls {
  private static final long[] JUMP_MILLIS = {3000, 70_000, 660_000, 86_400_000};
  private static final long[] CLIENT_AHEAD_MILLIS = {0, 0, 1500, -3_600_000, 86_400_000};
  private static final int FAULTY_MILLIS = 8000;

  private final Machines.World world;
  private final Machines machines;
  private final Random chance;

  LateCalls(Machines.World world, Machines machines) {
    this.world = world;
    this.machines = machines;
    this.chance = world.lots().of("late calls", 1);
  }

  /** Half of the seeds have stamps. The others have the clients that send only ages. */
  static boolean isDrawn(SeededRandom lots) {
    return lots.of("late calls", 0).nextBoolean();
  }

  /**
   * Plans one or two jumps.
   *
   * @param mayJumpBack if false, the other clocks always follow the first
   */
  void beginJumps(boolean mayJumpBack) {
    for (int left = 1 + chance.nextInt(2); left > 0; left--) {
      boolean jumpsBack = mayJumpBack && chance.nextBoolean();
      world.after(500 + chance.nextInt(FAULTY_MILLIS - 500), () -> jump(jumpsBack));
    }
  }

  private void jump(boolean jumpsBack) {
    if (machines.isHealed()) return;
    SimulatedMachine any = machines.members().get(chance.nextInt(machines.members().size()));
    SimulatedMachine first = chance.nextBoolean() ? any : machines.primary().orElse(any);
    long millis = JUMP_MILLIS[chance.nextInt(JUMP_MILLIS.length)];
    machines.count("clock_jump");
    if (!jumpsBack) machines.jumpedMillis += millis;
    skip(first, millis);
    for (SimulatedMachine machine : machines.members())
      if (jumpsBack == machine.equals(first))
        world.after(1 + chance.nextInt(3000), () -> skip(machine, jumpsBack ? -millis : millis));
  }

  private void skip(SimulatedMachine machine, long millis) {
    world.findings().note("the clock of %s jumps by %s ms", machine, millis);
    machine.skip(millis);
  }

  /** Returns the stamps of a new client, whose clock may be wrong. */
  CallStamps newClient() {
    long beganNanos = world.time().nowNanos();
    long beganMillis =
        machines.members().get(0).wallMillis()
            + CLIENT_AHEAD_MILLIS[chance.nextInt(CLIENT_AHEAD_MILLIS.length)];
    return new CallStamps(
        () -> beganMillis * 1000 + (world.time().nowNanos() - beganNanos) / 1000,
        world.time()::nowNanos);
  }

  /** Now and then takes an attempt, as a proxy that breaks the connection and delivers it later. */
  boolean holdsBack(Runnable attempt) {
    if (machines.isHealed() || chance.nextInt(6) > 0) return false;
    deliver(attempt, chance.nextInt(chance.nextBoolean() ? 1000 : FAULTY_MILLIS));
    return true;
  }

  /** Delivers an attempt early if the faults end first, so that the judges see its effect. */
  private void deliver(Runnable attempt, int leftMillis) {
    int step = Math.min(leftMillis, 200);
    world.after(
        1 + step,
        () -> {
          if (step < leftMillis && !machines.isHealed()) {
            deliver(attempt, leftMillis - step);
            return;
          }
          machines.count("late_attempt");
          attempt.run();
        });
  }

  /** Now and then lets a host stand still between its handlers and their commit. */
  void mayDelayCommit(SimulatedMachine host) {
    if (machines.isHealed() || chance.nextInt(100) > 0) return;
    machines.count("late_commit");
    machines.pause(host, 500 + chance.nextInt(5000));
  }
}
