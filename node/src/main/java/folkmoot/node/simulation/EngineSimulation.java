package folkmoot.node.simulation;

import com.typesafe.config.ConfigFactory;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.PlainRequests;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.plugin.Scenario;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.History;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.checker.check.Convergence;
import folkmoot.protocol.checker.check.Linearizability;
import folkmoot.protocol.checker.check.Model;
import folkmoot.protocol.checker.check.SomethingWritten;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulates the engine of a plug-in. Reads must show only what was written, and every client must
 * be served after the faults. Strong reads must be linearizable, and eventual reads must agree in
 * the end. The {@link Scenario} of the plug-in adds its own invariants.
 */
public final class EngineSimulation {
  private static final Duration HEALED = Duration.ofSeconds(30);
  private static final long CHECKER_STEPS = 5_000_000;

  /**
   * Says what is run.
   *
   * @param nodes empty for 3 or 5, as the seed draws it
   * @param faulty how long faults happen
   */
  public record Plan(
      Plugin plugin, EngineType type, OptionalInt nodes, Duration faulty, Selection selection) {
    /** Returns a minute of the first strategy of a plug-in, with its default settings. */
    public static Plan of(EnginePlugin provider) {
      Plugin plugin = Plugin.of(provider.getClass().getName(), provider, ConfigFactory.load());
      return of(plugin, plugin.types().get(0));
    }

    /** Returns a minute of one strategy of a plug-in. */
    public static Plan of(Plugin plugin, EngineType type) {
      return new Plan(plugin, type, OptionalInt.empty(), Duration.ofSeconds(30), Selection.ALL);
    }

    public Plan withNodes(int count) {
      return new Plan(plugin, type, OptionalInt.of(count), faulty, selection);
    }

    /** Sets the virtual time of a seed. The last 30 seconds have no faults. */
    public Plan lasting(Duration virtual) {
      if (virtual.compareTo(HEALED) <= 0)
        throw new IllegalArgumentException("a seed lasts more than 30 seconds");
      return new Plan(plugin, type, nodes, virtual.minus(HEALED), selection);
    }

    /** Lets only these faults happen. */
    public Plan only(Selection selected) {
      return new Plan(plugin, type, nodes, faulty, selected);
    }
  }

  private record World(
      String strategy, List<String> nodes, RandomGenerator random, ViolationLog log)
      implements Scenario.World {
    @Override
    public long nanos() {
      return log.nowNanos();
    }

    @Override
    public void note(String line) {
      log.note("%s", line);
    }

    @Override
    public void violated(String invariant, String details) {
      log.violated("%s: %s", invariant, details);
    }
  }

  private final long seed;
  private final Plan plan;
  private final VirtualTime time;
  private final ViolationLog log;
  private final SimulatedNetwork network;
  private final List<String> nodes;
  private final Scenario scenario;
  private final EngineCluster cluster;
  private final EngineClients clients;
  private final Faults faults;
  private final String conditions;
  private final List<String> undecided = new ArrayList<>();

  private EngineSimulation(long seed, Plan plan, Optional<Consumer<String>> trace) {
    this.seed = seed;
    this.plan = plan;
    SeededRandom lots = new SeededRandom(seed);
    this.time = new VirtualTime(lots);
    this.log =
        trace
            .map(lines -> new ViolationLog(time::nowNanos, lines))
            .orElseGet(() -> new ViolationLog(time::nowNanos));
    this.network = new SimulatedNetwork(time, lots);
    Machines.World world = new Machines.World(time, network, log, lots);
    Random random = lots.of("conditions", 0);
    Machines.Settings machines = drawMachines(plan, random);
    this.nodes = Machines.first(machines.machines()).stream().map(Voter::nodeId).toList();
    this.scenario =
        plan.plugin()
            .provider()
            .scenario(new World(plan.type().strategy(), nodes, lots.of("scenario", 0), log));
    KeyspaceSettings settings = settings();
    this.cluster = new EngineCluster(world, machines, plan.plugin(), scenario, settings);
    this.clients = new EngineClients(world, cluster, scenario, plan.type());
    int faultPause = new int[] {400, 1500, 6000}[random.nextInt(3)];
    this.faults =
        new Faults(world, cluster.machines(), plan.selection(), faultPause) {
          @Override
          void strike(String id, Random chance) {
            QuorumFaults.ANY.draw(chance).accept(new Fault(id, chance, this, 64 << 10));
          }
        };
    this.conditions = machines + ", pause=" + faultPause + ", options=" + settings.options();
  }

