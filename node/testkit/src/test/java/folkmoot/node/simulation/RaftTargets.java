package folkmoot.node.simulation;

import folkmoot.node.simulation.Conditions.Mood;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** The simulations in which mutants of Raft are hunted: on any seed, or on those that suit. */
final class RaftTargets {
  private static final Simulation.Plan SMALL = Simulation.Plan.small();

  static final MutationTarget<Simulation.Plan> ANY = of(SMALL);

  /** Clients ask so seldom that the group rests. */
  static final MutationTarget<Simulation.Plan> SLOW_CLIENTS =
      of(Simulation.Plan.of(Duration.ofSeconds(40)).withRate(1));

  static final MutationTarget<Simulation.Plan> TASKS =
      ANY.on(drawing(SMALL, drawn -> drawn.tasks() > 0));

  /** Clients lose their provisional writes with the leader that is cut off. */
  static final MutationTarget<Simulation.Plan> CUT_OFF_LEADERS =
      under(
          fault -> fault.partitions.cutOff(fault.primary(), 500),
          drawn -> !drawn.gateways() && drawn.faultPauseMillis() == 1000);

  /** The echoes of an old round reach a leader when another one has committed. */
  static final MutationTarget<Simulation.Plan> LEADERS_LEFT_BEHIND =
      under(RaftFault::leaveBehind, drawn -> drawn.faultPauseMillis() == 1000);

  /** Gateways send their writes again to the next leader. */
  static final MutationTarget<Simulation.Plan> CRASHING_LEADERS =
      under(
          RaftFault::crashLeader,
          drawn -> drawn.gateways() && drawn.tasks() > 0 && drawn.faultPauseMillis() == 1000);

  /** What gateways have forwarded comes again when they no longer wait for it. */
  static final MutationTarget<Simulation.Plan> LATE_WRITES =
      under(
          fault -> fault.network.stragglers().release(fault.primary().address()),
          drawn -> drawn.gateways() && !drawn.frames());

  /** One node applies late what the leader has confirmed to it, and is asked often meanwhile. */
  static final MutationTarget<Simulation.Plan> SLOW_DISK =
      under(
          new Simulation.Plan(
              30,
              SMALL.keys(),
              Duration.ofSeconds(4),
              SMALL.healed(),
              OptionalInt.of(3),
              SMALL.rate(),
              Selection.ALL,
              SMALL.rules(),
              SMALL.journal()),
          fault -> fault.machines.hangDisk(fault.machines.members().get(0), 200),
          drawn -> drawn.gateways() && drawn.faultPauseMillis() == 400);

  /**
   * A disk is damaged after its journal was checked, and before a lost state is rebuilt from it.
   */
  static final MutationTarget<Simulation.Plan> DAMAGED_REPLAYS =
      under(
          RaftTargets::damageBeforeReplay,
          drawn ->
              drawn.snapshots().spareEntries() == 10_000
                  && drawn.snapshots().spareBytes() == 1 << 20
                  && drawn.faultPauseMillis() == 1000);

  private RaftTargets() {}

  /** Chooses the seeds by the conditions that they draw. */
  static LongPredicate drawing(Simulation.Plan plan, Predicate<Conditions> suit) {
    return seed -> suit.test(Conditions.draw(new SeededRandom(seed), plan));
  }

  private static MutationTarget<Simulation.Plan> of(Simulation.Plan sound) {
    return new MutationTarget<>(sound, (seed, plan) -> Simulation.run(seed, plan).violations());
  }

  /** Three nodes suffer this fault again and again, and no other. */
  private static MutationTarget<Simulation.Plan> under(
      Consumer<RaftFault> fault, Predicate<Conditions> suit) {
    return under(SMALL.withNodes(3), fault, suit);
  }

  private static MutationTarget<Simulation.Plan> under(
      Simulation.Plan sound, Consumer<RaftFault> fault, Predicate<Conditions> suit) {
    return new MutationTarget<>(
            sound, (seed, plan) -> Simulation.runWith(seed, plan, fault).violations())
        .on(drawing(sound, suit.and(drawn -> drawn.mood() == Mood.MIXED)));
  }

  private static void damageBeforeReplay(RaftFault fault) {
    SimulatedMachine machine = fault.machines.members().get(0);
    if (machine.disk().isDamaged() || !fault.cluster.rotState(machine, choices -> choices - 1))
      return;
    fault.partitions.cutOff(machine, 1000);
    fault.machines.crash(machine, 20);
    fault.later(800, 100, () -> fault.cluster.rot(machine, fault.chance));
  }
}
