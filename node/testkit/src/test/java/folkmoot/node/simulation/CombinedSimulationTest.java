package folkmoot.node.simulation;

import static folkmoot.node.simulation.WorkloadKind.FULL_DISKS;
import static folkmoot.node.simulation.WorkloadKind.MEMBERSHIP;
import static folkmoot.node.simulation.WorkloadKind.REPAIRS;
import static folkmoot.node.simulation.WorkloadKind.SLOW_DISK;
import static folkmoot.node.simulation.WorkloadKind.SPLITS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.GroupsSimulation.Plan;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.DiskBudget;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keyed;
import folkmoot.protocol.split.SplitRule;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workloads run together, and find faults that show only where they meet. */
@Tag("slow")
@Tag("long")
class CombinedSimulationTest {
  private static final Map<Long, Simulation.Report> SOUND = new ConcurrentHashMap<>();

  private static Plan plan(long seed) {
    return Plan.combined(WorkloadKind.drawnBy(seed), Selection.ALL);
  }

  private static Simulation.Report sound(long seed) {
    return SOUND.computeIfAbsent(seed, first -> GroupsSimulation.run(seed, plan(seed)));
  }

  @Test
  void eachWorkloadMakesProgressBesideOthers() {
    Set<WorkloadKind> left = EnumSet.allOf(WorkloadKind.class);
    for (long seed = 1; seed <= 100 && !left.isEmpty(); seed++) {
      Set<WorkloadKind> drawn = WorkloadKind.drawnBy(seed);
      if (Collections.disjoint(drawn, left)) continue;
      Simulation.Report report = sound(seed);
      assertThat(report.violations()).as("seed %d", seed).isEmpty();
      left.removeIf(
          kind -> drawn.contains(kind) && report.faults().containsKey(kind.probes().get(0)));
    }
    assertThat(left).isEmpty();
  }

  /**
   * These seeds have failed, in this order: a long load fills the queue of parked commands, makes
   * the nodes back off, or makes queries long. An only voter is paused during a move. A repair ends
   * a split. A move without a majority holds a slot. A log turns out damaged after a recovery.
   */
  @ParameterizedTest
  @ValueSource(longs = {20132, 20182, 22260, 22041, 21564, 22227, 22211, 22715})
  void aSeedThatHasFailedPasses(long seed) {
    Plan favored =
        Plan.combined(WorkloadKind.drawnBy(seed, Set.of(SLOW_DISK, SPLITS)), Selection.ALL);
    assertThat(GroupsSimulation.run(seed, favored).violations()).isEmpty();
  }

  /** All copies of {@code default} have hidden damage, which their nodes find after the loss. */
  @Test
  void aSeedWithoutASoundCopyEndsWithAClearRefusal() {
    Plan plan = Plan.combined(EnumSet.of(WorkloadKind.RECOVERY), Selection.ALL);
    GroupsSimulation run = new GroupsSimulation(2, plan, Optional.empty());
    String group = "default.1.0";
    run.workloads.add(
        0,
        new Workload() {
          @Override
          public void start() {
            run.faults.calmDown();
            run.go(Duration.ofSeconds(3));
            // The log must not have its first entry any more.
            Operation put = new Operation.Put("key", new byte[100], CrossWorld.MAJORITY);
            for (int write = 0; write < 200; write++) {
              run.cluster
                  .node(0)
                  .orElseThrow()
                  .actors
                  .client
                  .submit(group, put, CrossWorld.OPTIONS, answer -> {});
              run.go(Duration.ofMillis(20));
            }
            for (SimulatedMachine machine : run.cluster.members()) {
              int place = machine.disk().states().headSet(group).size();
              Iterator<Integer> choices = List.of(place, 0).iterator();
              machine.disk().rotState(any -> choices.next());
            }
          }

          @Override
          public void settle() {
            for (SimulatedMachine machine : run.cluster.members()) {
              if (!machine.isAlive() || !machine.disk().states().contains(group)) continue;
              run.cluster.machines().crash(machine, 100);
              machine.disk().putStateAside(group);
            }
            run.go(Duration.ofSeconds(3));
          }
        });
    var report = run.runSeed();
    assertThat(report.violations()).isEmpty();
    assertThat(report.faults()).containsKey("recovery_refused");
  }

  /** The target fails until the end, so the log of a split partition goes only after its cure. */
  @Test
  void theLogOfASplitPartitionGoesWhenTheArchiveHasIt() {
    Plan favored =
        Plan.combined(
            WorkloadKind.drawnBy(34372, WorkloadKind.parseFavored("archive,wrong_clock")),
            Selection.ALL);
    assertThat(GroupsSimulation.run(34372, favored).violations()).isEmpty();
  }

