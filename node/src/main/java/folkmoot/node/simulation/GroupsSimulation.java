package folkmoot.node.simulation;

import folkmoot.node.journal.JournalRule;
import folkmoot.node.raft.RaftSettings;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.checker.Verdict;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.store.StoreCommand;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * As a {@link Simulation}, of nodes that keep many groups: the catalog and those that it names,
 * which are created and dropped while faults rage. All groups of a node share its journal, its
 * links and its disk. A plan may also have a {@link SimulatedOperator} change the nodes.
 */
public final class GroupsSimulation {
  /** How long the healed cluster must have been without an election at its end. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** How long journals are given to say what they have. */
  private static final Duration INSPECTION = Duration.ofMillis(500);

  /** All moves and sagas must have ended so many seconds after all was healed. */
  private static final int SETTLE_SECONDS = 60;

  /** A throttled snapshot takes longer than so little log lasts. */
  private static final RaftSettings.Snapshots LITTLE_LOG =
      new RaftSettings.Snapshots(0, 1, 1024, 256, 1, 2, Duration.ofSeconds(2));

  /**
   * What is run.
   *
   * @param clients of the data; one more creates and drops keyspaces
   * @param faulty how long faults happen
   * @param healed how long the cluster then has to serve every client once more, and to be quiet
   * @param catalog by which keyspaces come and go
   */
  public record Plan(
      int clients,
      Duration faulty,
      Duration healed,
      RaftRules rules,
      JournalRule journal,
      CatalogRule catalog,
      boolean changesNodes,
      MembershipRules membership,
      RemovalRule removal,
      boolean hasServices,
      ServiceRules services) {

    /** By the rules of the papers. */
    public static Plan usual() {
      return of(6, Duration.ofSeconds(8), false, false);
    }

    /** The same, while nodes are added, removed and wiped. */
    public static Plan withMembershipChanges() {
      return of(3, Duration.ofSeconds(12), true, false);
    }

    /** The same, with users of locks, streams and sagas. */
    public static Plan withServices() {
      return of(1, Duration.ofSeconds(10), false, true);
    }

    private static Plan of(
        int clients, Duration faulty, boolean changesNodes, boolean hasServices) {
      return new Plan(
          clients,
          faulty,
          Duration.ofSeconds(10),
          RaftRules.paper(),
          JournalRule.strict(),
          CatalogRule.strict(),
          changesNodes,
          MembershipRules.PAPER,
          RemovalRule.STRICT,
          hasServices,
          ServiceRules.STANDARD);
    }
  }

  /**
   * What came of it.
   *
   * @param conditions what the seed decided once
   * @param steps how many messages, and what else they had to do, actors have handled
   * @param operations of clients that have an outcome, or one that nobody knows
   * @param acknowledged writes that clients were told to be done
   * @param created keyspaces, as was told; {@code dropped} likewise
   * @param groups that some node ever kept, the catalog among them
   * @param forgotten groups that were forgotten, counted at each node
   * @param faults how often each kind happened
   * @param undecided promises of which no judge could say in time whether they were kept
   * @param violations what was found wrong; empty if nothing was
   * @param trace the last events before the first violation
   */
  public record Report(
      long seed,
      String conditions,
      long steps,
      long operations,
      long acknowledged,
      int created,
      int dropped,
      int groups,
      int forgotten,
      SortedMap<String, Integer> faults,
      long traceHash,
      List<String> undecided,
      List<String> violations,
      List<String> trace) {}

  private final long seed;
  private final Plan plan;
  private final Conditions conditions;
  private final ViolationLog log;
  private final LivelockInvariant livelockInvariant;
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final GroupInvariants invariants = new GroupInvariants();
  private final CatalogJudge catalogs;
  private final SimulatedCluster cluster;
  private final RaftFaults faults;
  private final GroupsWorld world;
  private final GroupsSettled settled;
  private final Machines.World around;
  private final SimulatedGroups.Hosting hosting;
  private final Optional<SimulatedOperator.Scene> scene;
  private final List<String> undecided = new ArrayList<>();

