package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.protocol.entity.EntityRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Runs the {@link BankWorkload} on the cluster that the test kit gives to the entities of users.
 * Every fifth seed has PBFT, and every fourth the {@link SubscriptionWorkload}.
 */
public final class EntitySimulation extends SimulationDriver {
  private static final Duration FAULTY = Duration.ofSeconds(12);

  /**
   * Says what is run.
   *
   * @param takesCuts in the seeds that have several partitions
   */
  public record Plan(EntityRules rules, Selection selection, boolean takesCuts, NodeRules nodes) {
    public static final Plan USUAL =
        new Plan(EntityRules.STANDARD, Selection.ALL, false, NodeRules.STANDARD);

    public static Plan withCuts(Selection selection) {
      return new Plan(EntityRules.STANDARD, selection, true, NodeRules.STANDARD);
    }
  }

  private final BankWorkload bank;
  private final Setup setup;

  EntitySimulation(long seed, Plan plan, Optional<Consumer<String>> trace, boolean isSplit) {
    super(seed, trace);
    Random chance = lots.of("conditions", 0);
    boolean isPbft = !isSplit && seed % 5 == 0;
    Machines.Settings machines =
        Machines.Settings.draw(isPbft ? 4 : chance.nextInt(4) == 0 ? 5 : 3, 3000, chance);
    List<Integer> growth =
        isSplit ? SplitOperator.growth(lots) : List.of(isPbft ? 1 : 1 + chance.nextInt(3));
    bank =
        new BankWorkload(
            this,
            new BankWorkload.Setting(plan, isPbft, growth, FAULTY),
            chance,
            parts -> new EntityNodes(world, machines, parts));
    int pause = new int[] {400, 1500, 4000}[chance.nextInt(3)];
    setup =
        new Setup(
            bank.nodes.cluster,
            bank.nodes.faults(plan.selection(), pause),
            bank + ", " + machines + ", pause=" + pause);
    if (LateCalls.isDrawn(lots))
      late = Optional.of(new LateCalls(world, setup.cluster().machines()));
    workloads.add(bank);
    if (!isSplit && seed % 4 == 2) workloads.add(new SubscriptionWorkload(this, bank));
    // A timer that has fired would seem early after a jump back.
    late.ifPresent(calls -> workloads.add(() -> calls.beginJumps(false)));
    workloads.add(setup.faults()::begin);
    workloads.add(
        isSplit
            ? new SplitOperator(this, new BackgroundWork(this), EntityNodes.KEYSPACE, growth)
            : () -> go(FAULTY));
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    return new EntitySimulation(seed, plan, trace, false).runSeed();
  }

  @Override
  Setup setup() {
    return setup;
  }

  @Override
  Totals totals() {
    return bank.totals();
  }
}