  @Test
  void everyThirdSeedAddsTheFavoredWorkloadsToItsOwn() {
    Set<WorkloadKind> favored = WorkloadKind.parseFavored("slow_disk,splits");
    for (long seed = 1; seed <= 30; seed++) {
      Set<WorkloadKind> expected = WorkloadKind.drawnBy(seed);
      if (seed % 3 == 0) expected.addAll(List.of(SLOW_DISK, SPLITS));
      assertThat(WorkloadKind.drawnBy(seed, favored)).isEqualTo(expected);
    }
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    assertThat(GroupsSimulation.run(1, plan(1))).isEqualTo(sound(1));
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        withoutCuts(
            WorkloadKind.TRANSACTIONS,
            new ArchiveRule() {
              @Override
              public boolean needsCut(long crossingIndex, long cutIndex) {
                return false;
              }
            }),
        new MutationTarget<>(
                Plan.combined(
                    EnumSet.of(WorkloadKind.TRANSACTIONS, SPLITS, WorkloadKind.RECOVERY),
                    Selection.ALL),
                (seed, rules) -> GroupsSimulation.run(seed, rules).violations())
            .hunt(
                "combined: a node keeps the state of a parent without its log",
                new SplitRule() {
                  @Override
                  public boolean needsLogOfParent(boolean isInState) {
                    return false;
                  }
                }),
        hunt(
            "a repair does not know that a spare is full",
            Set.of(REPAIRS, FULL_DISKS),
            run -> run.cluster.announcesRoom = false),
        hunt(
            "a snapshot is taken without room for it",
            Set.of(MEMBERSHIP, FULL_DISKS),
            CombinedSimulationTest::liftLimitsOfRoom));
  }

  private static MutantHunt withoutCuts(WorkloadKind user, Object broken) {
    Plan plan = Plan.combined(EnumSet.of(user, WorkloadKind.ARCHIVE), Selection.ALL);
    return new MutationTarget<>(
            plan, (seed, rules) -> GroupsSimulation.run(seed, rules).violations())
        .hunt("combined: an archive of " + user.label() + " takes no cuts", broken);
  }

  /** The entities raise the format to that in which callers have keys of their own. */
  static Stream<MutantHunt> brokenRules() {
    return Stream.of(
        with(WorkloadKind.WRONG_CLOCK)
            .hunt("combined: each node goes by its own clock", ClockMutants.HEADSTRONG),
        with(WorkloadKind.LIFETIMES)
            .hunt("combined: the time of a node only moves forward", ClockMutants.ONLY_FORWARD),
        with(WorkloadKind.LIFETIMES)
            .hunt("combined: a clock may be wrong by ten seconds", ClockMutants.LENIENT),
        with(WorkloadKind.LIFETIMES, WorkloadKind.CLOCK_JUMPS)
            .hunt("combined: lifetimes begin without doubt", ClockMutants.WITHOUT_DOUBT),
        with(WorkloadKind.CLOCK_JUMPS, WorkloadKind.ENTITIES)
            .hunt(
                "combined: the keys of callers have no share",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean isInShareOfCallers(Keyed keyed) {
                    return false;
                  }
                }),
        with(WorkloadKind.CLOCK_JUMPS, WorkloadKind.ENTITIES)
            .hunt(
                "combined: the keys of callers share a table with most others",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean isInShareOfCallers(Keyed keyed) {
                    return keyed.isOfCaller() || keyed.name().high() % 2 == 0;
                  }
                }),
        with(WorkloadKind.CLOCK_JUMPS)
            .hunt(
                "combined: a lasting key is pushed out by others",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean lasts(Keyed keyed) {
                    return false;
                  }
                }),
        with(WorkloadKind.CLOCK_JUMPS)
            .hunt(
                "combined: lasting keys have no bound",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean isFull(long keys, int most, boolean hasExpiredKeys) {
                    return false;
                  }
                }),
        with(WorkloadKind.CLOCK_JUMPS)
            .hunt(
                "combined: lasting keys are refused below their bound",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean isFull(long keys, int most, boolean hasExpiredKeys) {
                    return keys >= most - 1;
                  }
                }),
        with(WorkloadKind.CLOCK_JUMPS)
            .hunt(
                "combined: under a lasting key, a body in another order is another request",
                new SoundIdempotencyRule() {
                  @Override
                  public boolean areAlike(Digest known, Digest asked) {
                    return known.equals(asked);
                  }
                }));
  }

  private static MutationTarget<Plan> with(WorkloadKind... kinds) {
    return new MutationTarget<>(
        Plan.combined(EnumSet.of(WorkloadKind.TRANSACTIONS, kinds), Selection.ALL),
        (seed, rules) -> GroupsSimulation.run(seed, rules).violations());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("brokenRules")
  void theSimulationFindsABrokenRule(MutantHunt hunt) {
    hunt.run();
  }

  private static void liftLimitsOfRoom(GroupsSimulation run) {
    for (SimulatedMachine machine : run.cluster.members())
      run.cluster
          .node(machine)
          .ifPresent(node ->
              node.environment
                  .stores
                  .values()
                  .forEach(store -> store.limitTo(DiskBudget.unlimited())));
    run.world.after(10, () -> liftLimitsOfRoom(run));
  }

  /** The archive and many groups cost time, and these mutants need neither. */
  private static Plan cheapPlan(long seed) {
    Set<WorkloadKind> drawn = WorkloadKind.drawnBy(seed);
    drawn.remove(WorkloadKind.ARCHIVE);
    drawn.remove(WorkloadKind.MANY_GROUPS);
    return Plan.combined(drawn, Selection.ALL);
  }

  /** Tries the seeds that draw the needed workloads, and few others, since those cost time. */
  private static MutantHunt hunt(
      String mistake, Set<WorkloadKind> needed, Consumer<GroupsSimulation> breakNodes) {
    return new MutantHunt(
        "combined: " + mistake,
        seed ->
            WorkloadKind.drawnBy(seed).containsAll(needed)
                && !WorkloadKind.drawnBy(seed).contains(WorkloadKind.RECOVERY)
                && cheapPlan(seed).workloads().size() <= 5,
        seed -> {
          GroupsSimulation run = new GroupsSimulation(seed, cheapPlan(seed), Optional.empty());
          run.workloads.add(0, () -> breakNodes.accept(run));
          return run.runSeed().violations();
        },
        seed -> GroupsSimulation.run(seed, cheapPlan(seed)).violations());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).matches("(?s)(archive:|recovery:|room:) .*");
  }
}