  private GroupsSimulation(long seed, Plan plan, Optional<Consumer<String>> listener) {
    this.seed = seed;
    this.plan = plan;
    SeededRandom seededRandom = new SeededRandom(seed);
    this.conditions = draw(seededRandom, plan);
    this.time = new VirtualTime(seededRandom);
    this.log =
        listener
            .map(each -> new ViolationLog(time::nowNanos, each))
            .orElseGet(() -> new ViolationLog(time::nowNanos));
    this.livelockInvariant = new LivelockInvariant(time, log);
    this.network = new SimulatedNetwork(time, seededRandom);
    Random chance = seededRandom.of("membership", 0);
    this.scene =
        plan.changesNodes()
            ? Optional.of(SimulatedOperator.Scene.values()[chance.nextInt(3)])
            : Optional.empty();
    int founders =
        scene.map(each -> each.fewestNodes() + chance.nextInt(3)).orElse(conditions.nodes());
    this.around = new Machines.World(time, network, log, seededRandom);
    invariants.add(Keyspace.SYSTEM, new RaftInvariants(log, founders, conditions.applied()));
    this.catalogs = new CatalogJudge(log, invariants, conditions.applied());
    PlacementSettings placement =
        new PlacementSettings(
            1 + chance.nextInt(3),
            chance.nextBoolean() ? 2048 : 1 << 20,
            scene.map(any -> Duration.ofSeconds(1)));
    this.hosting =
        new SimulatedGroups.Hosting(
            plan,
            Machines.first(founders),
            placement,
            plan.hasServices()
                ? Optional.of(new SimulatedServices(plan.services()))
                : Optional.empty(),
            catalogs);
    this.cluster =
        new SimulatedCluster(
            around,
            conditions,
            invariants,
            SimulatedCluster.Rules.of(plan.rules(), plan.journal(), around.lots()),
            Optional.of(hosting));
    this.faults = new RaftFaults(around, cluster, conditions, Selection.ALL);
    this.world = new GroupsWorld(around, conditions, cluster, invariants, scene);
    this.settled = new GroupsSettled(log, cluster, invariants, catalogs);
  }