  private static Machines.Settings drawMachines(Plan plan, Random random) {
    SimulatedConnections.Kind[] kinds = SimulatedConnections.Kind.values();
    return new Machines.Settings(
        plan.nodes().orElse(random.nextInt(4) == 0 ? 5 : 3),
        random.nextBoolean() ? 0.05 : 0,
        new int[] {0, 500, 5000}[random.nextInt(3)],
        kinds[random.nextInt(kinds.length)]);
  }

  private KeyspaceSettings settings() {
    EngineType type = plan.type();
    SortedSet<NodeLocation> sites = new TreeSet<>();
    Machines.first(nodes.size())
        .forEach(voter -> sites.add(new NodeLocation(voter, "default", "default")));
    KeyspaceSettings settings =
        type.complete(
            new KeyspaceSettings(
                type.strategy(),
                nodes.size(),
                1,
                new TreeSet<>(),
                Optional.empty(),
                scenario.options()),
            sites);
    type.check(settings, sites)
        .ifPresent(
            invalid ->
                log.violated(
                    "settings: with %s nodes, %s %s",
                    nodes.size(), invalid.field(), invalid.reason()));
    log.check(
        settings.replicas() == nodes.size(),
        "settings: the strategy keeps %s copies, so simulate that many nodes",
        settings.replicas());
    log.check(
        type.features().containsAll(List.of(Feature.READ, Feature.PUT))
            && !new PlainRequests(type).levels().isEmpty(),
        "settings: the clients need puts, and strong or eventual reads");
    return settings;
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return run(seed, plan, Optional.empty());
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    EngineSimulation simulation = new EngineSimulation(seed, plan, trace);
    if (simulation.log.none()) simulation.run();
    return simulation.report();
  }

  private void run() {
    log.note("seed %s: %s", seed, conditions);
    try (SimulatedSystem system = SimulatedSystem.start(time)) {
      cluster.startAll(system);
      clients.start(system);
      faults.begin();
      go(plan.faulty(), () -> true);
      faults.heal();
      go(HEALED, () -> true);
      if (!areAllServed()) return;
      long quietFrom = time.nowNanos();
      clients.readAll();
      go(HEALED, () -> !clients.busy().isEmpty());
      if (!areAllServed()) return;
      judge(quietFrom);
      scenario.finish();
    }
  }

  private void go(Duration span, BooleanSupplier goesOn) {
    LivelockInvariant livelock = new LivelockInvariant(time, log);
    time.runUntil(
        time.nowNanos() + span.toNanos(),
        () -> log.none() && livelock.allIsWell() && goesOn.getAsBoolean());
  }

  private boolean areAllServed() {
    if (log.none())
      log.check(
          clients.busy().isEmpty(),
          "liveness: %s were not served after all was healed",
          clients.busy());
    return log.none();
  }

  private void judge(long quietFrom) {
    List<Checker> checkers = new ArrayList<>(List.of(SomethingWritten.checker()));
    if (plan.type().readLevels().contains(ReadLevel.STRONG))
      checkers.add(Linearizability.of(Model.store()));
    if (plan.type().readLevels().contains(ReadLevel.EVENTUAL))
      checkers.add(Convergence.of(new TreeSet<>(nodes), quietFrom));
    History history = clients.history();
    for (Checker checker : checkers) {
      Verdict verdict = checker.check(history, Budget.ofSteps(CHECKER_STEPS));
      if (verdict instanceof Verdict.Violation wrong)
        log.violated("%s: %s", wrong.promise(), wrong.explanation());
      if (verdict.isUnknown()) undecided.add(verdict.promise());
    }
  }

  private Simulation.Report report() {
    boolean sound = log.none();
    SortedSet<String> unmet = new TreeSet<>();
    if (sound) plan.selection().faults().ifPresent(unmet::addAll);
    unmet.removeAll(faults.drawn());
    List<Operation> operations = clients.history().operations();
    return new Simulation.Report(
        seed,
        conditions,
        time.steps(),
        Duration.ofNanos(time.nowNanos()),
        operations.size(),
        operations.stream().filter(each -> each.isOk() && each.action().mayWrite()).count(),
        operations.stream().filter(Operation::isUnknown).count(),
        log.violations().stream().filter(violation -> violation.startsWith("lost:")).count(),
        0,
        faults.counts(),
        network.messages(),
        time.traceHash(),
        undecided,
        log.violations(),
        sound ? List.of() : log.trace(),
        sound ? List.of() : faults.happened(),
        List.of(),
        unmet);
  }
}
