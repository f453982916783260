package folkmoot.node.simulation;

import folkmoot.gateway.client.BundleRule;
import folkmoot.node.NodeRules;
import folkmoot.node.journal.JournalRule;
import folkmoot.node.raft.RaftSettings;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.store.StoreCommand;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;

/**
 * As a {@link Simulation}, of nodes that keep many groups: the catalog and those that it names,
 * which are created and dropped while faults rage. All groups of a node share its journal, its
 * links and its disk. A plan may also have a {@link SimulatedOperator} change the nodes.
 *
 * <p>Two values of a key must never get the same version, even if its keyspace is dropped and
 * created again.
 */
public final class GroupsSimulation extends SimulationDriver {
  /** How long the healed cluster must have been without an election at its end. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** How long journals are given to say what they have. */
  private static final Duration INSPECTION = Duration.ofMillis(500);

  /** All moves and sagas must have ended so many seconds after all was healed. */
  private static final int SETTLE_SECONDS = 60;

  /**
   * A node moves no leaders while its timeouts have backed off. From the largest factor, and by a
   * slow clock, they take so long to return.
   */
  private static final int BACK_OFF_SECONDS = 66;

  /** A throttled snapshot takes longer than so little log lasts. */
  private static final RaftSettings.Snapshots LITTLE_LOG =
      new RaftSettings.Snapshots(0, 1, 1024, 256, 1, 2, Duration.ofSeconds(2));

  /** Names a further workload. */
  public enum Extra {
    NONE,
    /** Users wait in the queue of a lock. */
    QUEUE,
    /** The replicas of keyspaces are changed. */
    ALTER,
    /** Ranges of keys with tags are scanned and deleted, and copies are compared. */
    RANGES,
    /** Users send bundles, lose answers, and repeat them at other nodes. */
    BUNDLES,
    /** Users run transactions across partitions, and take cuts. */
    TRANSACTIONS,
    /** Disks are lost, and volunteers replace them without an operator. */
    REPAIRS
  }

  /**
   * Describes a run.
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
      ServiceRules services,
      BundleRule bundles,
      HoldRules holds,
      SplitRules splits,
      Extra extra) {

    /** By the rules of the papers. */
    public static Plan usual() {
      return of(6, Duration.ofSeconds(8), false, false, Extra.NONE);
    }

    /** The same, while nodes are added, removed and wiped. */
    public static Plan withMembershipChanges() {
      return of(3, Duration.ofSeconds(12), true, false, Extra.NONE);
    }

    /** The same, with users of locks, streams and sagas. */
    public static Plan withServices() {
      return of(1, Duration.ofSeconds(10), false, true, Extra.NONE);
    }

    public static Plan withRepairs() {
      return of(3, Duration.ofSeconds(15), true, false, Extra.REPAIRS);
    }

    public static Plan withLockQueue() {
      return of(1, Duration.ofSeconds(10), false, true, Extra.QUEUE);
    }

    public static Plan withRanges() {
      return of(1, Duration.ofSeconds(10), false, false, Extra.RANGES);
    }

    public static Plan withBundles() {
      return of(1, Duration.ofSeconds(10), false, false, Extra.BUNDLES);
    }

    public static Plan withTransactions() {
      return of(1, Duration.ofSeconds(10), false, false, Extra.TRANSACTIONS);
    }

    public static Plan withAlteredKeyspaces() {
      return of(3, Duration.ofSeconds(10), false, false, Extra.ALTER);
    }

