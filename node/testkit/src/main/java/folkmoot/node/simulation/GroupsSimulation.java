package folkmoot.node.simulation;

import static folkmoot.node.simulation.WorkloadKind.ALTER;
import static folkmoot.node.simulation.WorkloadKind.BACKUPS;
import static folkmoot.node.simulation.WorkloadKind.BUNDLES;
import static folkmoot.node.simulation.WorkloadKind.CLOCK_JUMPS;
import static folkmoot.node.simulation.WorkloadKind.DAMAGE;
import static folkmoot.node.simulation.WorkloadKind.ENTITIES;
import static folkmoot.node.simulation.WorkloadKind.FULL_DISKS;
import static folkmoot.node.simulation.WorkloadKind.KEYS;
import static folkmoot.node.simulation.WorkloadKind.LOCKS;
import static folkmoot.node.simulation.WorkloadKind.LOCK_QUEUE;
import static folkmoot.node.simulation.WorkloadKind.MEMBERSHIP;
import static folkmoot.node.simulation.WorkloadKind.PINNED_FORMAT;
import static folkmoot.node.simulation.WorkloadKind.RANGES;
import static folkmoot.node.simulation.WorkloadKind.RECOVERY;
import static folkmoot.node.simulation.WorkloadKind.REPAIRS;
import static folkmoot.node.simulation.WorkloadKind.SAGAS;
import static folkmoot.node.simulation.WorkloadKind.SLOW_DISK;
import static folkmoot.node.simulation.WorkloadKind.SPLITS;
import static folkmoot.node.simulation.WorkloadKind.STREAMS;
import static folkmoot.node.simulation.WorkloadKind.TRANSACTIONS;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;

/**
 * Runs any choice of {@link Workload}s on nodes that keep many groups: the catalog and those that
 * it names. All groups of a node share its journal, its links and its disk, and each has the
 * invariants of Raft.
 */
public final class GroupsSimulation extends SimulationDriver {
  /** How long the healed cluster must have been without an election at its end. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** How long journals are given to say what they have. */
  private static final Duration INSPECTION = Duration.ofMillis(500);

  /** A throttled snapshot takes longer than so little log lasts. */
  private static final RaftSettings.Snapshots LITTLE_LOG =
      new RaftSettings.Snapshots(0, 1, 1024, 256, 1, 2, Duration.ofSeconds(2));

  /** This much retained log lasts for any snapshot of a simulated state. */
  private static final int ENOUGH_LOG_BYTES = 1 << 20;

  /**
   * Describes a run.
   *
   * @param clients of the keys
   * @param faulty how long faults happen
   * @param isCombined is true if the seed keeps only some limits small, and has no other workloads
   *     than the named ones. Otherwise it also draws damage and jumps of clocks
   */
  public record Plan(
      Set<WorkloadKind> workloads,
      int clients,
      Duration faulty,
      boolean isCombined,
      Selection selection,
      NodeRules nodes,
      ServiceRules services) {
    public static Plan usual() {
      return of(6, 8, KEYS);
    }

    public static Plan withMembershipChanges() {
      return of(3, 12, KEYS, MEMBERSHIP);
    }

    public static Plan withServices() {
      return of(1, 10, KEYS, SAGAS, LOCKS, STREAMS);
    }

    public static Plan withRepairs() {
      return of(3, 15, KEYS, REPAIRS);
    }

    public static Plan withLockQueue() {
      return of(1, 10, KEYS, SAGAS, LOCKS, STREAMS, LOCK_QUEUE);
    }

    public static Plan withRanges() {
      return of(1, 10, KEYS, RANGES);
    }

    public static Plan withBundles() {
      return of(1, 10, KEYS, BUNDLES);
    }

    public static Plan withTransactions() {
      return of(1, 10, KEYS, TRANSACTIONS);
    }

    public static Plan withAlteredKeyspaces() {
      return of(3, 10, KEYS, ALTER);
    }

    public static Plan combined(Set<WorkloadKind> workloads, Selection selection) {
      return new Plan(
          workloads,
          4,
          Duration.ofSeconds(workloads.contains(REPAIRS) ? 8 : 5),
          true,
          selection,
          NodeRules.STANDARD.with(new SmallPages()),
          ServiceRules.STANDARD);
    }

    static Plan of(int clients, int seconds, WorkloadKind... workloads) {
      return new Plan(
          EnumSet.copyOf(List.of(workloads)),
          clients,
          Duration.ofSeconds(seconds),
          false,
          Selection.ALL,
          NodeRules.STANDARD,
          ServiceRules.STANDARD);
    }

    /** Tells whether it has any of these. */
    boolean has(WorkloadKind... kinds) {
      return Stream.of(kinds).anyMatch(workloads::contains);
    }

    /** Then each group needs three copies. */
    boolean harmsDisks() {
      return has(DAMAGE, REPAIRS, MEMBERSHIP);
    }
  }

