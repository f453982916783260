package folkmoot.node.simulation;

import folkmoot.node.simulation.ProgressJudge.Job;
import folkmoot.node.simulation.ProgressJudge.State;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitStage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Splits a keyspace once or twice. Right after a step, it may cancel the split, or hit the node
 * that has taken the step.
 */
final class SplitOperator implements Workload {
  private static final List<List<Integer>> GROWTHS =
      List.of(List.of(1, 2, 4), List.of(1, 3, 6), List.of(2, 4, 8));
  private static final Duration STEP = Duration.ofMillis(100);
  private static final int FAULTY_STEPS = 50;
  private static final int WRONG_REPORT_STEPS = 200;
  private static final int MOST_AIMED_STEPS = 40;

  private final SimulatedCluster cluster;
  private final Machines machines;
  private final Faults faults;
  private final String name;
  private final List<Integer> growth;
  private final Random chance;
  private final SplitJudge judge;
  private final SimulationDriver driver;
  private final BackgroundWork work;
  private Optional<Duration> allFaults = Optional.empty();
  private int steps;

  SplitOperator(
      SimulationDriver driver, BackgroundWork work, String keyspace, List<Integer> growth) {
    this.work = work;
    this.driver = driver;
    this.cluster = driver.setup().cluster();
    this.machines = cluster.machines();
    this.faults = driver.setup().faults();
    this.name = keyspace;
    this.growth = growth;
    this.chance = cluster.world.lots().of("splits", 1);
    this.judge = new SplitJudge(cluster, keyspace, this::onStep);
  }

  /** Leaves out no fault for so long, and relies on others to replace lost nodes. */
  void bearAllFaults(Duration span) {
    allFaults = Optional.of(span);
  }

  /** Returns the numbers of partitions that the keyspace of a seed has, one after the other. */
  static List<Integer> growth(SeededRandom lots) {
    return GROWTHS.get(lots.of("splits", 0).nextInt(GROWTHS.size()));
  }

  /**
   * Lets time pass until all splits have ended. A split needs all replicas, so most seeds leave out
   * some faults. If it still takes long, only the faults after its steps go on.
   */
  @Override
  public void start() {
    begin();
    work.others.add(this::jobs);
    work.follow();
    allFaults.ifPresentOrElse(driver::go, () -> driver.goUntil(this::isDone, STEP, FAULTY_STEPS));
    if (!isDone()) {
      faults.calmDown();
      driver.goUntil(this::isDone, STEP, WRONG_REPORT_STEPS);
    }
    if (!isDone()) {
      // A split waits for moves, and a slow move may begin again under each new leader.
      machines.endWrongReports();
      work.await(this::isDone);
    }
    driver.go(Duration.ofMillis(700));
  }

  /** The wanted split may wait for moves. Each attempt has a limit of its own. */
  private List<Job> jobs() {
    Keyspace now = cluster.latestCatalog().find(name).orElse(null);
    if (now != null) judge.checkFailureAndSeal(now, work.faultNanos());
    if (isDone()) return List.of();
    Object details = now == null ? "there is no such keyspace" : now;
    int ended = now == null ? 0 : now.splits().former().size();
    Job wanted = new Job("split " + (ended + 1) + " of " + name, State.WAITING, Map.of(), details);
    if (now == null || now.splits().running().isEmpty()) return List.of(wanted);
    long number = now.splits().runningNumber();
    Map<String, Long> marks = judge.marks(number);
    return List.of(
        new Job(
            "the split of " + name + " into " + name + "." + number,
            State.RUNNING,
            marks,
            List.of(marks, now)),
        wanted);
  }

  /** Asks for the splits, and does not wait for them. */
  void begin() {
    int oneIn = allFaults.isPresent() ? 1 : 1 << chance.nextInt(4);
    faults.admit(() -> chance.nextInt(oneIn) == 0);
    judge.follow();
    askLater();
  }

  private boolean isDone() {
    return cluster
        .latestCatalog()
        .find(name)
        .filter(now -> now.splits().running().isEmpty() && wanted(now) == now.groups().size())
        .isPresent();
  }

  /** Without one of its nodes, a split can only be cancelled. */
  private int wanted(Keyspace now) {
    return allFaults.isEmpty() && machines.members().stream().anyMatch(SimulatedMachine::isLost)
        ? now.groups().size()
        : growth.get(Math.min(now.splits().former().size() + 1, growth.size() - 1));
  }

  private void askLater() {
    faults.later(
        100 + chance.nextInt(500),
        () -> {
          cluster
              .latestCatalog()
              .find(name)
              .filter(now -> now.plannedPartitions() != wanted(now))
              .ifPresent(now -> ask(wanted(now)));
          askLater();
        });
  }

  private void ask(int partitions) {
    cluster.split(any(), name, partitions, reply -> {});
  }

  private SimulatedMachine any() {
    return machines.members().get(chance.nextInt(machines.members().size()));
  }

  private void onStep(String step, SimulatedMachine machine) {
    Keyspace now = cluster.latestCatalog().find(name).orElseThrow();
    machines.count("split_" + step);
    // A real node notes the damage that any read meets, and restarts to rebuild its state.
    if (step.equals("failed") && machine.disk().stateIsRotten())
      machines.stateDamaged(machine, machine.life());
    if (++steps > MOST_AIMED_STEPS || faults.isOver()) return;
    if (step.equals("swapped") && !machines.isCalm) machines.count("split_under_faults");
    if (!faults.isSelected("p" + steps)) return;
    faults.note("p" + steps, "a fault may follow the step " + step + " of a split");
    Fault fault = new Fault("p" + steps, chance, faults, 0);
    switch (chance.nextInt(32)) {
      case 0, 1, 2 -> {
        machines.count("crash_after_" + step);
        fault.crash(machine);
      }
      case 3 -> fault.crashAll();
      case 4, 5 -> fault.partitions.cutOff(any(), 300 + chance.nextInt(1500));
      case 6 -> fault.later(0, 30, () -> ask(now.groups().size()));
      case 7 -> {
        machines.count("full_disk");
        machines.fillDisk(any(), 100 + chance.nextInt(1000), OptionalLong.of(chance.nextInt(4096)));
      }
      case 8, 9, 10, 11 -> {
        if (now.splits().running().isPresent()) fault.later(0, 500, () -> sendLateCall(now));
      }
      default -> {}
    }
  }

  /** Sends what a former leader of the catalog may still have on its way. */
  private void sendLateCall(Keyspace then) {
    int parent = chance.nextInt(then.groups().size());
    Keyspace.Group group = then.groups().get(parent);
    SplitCommand command =
        new Ancestry(then)
            .command(parent, then.splits().isSwitching() ? SplitStage.CLOSED : SplitStage.FILLING);
    Operation call = new SplitCall(command.number(), Optional.of(command)).toCall();
    machines.count("late_split_call");
    for (String nodeId : group.nodes())
      cluster
          .node(any())
          .ifPresent(node ->
              node.actors.client.submitAt(
                  group.id(), nodeId, call, CrossWorld.TIMEOUT, answer -> {}));
  }

  /** Returns what must end once all is healed. */
  @Override
  public List<String> unfinished() {
    return judge.unfinished();
  }
}
