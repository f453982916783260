package folkmoot.node.simulation;

import folkmoot.node.Engines;
import folkmoot.node.NodeRules;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.PlainRequests;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.plugin.Scenario;
import folkmoot.node.settings.CheckedSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.checker.Budget;
import folkmoot.protocol.checker.Checker;
import folkmoot.protocol.checker.HistoryRecorder;
import folkmoot.protocol.checker.Operation;
import folkmoot.protocol.checker.check.Convergence;
import folkmoot.protocol.checker.check.Linearizability;
import folkmoot.protocol.checker.check.Model;
import folkmoot.protocol.checker.check.SomethingWritten;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulates the engine of a plug-in. Reads must show only what was written, and every client must
 * be served after the faults. Strong reads must be linearizable, and eventual reads must agree in
 * the end. The {@link Scenario} of the plug-in adds its own invariants.
 */
public final class EngineSimulation extends SimulationDriver {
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
      Plugin plugin = Plugin.of(provider.getClass().getName(), provider, CheckedSettings.load());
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

  private final Plan plan;
  private final List<String> nodes;
  private final Scenario scenario;
  private final KeyspaceCluster cluster;
  private final PluginClient.Context context;
  private final Faults faults;
  private final String conditions;
  private long quietFromNanos;

  private EngineSimulation(long seed, Plan plan, Optional<Consumer<String>> trace) {
    super(seed, trace);
    this.plan = plan;
    Random random = lots.of("conditions", 0);
    Machines.Settings machines =
        Machines.Settings.draw(plan.nodes().orElse(random.nextInt(4) == 0 ? 5 : 3), 5000, random);
    nodes = Machines.first(machines.machines()).stream().map(Voter::nodeId).toList();
    scenario =
        plan.plugin()
            .provider()
            .scenario(new World(plan.type().strategy(), nodes, lots.of("scenario", 0), log));
    KeyspaceSettings settings = settings();
    boolean hasRealCatalog = seed % 4 == 0;
    cluster = new PluginNodes(machines, settings, hasRealCatalog);
    context =
        new PluginClient.Context(
            cluster,
            scenario,
            new PlainRequests(plan.type()),
            new HistoryRecorder(),
            new AtomicLong(),
            seed % 3 == 0);
    int faultPause = new int[] {400, 1500, 6000}[random.nextInt(3)];
    faults =
        new Faults(world, cluster.machines(), plan.selection(), faultPause) {
          @Override
          void strike(String id, Random chance) {
            QuorumFaults.ANY.draw(chance).accept(new Fault(id, chance, this, 64 << 10));
          }
        };
    conditions =
        machines
            + ", pause="
            + faultPause
            + ", options="
            + settings.options()
            + ", gateway="
            + context.viaGateway()
            + ", realCatalog="
            + hasRealCatalog;
  }

  private final class PluginNodes extends KeyspaceCluster {
    PluginNodes(Machines.Settings machines, KeyspaceSettings settings, boolean hasRealCatalog) {
      super(EngineSimulation.this.world, machines, settings, hasRealCatalog);
    }

    @Override
    SimulatedEnvironment environment(SimulatedMachine running) {
      return new SimulatedEnvironment(running, world, NodeRules.STANDARD, false) {
        @Override
        List<Engine> engines(Engines factory) {
          EngineHost host = factory.host(plan.plugin().name(), plan.plugin().settings());
          return withCatalog(
              factory, plan.plugin().named(scenario.engine(self().nodeId(), host), host));
        }

        @Override
        List<String> pluginStrategies() {
          return new EngineTypes(plan.plugin().types()).names();
        }
      };
    }
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return run(seed, plan, Optional.empty());
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    return new EngineSimulation(seed, plan, trace).runSeed();
  }

  @Override
  Setup setup() {
    return new Setup(cluster, faults, conditions);
  }

  @Override
  void disturb() {
    for (int client = 1; client <= 5; client++)
      start(new PluginClient(context, "client-" + client, Optional.empty()));
    faults.begin();
    go(plan.faulty());
  }

  @Override
  void settle() {
    go(HEALED);
    if (!areAllServed()) return;
    quietFromNanos = nowNanos();
    for (int key = 0; key <= PluginClient.KEYS; key++) {
      if (offers(ReadLevel.STRONG)) read(key, ReadLevel.STRONG, OptionalInt.empty());
      for (int node = 0; offers(ReadLevel.EVENTUAL) && node < nodes.size(); node++)
        read(key, ReadLevel.EVENTUAL, OptionalInt.of(node));
    }
    goUntil(() -> unserved().isEmpty(), Duration.ofMillis(100), 300);
  }

  private boolean offers(ReadLevel level) {
    return plan.type().readLevels().contains(level);
  }

  private void read(int key, ReadLevel level, OptionalInt node) {
    start(
        new PluginClient(
            context,
            "reader-" + clients.size(),
            Optional.of(new PluginClient.FinalRead(key, level, node))));
  }

  @Override
  void judge() {
    List<Checker> checkers = new ArrayList<>(List.of(SomethingWritten.checker()));
    if (offers(ReadLevel.STRONG)) checkers.add(Linearizability.of(Model.store()));
    if (offers(ReadLevel.EVENTUAL))
      checkers.add(Convergence.of(new TreeSet<>(nodes), quietFromNanos));
    for (Checker checker : checkers)
      judgeVerdict(checker.check(context.history().history(), Budget.ofSteps(CHECKER_STEPS)));
    scenario.finish();
  }

  @Override
  Totals totals() {
    List<Operation> operations = context.history().history().operations();
    return new Totals(
        operations.size(),
        operations.stream().filter(each -> each.isOk() && each.action().mayWrite()).count(),
        operations.stream().filter(Operation::isUnknown).count(),
        lostWrites(),
        0);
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
        .ifPresent(invalid ->
            log.violated(
                "settings: with %s nodes, %s %s", nodes.size(), invalid.field(), invalid.reason()));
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
}