  final Plan plan;
  final Conditions conditions;
  final GroupInvariants invariants = new GroupInvariants();
  final CatalogJudge catalogs;
  final RaftCluster cluster;
  final RaftFaults faults;
  final GroupsSettled settled;
  final BackgroundWork work;
  Optional<Backups> backups = Optional.empty();
  private Optional<Archives> archives = Optional.empty();
  private final RaftCluster.Hosting hosting;
  private final Optional<SimulatedOperator.Scene> scene;
  private final KeysWorkload keys;

  /** The workload whose keyspace is split. */
  private final Optional<WorkloadKind> split;

  GroupsSimulation(long seed, Plan plan, Optional<Consumer<String>> trace) {
    super(seed, trace);
    this.plan = plan;
    conditions = drawConditions();
    Random random = lots.of("membership", 0);
    List<SimulatedOperator.Scene> scenes =
        plan.has(REPAIRS) || plan.isCombined()
            ? List.of(SimulatedOperator.Scene.LOSSES)
            : List.of(SimulatedOperator.Scene.values());
    scene =
        plan.has(MEMBERSHIP, REPAIRS)
            ? Optional.of(scenes.get(random.nextInt(scenes.size())))
            : Optional.empty();
    int founders =
        scene.map(each -> each.fewestNodes() + random.nextInt(3)).orElse(conditions.nodes());
    IntFunction<RaftInvariants> ofVoters =
        voters -> new RaftInvariants(log, voters, conditions.applied(), TimeoutFactors.MOST);
    invariants.add(Keyspace.SYSTEM, ofVoters.apply(founders));
    catalogs = new CatalogJudge(log, invariants, ofVoters);
    hosting =
        new RaftCluster.Hosting(
            Machines.first(founders),
            new PlacementSettings(
                PlacementSettings.MAX_MOVES,
                1 + random.nextInt(3),
                random.nextBoolean() ? lowMoveRate() : 1 << 20,
                Optional.of(Duration.ofSeconds(1)).filter(any -> movesCopies())),
            Optional.of(new SimulatedServices())
                .filter(any -> plan.has(SAGAS, LOCKS, STREAMS, LOCK_QUEUE)),
            catalogs);
    cluster =
        new RaftCluster(
            world,
            conditions,
            invariants,
            RealTimes.afterFaults(plan.nodes(), backsOff(), this::isCalm)
                .with(Archives.ruleOf(this, plan.nodes().archive())),
            Optional.of(hosting));
    cluster.retries = plan.services().retries();
    cluster.hasManyGroups = plan.has(WorkloadKind.MANY_GROUPS);
    if (plan.has(REPAIRS)) cluster.offerRepairs(DiskLosses.drawOffer(random));
    faults = new RaftFaults(world, cluster, conditions, plan.selection(), RaftFault::strike);
    if (hasLateCalls()) late = Optional.of(new LateCalls(world, cluster.machines()));
    settled = new GroupsSettled(log, cluster, invariants, catalogs);
    keys = new KeysWorkload(this, new GroupsWorld(world, conditions, invariants, scene));
    split = drawUser("split").filter(any -> plan.has(SPLITS));
    // Only a combined seed always has an operator, who replaces a node that damage keeps down.
    if (!plan.isCombined()
        && !scene.equals(Optional.of(SimulatedOperator.Scene.DAMAGE))
        && (movesCopies() || (split.isPresent() && founders > 3))) cluster.spareDisks();
    if (movesCopies()) catalogs.onStep(faults::onStep);
    work = new BackgroundWork(this);
    work.invariants = invariants;
    work.demandsMoves = conditions.snapshots().heldBytes() >= ENOUGH_LOG_BYTES;
    if (plan.isCombined()) work.others.add(() -> work.repairsOf(cluster.memberDisks()));
    addUsers();
    addFaults();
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
    return new Setup(
        cluster, faults, plan.workloads() + ", " + hosting.placement() + ", " + conditions);
  }