    private static Plan of(
        int clients, Duration faulty, boolean changesNodes, boolean hasServices, Extra extra) {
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
          ServiceRules.STANDARD,
          BundleRule.STANDARD,
          HoldRules.STANDARD,
          SplitRules.STANDARD,
          extra);
    }
  }

  private final Plan plan;
  private final Conditions conditions;
  private final GroupInvariants invariants = new GroupInvariants();
  private final CatalogJudge catalogs;
  private final RaftCluster.Hosting hosting;
  private final RaftCluster cluster;
  private final RaftFaults faults;
  private final GroupsWorld groups;
  private final GroupsSettled settled;
  private final Optional<SimulatedOperator.Scene> scene;
  private final Optional<LateCalls> late;
  private final Optional<SplitOperator> splits;
  private Optional<TransactionJudge> transactions = Optional.empty();
  private Optional<DiskLosses> losses = Optional.empty();
  private Optional<SimulatedOperator> operator = Optional.empty();

  GroupsSimulation(long seed, Plan plan, Optional<Consumer<String>> trace) {
    this(seed, plan, trace, false);
  }

  /** Creates one that may split the keyspace of its bundles or transactions. */
  GroupsSimulation(long seed, Plan plan, Optional<Consumer<String>> trace, boolean isSplit) {
    super(seed, trace);
    this.plan = plan;
    conditions = isSplit ? withLogForFills(draw(lots, plan)) : draw(lots, plan);
    Random random = lots.of("membership", 0);
    List<SimulatedOperator.Scene> scenes =
        plan.extra() == Extra.REPAIRS
            ? List.of(SimulatedOperator.Scene.LOSSES)
            : List.of(SimulatedOperator.Scene.values());
    scene =
        plan.changesNodes()
            ? Optional.of(scenes.get(random.nextInt(scenes.size())))
            : Optional.empty();
    int founders =
        scene.map(each -> each.fewestNodes() + random.nextInt(3)).orElse(conditions.nodes());
    IntFunction<RaftInvariants> ofVoters =
        voters ->
            new RaftInvariants(log, voters, conditions.applied(), RaftCluster.mostFactor(lots));
    invariants.add(Keyspace.SYSTEM, ofVoters.apply(founders));
    catalogs = new CatalogJudge(log, invariants, ofVoters);
    hosting =
        new RaftCluster.Hosting(
            Machines.first(founders),
            new PlacementSettings(
                PlacementSettings.MAX_MOVES,
                1 + random.nextInt(3),
                random.nextBoolean() ? lowMoveRate(plan, isSplit) : 1 << 20,
                Optional.of(Duration.ofSeconds(1))
                    .filter(any -> plan.changesNodes() || plan.extra() == Extra.ALTER)),
            plan.hasServices()
                ? Optional.of(new SimulatedServices(plan.services()))
                : Optional.empty(),
            catalogs);
    NodeRules rules =
        NodeRules.STANDARD
            .with(plan.rules())
            .with(plan.journal())
            .with(plan.catalog())
            .with(plan.membership())
            .with(plan.removal())
            .with(plan.holds())
            .with(plan.splits())
            .with(plan.services().sagas());
    cluster =
        new RaftCluster(
            world,
            conditions,
            invariants,
            RaftCluster.withDrawnBackOff(rules, lots),
            Optional.of(hosting));
    if (plan.extra() == Extra.REPAIRS) cluster.offerRepairs(DiskLosses.drawOffer(random));
    faults = new RaftFaults(world, cluster, conditions, Selection.ALL, RaftFault::strike);
    late =
        hasLateCalls(lots, plan)
            ? Optional.of(new LateCalls(world, cluster.machines()))
            : Optional.empty();
    groups = new GroupsWorld(world, conditions, invariants, scene);
    settled = new GroupsSettled(log, cluster, invariants, catalogs);
    String keyspace =
        plan.extra() == Extra.BUNDLES ? BundleJudge.KEYSPACE : TransactionJudge.KEYSPACE;
    splits = isSplit ? Optional.of(new SplitOperator(cluster, faults, keyspace)) : Optional.empty();
    // Children move to the other nodes, and the limit on damaged disks does not follow them.
    if (isSplit && founders > 3) cluster.spareDisks();
  }

  /** Runs one seed to its end, or to the first violation. */
  public static Simulation.Report run(long seed, Plan plan) {
    return new GroupsSimulation(seed, plan, Optional.empty()).runSeed();
  }

  /** Runs one seed, and gives {@code trace} a line for each event. */
  public static Simulation.Report run(long seed, Plan plan, Optional<Consumer<String>> trace) {
    return new GroupsSimulation(seed, plan, trace).runSeed();
  }

  @Override
  Setup setup() {
    return new Setup(cluster, faults, conditions.toString());
  }

  @Override
  void disturb() {
    if (plan.extra() == Extra.TRANSACTIONS) transactions = Optional.of(startTransactions());
    // Other keyspaces cost much time, so few seeds have them beside a split.
    boolean hasOthers = splits.isEmpty() || lots.isEvery(4);
    for (int client = 1; hasOthers && client <= plan.clients(); client++)
      start(new KeyspaceClient(cluster, client, groups));
    if (plan.extra() == Extra.ALTER) {
      // The limit on damaged disks counts on copies that stay where they are.
      cluster.spareDisks();
      catalogs.onStep(faults::onStep);
    }
    if (hasOthers) start(new CatalogClient(cluster, groups, plan.extra() == Extra.ALTER));
    faults.begin(invariants.find(Keyspace.SYSTEM).orElseThrow());
    scene.ifPresent(this::changeNodes);
    hosting
        .services()
        .ifPresent(
            services ->
                services.begin(
                    new ServicesWorld(world, cluster, catalogs, invariants, lots.of("services", 0)),
                    plan.extra() == Extra.QUEUE));
    if (plan.extra() == Extra.RANGES)
      new RangeJudge(new ServicesWorld(world, cluster, catalogs, invariants, lots.of("ranges", 0)))
          .begin();
    if (plan.extra() == Extra.BUNDLES)
      new BundleJudge(
              new ServicesWorld(world, cluster, catalogs, invariants, lots.of("bundles", 0)),
              plan.bundles(),
              plan.splits().ancestors(),
              late)
          .begin(growthOr(BundleJudge.UNSPLIT).get(0));
    late.ifPresent(calls -> calls.beginJumps(true));
    splits.ifPresentOrElse(each -> each.run(this), () -> go(plan.faulty()));
  }

  private List<Integer> growthOr(List<Integer> unsplit) {
    return splits.isPresent() ? SplitOperator.growth(lots) : unsplit;
  }

  /** The faults begin when the users have, since few transactions get through them. */
  private TransactionJudge startTransactions() {
    ServicesWorld services =
        new ServicesWorld(world, cluster, catalogs, invariants, lots.of("transactions", 0));
    TransactionJudge judge = new TransactionJudge(services, plan.holds(), faults::onStep, late);
    Optional<CalmScenes.Scene> calmScene =
        CalmScenes.draw(lots.of("calm scene", 0)).filter(any -> splits.isEmpty());
    judge.aimFaults(calmScene.isEmpty());
    judge.begin(growthOr(TransactionJudge.UNSPLIT));
    for (int step = 0; step < 50 && judge.begun().isEmpty() && log.none(); step++)
      go(Duration.ofMillis(100));
    go(Duration.ofSeconds(1));
    calmScene.ifPresent(
        each ->
            judge
                .begun()
                .ifPresent(
                    cross ->
                        new CalmScenes(
                                services, cross, conditions.journal().reserveBytes(), this::go)
                            .play(each)));
    judge.aimFaults(true);
    return judge;
  }

  private void changeNodes(SimulatedOperator.Scene kind) {
    log.note("%s, founded by %s, %s", kind, hosting.founders(), hosting.placement());
    if (kind != SimulatedOperator.Scene.DAMAGE) cluster.spareDisks();
    catalogs.onStep(faults::onStep);
    if (plan.extra() == Extra.REPAIRS)
      losses = Optional.of(new DiskLosses(world, cluster, hosting));
    else operator = Optional.of(new SimulatedOperator(world, cluster, hosting, kind));
    losses.ifPresent(DiskLosses::look);
    operator.ifPresent(SimulatedOperator::begin);
  }

  @Override
  void settle() {
    go(plan.healed().minus(QUIET));
    operator.ifPresent(
        each ->
            awaitBalance(
                () ->
                    each.isDone() ? settled.unfinished() : List.of("the operator has no answer")));
    losses.ifPresent(
        each ->
            awaitBalance(
                () ->
                    each.isDone() ? settled.unfinished() : List.of("a lost disk is not repaired")));
    if (plan.extra() == Extra.ALTER) awaitBalance(settled::unfinished);
    hosting.services().ifPresent(services -> await(services::unfinished));
    splits.ifPresent(each -> await(each::unfinished));
    transactions.ifPresent(judge -> await(judge::unfinished));
    // The first election of a keyspace that is still to be created is none without a cause.
    if (!catalogUsers().isEmpty()) await(this::catalogUsers);
    // After a back-off a damaged copy may be repaired only now, and its term deposes a leader.
    if (RaftCluster.mostFactor(lots) > 1 && !settled.recovering().isEmpty())
      await(settled::recovering);
    settled.beginQuiet();
    go(QUIET);
    if (log.none()) settled.inspect(cluster.system());
    go(INSPECTION);
  }

  private List<String> catalogUsers() {
    return unserved().stream()
        .filter(CatalogClient.class::isInstance)
        .map(Object::toString)
        .toList();
  }

  /** Only the balance of the leaders gets more time on a seed whose nodes back off. */
  private void awaitBalance(Supplier<List<String>> moves) {
    boolean backsOff = RaftCluster.mostFactor(lots) > 1;
    if (backsOff) await(moves);
    await(
        () -> Stream.concat(moves.get().stream(), settled.unbalanced().stream()).toList(),
        SETTLE_SECONDS + (backsOff ? BACK_OFF_SECONDS : 0));
  }

  private void await(Supplier<List<String>> unfinished) {
    await(unfinished, SETTLE_SECONDS);
  }

  /** Waits until nothing has been unfinished for three seconds. */
  private void await(Supplier<List<String>> unfinished, int mostSeconds) {
    List<String> open = List.of();
    int calm = 0;
    for (int second = 0; second < mostSeconds && calm < 3 && log.none(); second++) {
      open = unfinished.get();
      calm = open.isEmpty() ? calm + 1 : 0;
      go(Duration.ofSeconds(1));
    }
    if (log.none()) log.check(calm > 0, "liveness: this does not end: %s", open);
  }

  @Override
  void judge() {
    transactions.ifPresent(TransactionJudge::judge);
    settled.judge();
    if (splits.isPresent()) invariants.all().values().forEach(RaftInvariants::judgeOutcomes);
    hosting.services().ifPresent(SimulatedServices::judge);
    groups.histories().forEach(this::judgeGroup);
    judgeVerdict(groups.causal().judge());
  }

  private void judgeGroup(String group, History history) {
    Optional<RaftInvariants> found = invariants.find(group);
    if (found.isEmpty()) {
      log.check(history.acknowledged() == 0, "stranger: nobody ever kept %s", group);
      return;
    }
    RaftInvariants raft = found.get();
    history
        .judge(raft.committed(), raft::outcome)
        .forEach(wrong -> log.violated("%s, in %s", wrong, group));
    raft.judgeOutcomes();
    for (LogEntry entry : raft.committed()) judgeOrigin(group, entry);
    judgeHistory(history.ended(), settled.content(group, history), ", in " + group);
  }

  @Override
  Totals totals() {
    Collection<RaftInvariants> rafts = invariants.all().values();
    SortedMap<String, Integer> counts = cluster.machines().counts();
    counts.put("group_begun", catalogs.begun().size());
    counts.put("copy_deleted", catalogs.forgotten());
    if (plan.changesNodes())
      counts.put("configuration", rafts.stream().mapToInt(each -> each.changes().changes()).sum());
    Collection<History> histories = groups.histories().values();
    return new Totals(
        histories.stream().mapToLong(History::operations).sum(),
        histories.stream().mapToLong(History::acknowledged).sum(),
        histories.stream().mapToLong(History::unknown).sum(),
        lost(),
        rafts.stream().mapToInt(RaftInvariants::termsLed).sum());
  }

  /** Three nodes keep all groups; of five nodes each keeps some. */
  private static Conditions draw(SeededRandom seededRandom, Plan plan) {
    int nodes =
        !plan.changesNodes()
                && plan.extra() != Extra.ALTER
                && seededRandom.of("nodes", 0).nextInt(3) > 0
            ? 3
            : 5;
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
    if (hasLateCalls(seededRandom, plan)) {
      RaftSettings.Memory memory = drawn.memory();
      Keeping threeKeys = new Keeping(3, memory.idempotencyKeys().millis());
      return drawn.with(
          drawn.snapshots(),
          new RaftSettings.Memory(threeKeys, memory.sessions(), memory.history()));
    }
    return holdsLittle ? drawn.with(LITTLE_LOG) : drawn;
  }

  /** With less log, followers need snapshots without a fault, and each begins their fill again. */
  private static Conditions withLogForFills(Conditions drawn) {
    RaftSettings.Snapshots usual = drawn.snapshots();
    return drawn.with(
        new RaftSettings.Snapshots(
            Math.max(40, usual.spareEntries()),
            1 << 20,
            1 << 20,
            usual.chunkBytes(),
            usual.window(),
            usual.transfers(),
            usual.timeout()));
  }

  /**
   * Returns the bytes per second of a slow move. Bundles add several KiB a second to each child
   * until the second split has ended, and that split waits for the moves. So they must be faster.
   */
  private static int lowMoveRate(Plan plan, boolean isSplit) {
    return isSplit && plan.extra() == Extra.BUNDLES ? 32 * 1024 : 2048;
  }

  private static boolean hasLateCalls(SeededRandom seededRandom, Plan plan) {
    return (plan.extra() == Extra.BUNDLES || plan.extra() == Extra.TRANSACTIONS)
        && LateCalls.isDrawn(seededRandom);
  }

  /** Counts the acknowledged writes that are not in the committed logs. */
  private long lost() {
    long lost = 0;
    for (Map.Entry<String, History> group : groups.histories().entrySet()) {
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

  /** A value says for which group it is: none gets into another, nor into the next of its name. */
  private void judgeOrigin(String group, LogEntry entry) {
    if (!(History.change(entry).orElse(null) instanceof StoreCommand.Put put)) return;
    String value = new String(put.value(), StandardCharsets.UTF_8);
    log.check(
        value.endsWith(GroupsWorld.FOR + group + "\""),
        "stranger: %s has in its log what was for another group: %s",
        group,
        value);
  }
}