  /** Three nodes keep all groups; of five nodes each keeps some. */
  private static Conditions draw(SeededRandom seededRandom, Plan plan) {
    int nodes = !plan.changesNodes() && seededRandom.of("nodes", 0).nextInt(3) > 0 ? 3 : 5;
    Simulation.Plan alike =
        new Simulation.Plan(
            plan.clients(),
            OptionalInt.of(3),
            plan.faulty(),
            plan.healed(),
            OptionalInt.of(nodes),
            OptionalInt.of(0),
            Selection.ALL,
            plan.rules(),
            plan.journal());
    Conditions drawn = Conditions.draw(seededRandom, alike);
    boolean holdsLittle = plan.changesNodes() && seededRandom.of("held log", 0).nextInt(3) == 0;
    return holdsLittle ? drawn.with(LITTLE_LOG) : drawn;
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Report run(long seed, Plan plan) {
    return new GroupsSimulation(seed, plan, Optional.empty()).run();
  }

  /**
   * The same, told as it happens.
   *
   * @param listener gets a line for each event, in its order
   */
  public static Report run(long seed, Plan plan, Consumer<String> listener) {
    return new GroupsSimulation(seed, plan, Optional.of(listener)).run();
  }

  /** The same, with the report that {@code moot simulate} shows. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> listener) {
    GroupsSimulation simulation = new GroupsSimulation(seed, plan, listener);
    return simulation.summary(simulation.run());
  }

  private Simulation.Report summary(Report report) {
    long unknown = world.histories().values().stream().mapToLong(History::unknown).sum();
    int termsLed = invariants.all().values().stream().mapToInt(RaftInvariants::termsLed).sum();
    return new Simulation.Report(
        seed,
        report.conditions(),
        report.steps(),
        Duration.ofNanos(time.nowNanos()),
        report.operations(),
        report.acknowledged(),
        unknown,
        lost(),
        termsLed,
        report.faults(),
        network.messages(),
        report.traceHash(),
        report.undecided(),
        report.violations(),
        report.trace(),
        log.none() ? List.of() : faults.happened(),
        List.of(),
        new TreeSet<>());
  }

  /** Counts the acknowledged writes that are not in the committed logs. */
  private long lost() {
    long lost = 0;
    for (Map.Entry<String, History> group : world.histories().entrySet()) {
      Optional<KeyTimeline> timeline =
          invariants.find(group.getKey()).map(of -> new KeyTimeline(of.committed(), of::outcome));
      for (History.Acknowledged write : group.getValue().acknowledgedWrites())
        if (timeline
            .filter(
                all ->
                    History.isThere(
                        all, write.index(), write.client(), write.requestId(), write.operation()))
            .isEmpty()) lost++;
    }
    return lost;
  }

  private Report run() {
    log.note("seed %s: %s", seed, conditions);
    try (SimulatedSystem system = SimulatedSystem.start(time)) {
      cluster.startAll(system);
      List<Runnable> finishing = startClients(system);
      faults.begin(invariants.find(Keyspace.SYSTEM).orElseThrow());
      Optional<SimulatedOperator> operator = scene.map(each -> startOperator(system, each));
      ServicesWorld users =
          new ServicesWorld(
              around, system, cluster, catalogs, invariants, around.lots().of("services", 0));
      hosting.services().ifPresent(services -> services.begin(users));
      go(plan.faulty());
      faults.heal();
      finishing.forEach(Runnable::run);
      go(plan.healed().minus(QUIET));
      operator.ifPresent(
          each ->
              await(
                  () ->
                      each.isDone()
                          ? settled.unfinished()
                          : List.of("the operator has no answer")));
      hosting.services().ifPresent(services -> await(services::unfinished));
      settled.beginQuiet();
      go(QUIET);
      if (log.none()) settled.inspect(system);
      go(INSPECTION);
      if (log.none()) judge();
    }
    return report();
  }

  private SimulatedOperator startOperator(SimulatedSystem system, SimulatedOperator.Scene kind) {
    log.note("%s, founded by %s, %s", kind, hosting.founders(), hosting.placement());
    if (kind != SimulatedOperator.Scene.DAMAGE) cluster.spareDisks();
    catalogs.onStep(faults::onStep);

    SimulatedOperator operator = new SimulatedOperator(around, system, cluster, hosting, kind);
    operator.begin();
    new SimulatedHellos(around, cluster, disk -> !catalogs.wasMember(disk, hosting.founders()))
        .begin();
    return operator;
  }

  /** Runs until nothing was left to do for three seconds: a removed node is wiped in that time. */
  private void await(Supplier<List<String>> unfinished) {
    int calm = 0;
    for (int second = 0; second < SETTLE_SECONDS && calm < 3 && log.none(); second++) {
      calm = unfinished.get().isEmpty() ? calm + 1 : 0;
      go(Duration.ofSeconds(1));
    }
    if (log.none()) log.check(calm > 0, "liveness: this does not end: %s", unfinished.get());
  }

  private void go(Duration span) {
    time.runUntil(time.nowNanos() + span.toNanos(), livelockInvariant::allIsWell);
  }

  private List<Runnable> startClients(SimulatedSystem system) {
    List<Runnable> finishing = new ArrayList<>();
    for (int number = 1; number <= plan.clients(); number++) {
      ActorRef<KeyspaceClient.Command> client =
          system.spawn(KeyspaceClient.create(number, world), "client-" + number);
      finishing.add(() -> client.tell(new KeyspaceClient.Finish()));
    }
    ActorRef<CatalogClient.Command> catalog =
        system.spawn(CatalogClient.create(world), "catalog-client");
    finishing.add(() -> catalog.tell(new CatalogClient.Finish()));
    return finishing;
  }

  private void judge() {
    log.check(
        world.finished() == plan.clients() + 1,
        "liveness: %s of %s clients were served after all was healed",
        world.finished(),
        plan.clients() + 1);
    settled.judge();
    hosting.services().ifPresent(SimulatedServices::judge);
    world.histories().forEach(this::judge);
    Verdict causal = world.causal().judge();
    if (causal instanceof Verdict.Violation broken)
      log.violated("%s: %s", broken.promise(), broken.explanation());
    else if (causal instanceof Verdict.Unknown unknown)
      undecided.add(unknown.promise() + ": " + unknown.reason());
  }

  private void judge(String group, History history) {
    Optional<RaftInvariants> found = invariants.find(group);
    if (found.isEmpty()) {
      log.check(history.acknowledged() == 0, "stranger: nobody ever kept %s", group);
      return;
    }
    RaftInvariants of = found.get();
    history
        .judge(of.committed(), of::outcome)
        .forEach(wrong -> log.violated("%s, in %s", wrong, group));
    of.judgeOutcomes();
    for (LogEntry entry : of.committed()) judgeOrigin(group, entry);
    Judges.Judgement judgement =
        Judges.judge(history.ended(), settled.content(group, history), time.nowNanos() + 1);
    judgement.violations().forEach(wrong -> log.violated("%s, in %s", wrong, group));
    undecided.addAll(judgement.undecided());
  }

  /** A value says for which group it is: none gets into another, nor into the next of its name. */
  private void judgeOrigin(String group, LogEntry entry) {
    StoreCommand command = History.command(entry).orElse(null);
    if (command instanceof StoreCommand.Once once) command = once.change();
    if (command instanceof StoreCommand.After after) command = after.change();
    if (!(command instanceof StoreCommand.Put put)) return;
    String value = new String(put.value(), StandardCharsets.UTF_8);
    log.check(
        value.endsWith(GroupsWorld.FOR + group + "\""),
        "stranger: %s has in its log what was for another group: %s",
        group,
        value);
  }

  private Report report() {
    boolean sound = log.none();
    SortedMap<String, Integer> counts = faults.counts();
    if (plan.changesNodes())
      counts.put(
          "configuration",
          invariants.all().values().stream().mapToInt(each -> each.changes().changes()).sum());
    return new Report(
        seed,
        conditions.toString(),
        time.steps(),
        world.histories().values().stream().mapToLong(History::operations).sum(),
        world.histories().values().stream().mapToLong(History::acknowledged).sum(),
        world.keyspacesCreated(),
        world.keyspacesDropped(),
        catalogs.begun().size(),
        catalogs.forgotten(),
        counts,
        time.traceHash(),
        List.copyOf(undecided),
        log.violations(),
        sound ? List.of() : log.trace());
  }
}