  /** Returns what a workload needs, with random numbers of its own. */
  ServicesWorld worldOf(String workload) {
    return new ServicesWorld(world, cluster, catalogs, invariants, lots.of(workload, 0));
  }

  private void addUsers() {
    HoldRules holds = plan.nodes().holds();
    if (plan.has(WorkloadKind.LIFETIMES))
      workloads.add(new LifetimeJudge(this, worldOf("lifetimes")));
    if (plan.has(PINNED_FORMAT)) workloads.add(new PinnedFormat(worldOf("pin")));
    if (plan.has(WorkloadKind.ARCHIVE)) archives = Optional.of(new Archives(this));
    archives.ifPresent(workloads::add);
    if (plan.has(ENTITIES)) {
      EntitySimulation.Plan bank =
          new EntitySimulation.Plan(
              plan.services().entities(), plan.selection(), true, plan.nodes());
      BankWorkload accounts =
          new BankWorkload(
              this,
              new BankWorkload.Setting(bank, false, growth(ENTITIES, 2), plan.faulty()),
              lots.of("bank", 0),
              parts -> new EntityNodes(any -> cluster, parts));
      workloads.add(accounts);
      if (plan.has(WorkloadKind.SUBSCRIPTIONS))
        workloads.add(new SubscriptionWorkload(this, accounts));
    }
    if (plan.has(TRANSACTIONS)) {
      TransactionJudge judge =
          new TransactionJudge(
              this, worldOf("transactions"), holds, faults::onStep, growth(TRANSACTIONS, 3));
      workloads.add(judge);
      CalmScenes.draw(lots.of("calm scene", 0))
          .filter(any -> split.isEmpty() && !plan.isCombined())
          .ifPresent(
              calm -> workloads.add(judge.calmly(calm, conditions.journal().reserveBytes())));
    }
    if (plan.has(KEYS, ALTER, WorkloadKind.MANY_GROUPS)) workloads.add(keys);
    hosting.services().ifPresent(all -> workloads.add(all.usedBy(worldOf("services"), plan)));
    if (plan.has(RANGES))
      workloads.add(() -> new RangeJudge(worldOf("ranges")).begin(growth(RANGES, 2).get(0)));
    if (plan.has(BUNDLES))
      workloads.add(() ->
          new BundleJudge(
                  worldOf("bundles"),
                  plan.services().bundles(),
                  plan.nodes().splits().ancestors(),
                  late)
              .begin(growth(BUNDLES, 2).get(0)));
    // Under faults, the keyspaces would often be created only at the end.
    if (plan.isCombined()) workloads.add(() -> go(Duration.ofSeconds(1)));
    if (plan.has(BACKUPS))
      backups =
          Optional.of(
              new Backups(
                  this,
                  drawUser("backup").map(GroupsSimulation::keyspaceOf).orElse(Keyspace.DEFAULT)));
    backups.ifPresent(workloads::add);
  }

  private void addFaults() {
    workloads.add(() -> faults.begin(drawTarget()));
    if (plan.has(MEMBERSHIP, DAMAGE))
      workloads.add(
          new SimulatedOperator(
              world, cluster, hosting, scene.orElse(SimulatedOperator.Scene.DAMAGE), plan));
    // Otherwise the first disk is lost at once, and leaves no room for damage to the others.
    if (plan.has(REPAIRS))
      workloads.add(new DiskLosses(world, cluster, hosting, plan.has(DAMAGE) ? 1000 : 0));
    // A timer that has fired would seem early after a jump back.
    late.ifPresent(calls -> workloads.add(() -> calls.beginJumps(!plan.has(ENTITIES))));
    if (hasWrongClock()) workloads.add(new WrongClocks(worldOf("wrong clock")));
    if (plan.has(FULL_DISKS))
      workloads.add(new FullDisks(worldOf("full disks"), conditions.journal().reserveBytes()));
    if (plan.has(DAMAGE)) workloads.add(() -> faults.damageWithin(Duration.ofSeconds(2)));
    if (plan.has(SLOW_DISK)) workloads.add(this::slowDownOneDisk);
    if (plan.isCombined()) workloads.add(this::countWritesAfterFaults);
    split.map(this::splitsOf).ifPresent(workloads::add);
    if (plan.has(RECOVERY)) workloads.add(new LostMajority(this));
    else if (split.isEmpty()) workloads.add(this::bearFaults);
    if (plan.isCombined() && !plan.has(RECOVERY)) workloads.add(this::finishWorkUnderLoad);
  }

  /** While all clocks jump, there is no majority by which one of them would be wrong. */
  private boolean hasWrongClock() {
    return plan.has(WorkloadKind.WRONG_CLOCK) && !plan.has(CLOCK_JUMPS);
  }

  /** Draws the group at whose elections and snapshots some faults are aimed. */
  private RaftInvariants drawTarget() {
    if (!plan.isCombined()) return invariants.find(Keyspace.SYSTEM).orElseThrow();
    List<RaftInvariants> groups = List.copyOf(invariants.all().values());
    return groups.get(lots.of("target", 0).nextInt(groups.size()));
  }

  /** In a combined seed the load outlasts the faults, so the cluster must catch up under load. */
  private void bearFaults() {
    go(plan.faulty());
    if (!plan.isCombined()) return;
    faults.calmDown();
    work.follow();
    if (keepsNodeDown()) keepMemberDown();
    go(Duration.ofSeconds(keepsNodeDown() || plan.has(BACKUPS) ? 4 : 2));
  }

  /** A split waits a minute for a replica that is down, which would make its seeds much longer. */
  boolean keepsNodeDown() {
    return split.isEmpty() && lots.sometimes("minority", true, false);
  }

  private void keepMemberDown() {
    Random chance = lots.of("minority", 1);
    List<Voter> members =
        cluster.memberDisks().stream().filter(disk -> !cluster.isGone(disk)).toList();
    SimulatedMachine machine = cluster.member(members.get(chance.nextInt(members.size())));
    if (!faults.isSelected("d1")) return;
    faults.tell("d1", "stays_down", machine + " stays down while the load goes on");
    cluster.machines().keepDown(machine);
  }

  /** The load and a slow disk last until all moves and repairs have ended. */
  private void finishWorkUnderLoad() {
    faults.calmDown();
    // A slow move may begin again under each new leader.
    cluster.machines().endWrongReports();
    archives.ifPresent(archive -> archive.followAge(work));
    work.await(work::hasEnded);
    archives.ifPresent(archive -> archive.awaitPoints(work));
  }

  private void countWritesAfterFaults() {
    Machines machines = cluster.machines();
    if (plan.has(DAMAGE)) countWriteAfter("disk_damaged", () -> machines.isCalm);
    if (plan.has(FULL_DISKS)) countWriteAfter("low_disk", () -> machines.isCalm);
    if (plan.has(CLOCK_JUMPS)) countWriteAfter("clock_jump", machines::isHealed);
    if (hasWrongClock()) countWriteAfter("wrong_clock", machines::isHealed);
    if (plan.has(SLOW_DISK)) countWriteAfter("lasting_slow_disk", machines::isHealed);
  }

  /** A fault has met the other workloads only if a write has succeeded under it. */
  private void countWriteAfter(String fault, BooleanSupplier isOver) {
    if (isOver.getAsBoolean()) return;
    long before = cluster.machines().counts().containsKey(fault) ? acknowledged() : Long.MAX_VALUE;
    world.after(
        100,
        () -> {
          if (acknowledged() > before) faults.count("write_after_" + fault);
          else countWriteAfter(fault, isOver);
        });
  }

  private long acknowledged() {
    return keys.groups().histories().values().stream().mapToLong(History::acknowledged).sum()
        + acknowledgedWithoutHistory();
  }

  private long acknowledgedWithoutHistory() {
    return cluster.machines().acknowledged + faults.counts().getOrDefault("command_answered", 0);
  }

  private Workload splitsOf(WorkloadKind kind) {
    SplitOperator operator = new SplitOperator(this, work, keyspaceOf(kind), growth(kind, 0));
    if (plan.isCombined()) operator.bearAllFaults(plan.faulty());
    return plan.has(RECOVERY) ? operator::begin : operator;
  }

  private void slowDownOneDisk() {
    cluster.machines().count("lasting_slow_disk");
    SimulatedMachine machine = cluster.members().get(lots.of("slow disk", 0).nextInt(3));
    machine.disk().staySlow((int) (slowSync().toNanos() / 1000));
  }

  /** Returns the time of each sync of the slow disk: 500 ms, or half of that, down to 1 ms. */
  Duration slowSync() {
    return Duration.ofMillis(500).dividedBy(1L << lots.of("slow sync", 0).nextInt(10));
  }

  /** Draws one of the workloads that have a keyspace of their own. */
  private Optional<WorkloadKind> drawUser(String purpose) {
    return WorkloadKind.WITH_KEYSPACE.stream()
        .filter(plan::has)
        .min(Comparator.comparingInt(kind -> lots.of(purpose + " of " + kind, 0).nextInt()));
  }

  private static String keyspaceOf(WorkloadKind kind) {
    return switch (kind) {
      case ENTITIES -> EntityNodes.KEYSPACE;
      case TRANSACTIONS -> TransactionJudge.KEYSPACE;
      case RANGES -> RangeJudge.KEYSPACE;
      default -> BundleJudge.KEYSPACE;
    };
  }

  /** Returns the numbers of partitions that the keyspace of a workload has, one after the other. */
  private List<Integer> growth(WorkloadKind kind, int unsplit) {
    if (!split.equals(Optional.of(kind))) return List.of(unsplit);
    List<Integer> twice = SplitOperator.growth(lots);
    return plan.isCombined()
        ? lots.sometimes("two splits", twice, twice.get(0) == 1 ? List.of(1, 3) : List.of(2, 4))
        : twice;
  }

  /** A vote on a slow disk can outlast every fixed timeout, so there the nodes always back off. */
  private boolean backsOff() {
    return plan.has(SLOW_DISK) || RaftCluster.mostFactor(lots) > 1;
  }

  private boolean isCalm() {
    return cluster.machines().isCalm;
  }

  private boolean movesCopies() {
    return plan.has(MEMBERSHIP, REPAIRS, ALTER);
  }

  @Override
  void settle() {
    if (plan.has(RECOVERY)) {
      // Their verdicts no longer count, but the services find their probes only while they judge.
      hosting.services().ifPresent(Workload::judge);
      workloads.forEach(Workload::settle);
      return;
    }
    if (!plan.isCombined()) go(Duration.ofSeconds(5));
    // After a back-off a damaged copy may be repaired only now, and its term deposes a leader.
    awaited.add(settled::recovering);
    if (movesCopies() || plan.isCombined()) awaited.add(settled::unfinished);
    if (plan.isCombined()) awaited.add(() -> unserved().stream().map(Object::toString).toList());
    if (movesCopies()) awaited.add(settled::unbalanced);
    // A jump that the other nodes do not share never counts, so this wait may end in vain.
    if (plan.has(CLOCK_JUMPS) && plan.isCombined())
      goUntil(() -> settled.ignoredJumps().isEmpty(), Duration.ofSeconds(1), 15);
    super.settle();
    settled.beginQuiet();
    go(QUIET);
    // While the target of an archive fails, the nodes must keep the logs of split partitions.
    if (archives.isEmpty()) inspectJournals();
    // Timers and expiring keys go on writing, so the copies are equal only now and then.
    if (plan.isCombined())
      goUntil(() -> settled.behind().isEmpty(), Duration.ofMillis(20), SETTLE_SECONDS * 50);
  }

  @Override
  void judge() {
    if (plan.has(RECOVERY)) {
      workloads.getLast().judge();
      if (log.none()) archives.ifPresent(Workload::judge);
      return;
    }
    settled.judge();
    invariants.all().values().forEach(RaftInvariants::judgeOutcomes);
    super.judge();
  }

  /** Requires that no node has anything left of a dropped group. */
  void inspectJournals() {
    if (log.none()) settled.inspect(cluster.system());
    go(INSPECTION);
    settled.requireAnswers();
  }

  @Override
  Totals totals() {
    Collection<RaftInvariants> rafts = invariants.all().values();
    SortedMap<String, Integer> counts = cluster.machines().counts();
    counts.put("group_begun", catalogs.begun().size());
    counts.put("copy_deleted", catalogs.forgotten());
    if (scene.isPresent())
      counts.put("configuration", rafts.stream().mapToInt(each -> each.changes().changes()).sum());
    Collection<History> histories = keys.groups().histories().values();
    return new Totals(
        histories.stream().mapToLong(History::operations).sum() + acknowledgedWithoutHistory(),
        acknowledged(),
        histories.stream().mapToLong(History::unknown).sum(),
        keys.lost(),
        rafts.stream().mapToInt(RaftInvariants::termsLed).sum());
  }

  /** Three nodes keep all groups; of five nodes each keeps some. */
  private Conditions drawConditions() {
    int nodes = !movesCopies() && lots.of("nodes", 0).nextInt(3) > 0 ? 3 : 5;
    Conditions drawn = Conditions.draw(lots, Simulation.Plan.small().withNodes(nodes));
    if (plan.has(MEMBERSHIP, REPAIRS) && lots.of("held log", 0).nextInt(3) == 0)
      drawn = drawn.with(LITTLE_LOG);
    // Under load, a new copy catches up only if the retained log lasts for its snapshot, and if the
    // disks keep up with the writes: see "Speed of moves" in docs/sizing.md.
    if (plan.has(SPLITS) && movesCopies()) drawn = drawn.withRetention(ENOUGH_LOG_BYTES);
    if (hasLateCalls()) {
      RaftSettings.Memory memory = drawn.memory();
      Keeping threeKeys =
          Keeping.ofKeys(3, memory.idempotencyKeys().millis(), 0)
              .withMostOfCallers(memory.idempotencyKeys().mostOfCallers());
      drawn =
          drawn.with(
              drawn.snapshots(),
              new RaftSettings.Memory(threeKeys, memory.sessions(), memory.history()));
    }
    if (!plan.isCombined()) return drawn;
    drawn = drawn.withSomeLimits(lots, plan.has(DAMAGE));
    // After a split, the partitions of five nodes are spread anew.
    boolean mayMove = movesCopies() || (plan.has(SPLITS) && nodes > 3);
    return plan.has(SLOW_DISK) && mayMove
        ? drawn.withRoomFor(slowSync()).withRetention(ENOUGH_LOG_BYTES)
        : drawn;
  }

  /**
   * Returns the bytes per second of a slow move. It ends only if it is faster than its data grow.
   */
  private int lowMoveRate() {
    return plan.isCombined() || (plan.has(SPLITS) && plan.has(BUNDLES)) ? 32 * 1024 : 2048;
  }

  private boolean hasLateCalls() {
    return plan.isCombined()
        ? plan.has(CLOCK_JUMPS)
        : plan.has(BUNDLES, TRANSACTIONS) && LateCalls.isDrawn(lots);
  }
}
