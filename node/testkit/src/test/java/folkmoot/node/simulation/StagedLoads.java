package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.client.LoadSteps;
import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.ContentHash;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Restores a partition beside its log while something goes wrong. In the end, each copy must have
 * the records and no staged files. No copy may ever store an adoption whose records it has not
 * sealed.
 */
final class StagedLoads {
  /** Says what goes wrong. */
  enum Story {
    REPLACED_NODE(3, StagedLoads::replacedNode),
    MOVE_DURING_THE_ADOPTION(1, StagedLoads::moveDuringAdoption),
    MOVE_BEFORE_THE_ADOPTION(1, StagedLoads::moveBeforeAdoption),
    COPY_DOWN_FOR_THE_PAGES(3, StagedLoads::copyDownForPages),
    COPY_DOWN_FOR_THE_ADOPTION(3, StagedLoads::copyDownForAdoption),
    CRASH_AFTER_THE_COMMIT(1, StagedLoads::crashAfterCommit),
    CRASH_AT_A_STEP(3, StagedLoads::crashAtStep),
    DAMAGED_FILE(3, StagedLoads::damagedFile),
    LOST_ANSWER(3, StagedLoads::lostAnswer),
    FULL_DISK(3, StagedLoads::fullDisk),
    ABANDONED_LOAD(3, StagedLoads::abandonedLoad);

    private final int replicas;

    @SuppressWarnings("ImmutableEnumChecker") // It is a method reference.
    private final Consumer<StagedLoads> script;

    Story(int replicas, Consumer<StagedLoads> script) {
      this.replicas = replicas;
      this.script = script;
    }

    /** Returns the violations. */
    List<String> run(long seed, NodeRules rules) {
      StagedLoads loads = new StagedLoads(seed, rules);
      try {
        loads.create(replicas);
        script.accept(loads);
        loads.judge();
        return loads.world.findings().violations();
      } finally {
        loads.cluster.close();
      }
    }
  }

  /** The steps of a load are its opening, its pages, the seal and the adoption. */
  static final int STEPS = 5;

  private static final String KEYSPACE = "stock";
  private static final String GROUP = KEYSPACE + ".2.0";
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final List<String> KEYS = List.of("a", "b");

  private final long seed;
  private final LoadRule rule;
  private final Machines.World world;
  private final Conditions conditions = StageSettings.of(3).conditions();
  private final GroupInvariants invariants = new GroupInvariants();
  private final CatalogJudge catalogs;
  private final RaftCluster cluster;
  private final Set<Voter> haveSealed = new HashSet<>();
  private StagedContent content;
  private long adoptionIndex;

  private StagedLoads(long seed, NodeRules rules) {
    this.seed = seed;
    this.rule = rules.loads();
    world = Machines.World.of(seed, seed, Optional.empty());
    IntFunction<RaftInvariants> ofVoters =
        voters ->
            new RaftInvariants(world.findings(), voters, conditions.applied(), TimeoutFactors.MOST);
    invariants.add(Keyspace.SYSTEM, ofVoters.apply(3));
    catalogs = new CatalogJudge(world.findings(), invariants, ofVoters);
    RaftCluster.Hosting hosting =
        new RaftCluster.Hosting(
            Machines.first(3),
            new PlacementSettings(1, 1 << 20, Optional.empty()),
            Optional.empty(),
            catalogs);
    cluster = new RaftCluster(world, conditions, invariants, rules, Optional.of(hosting));
    cluster.startAll();
  }

  // ---- the stories

  private void replacedNode() {
    restore();
    SimulatedMachine lost = cluster.members().get(2);
    cluster.machines().crash(lost);
    cluster.machines().wipe(lost);
    cluster.machines().start(lost);
    askCatalog(
        to -> new CatalogRequest.Replace(lost.voter.nodeId(), Optional.empty(), TIMEOUT, to),
        () -> group().members().contains(group().replicaOn(lost.voter)));
  }

  private void moveDuringAdoption() {
    stageAndSeal();
    move();
    Voter learner = group().members().first();
    until("the learner has the opening", () -> raft().logOf(learner).size() >= content.load());
    await(steps().adopt(content));
  }

  private void moveBeforeAdoption() {
    stageAndSeal();
    move();
    until("the move ends", () -> group().move().isEmpty());
    await(steps().adopt(content));
  }

  private void copyDownForPages() {
    SimulatedMachine down = cluster.members().get(2);
    await(open());
    cluster.machines().crash(down);
    for (int page = 0; page < KEYS.size(); page++) await(page(page));
    cluster.machines().start(down);
    pass(1000);
    if (await(seal()) instanceof LoadSteps.Done) await(steps().adopt(content));
    pass(1000);
  }

  private void copyDownForAdoption() {
    stageAndSeal();
    cluster.machines().crash(cluster.members().get(2));
    pass(1000);
    require(await(steps().adopt(content)) instanceof LoadSteps.Done, "a majority adopts");
    pass(1000);
  }

  private void crashAfterCommit() {
    stageAndSeal();
    var _ = steps().adopt(content);
    until("the adoption is committed", () -> adoptionIndex > 0);
    cluster.members().forEach(cluster.machines()::crash);
  }

  /** The seed chooses the step, how far it has come, and whether one node crashes or all. */
  private void crashAtStep() {
    List<Supplier<CompletableFuture<LoadSteps.Result>>> all =
        List.of(this::open, () -> page(0), () -> page(1), this::seal, () -> steps().adopt(content));
    int last = (int) (seed % STEPS);
    for (int step = 0; step < last; step++) {
      require(await(all.get(step).get()) instanceof LoadSteps.Done, "the earlier steps are done");
      pass(100);
    }
    var _ = all.get(last).get();
    Random chance = world.lots().of("crash", 0);
    pass(chance.nextInt(8));
    if (seed / STEPS % 2 == 0) cluster.members().forEach(cluster.machines()::crash);
    else cluster.machines().crash(cluster.members().get(chance.nextInt(3)));
  }

  /** The seed chooses whether the damaged copy leads or follows. */
  private void damagedFile() {
    stageAndSeal();
    SimulatedMachine damaged = cluster.members().get(2);
    cluster.machines().crash(damaged);
    medium(damaged).rotLoad();
    cluster.machines().start(damaged);
    pass(1000);
    for (int round = 0; seed % 2 == 0 && round < 20 && leader() != damaged; round++) {
      cluster.machines().prepareStop(leader());
      pass(500);
    }
    var _ = steps().adopt(content);
    pass(300);
  }

  private void fullDisk() {
    SimulatedMachine full = cluster.members().get(2);
    await(open());
    full.disk().showAtMost(conditions.journal().reserveBytes() - 1);
    pass(1000);
    require(await(page(0)) instanceof LoadSteps.Refused, "no page goes into the reserve of a disk");
    full.disk().showAtMost(Long.MAX_VALUE);
    pass(1000);
    stageAndSeal();
    var _ = steps().adopt(content);
    until("the adoption is committed", () -> adoptionIndex > 0);
    medium(full).full(true);
    pass(1000);
  }

  /** Only the adoption that was made is confirmed, and the question cuts no log. */
  private void lostAnswer() {
    stageAndSeal();
    require(await(steps().finish(content)) instanceof LoadSteps.Done, "the load is adopted");
    pass(500);
    await(steps().abort(content.load()));
    StagedContent other = new StagedContent(content.load(), content.records(), content.hash() + 1);
    for (int repetition = 0; repetition < 2; repetition++) {
      require(await(steps().finish(content)) instanceof LoadSteps.Done, "it is confirmed");
      require(await(steps().finish(other)) instanceof LoadSteps.Refused, "no other one is");
    }
    require(
        raft().committed().stream().map(StagedLoads::command).filter(Growth::isAdoption).count()
            == 1,
        "the log has one adoption");
  }

  private void abandonedLoad() {
    stageAndSeal();
    cluster.members().forEach(machine -> machine.pass(LoadStep.LIFETIME_MILLIS));
    until("the files are deleted", this::hasNoStagedFiles);
    pass(2000);
    require(await(steps().adopt(content)) instanceof LoadSteps.Refused, "the load has ended");
    require(await(steps().finish(content)) instanceof LoadSteps.Refused, "it stays ended");
  }

  // ---- the steps of the command

  /** Repeats the load until it is adopted, as a user would. */
  private void restore() {
    for (int attempt = 0; attempt < 10 && !isAdopted() && world.findings().none(); attempt++) {
      if (!(await(open()) instanceof LoadSteps.Done)) pass(500);
      else if (stage() && await(seal()) instanceof LoadSteps.Done) await(steps().adopt(content));
    }
    require(isAdopted(), "the load is adopted");
  }

  private void stageAndSeal() {
    require(
        await(open()) instanceof LoadSteps.Done
            && stage()
            && await(seal()) instanceof LoadSteps.Done,
        "all copies seal the load");
  }

  private CompletableFuture<LoadSteps.Result> open() {
    return steps()
        .open(7)
        .thenApply(result -> {
          if (result instanceof LoadSteps.Done opened) content = contentOf(opened.number());
          return result;
        });
  }

  private static StagedContent contentOf(long load) {
    return new StagedContent(
        load,
        KEYS.size(),
        KEYS.stream()
            .mapToLong(key -> ContentHash.ofKey(key.getBytes(UTF_8), load, valueOf(key)))
            .sum());
  }

  private static byte[] valueOf(String key) {
    return ('"' + key + '"').getBytes(UTF_8);
  }

  /** Lets the followers apply the opening, and sends the first page twice. */
  private boolean stage() {
    pass(100);
    return IntStream.of(0, 0, 1).allMatch(page -> await(page(page)) instanceof LoadSteps.Done);
  }

  private CompletableFuture<LoadSteps.Result> page(int number) {
    LoadPage records = new LoadPage();
    records.add(KEYS.get(number).getBytes(UTF_8), valueOf(KEYS.get(number)));
    LoadCall.Page page = new LoadCall.Page(content.load(), number, records.take());
    raft().snapshots().model().stage(page);
    return steps().stage(page, group().nodes());
  }

  private CompletableFuture<LoadSteps.Result> seal() {
    raft().snapshots().model().stage(new LoadCall.Seal(content));
    return steps().seal(content);
  }

  private LoadSteps steps() {
    return new LoadSteps(cluster.node(0).orElseThrow().actors.client, group(), rule, () -> TIMEOUT);
  }

  // ---- the judgement

  private void judge() {
    if (!world.findings().none()) return;
    cluster.machines().heal();
    cluster.members().forEach(cluster.machines()::start);
    pass(1500);
    restore();
    until("all copies have the records, and no staged files", this::isSettled);
    raft().judgeOutcomes();
  }

  private boolean isSettled() {
    long committed = raft().committed().size();
    return group().move().isEmpty()
        && hasNoStagedFiles()
        && group().members().stream()
            .map(voter -> cluster.node(cluster.member(voter)).map(node -> node.store(GROUP)))
            .allMatch(store ->
                store.isPresent()
                    && store.get().appliedIndex() == committed
                    && store.get().contentHash() == raft().snapshots().model().hashAt(committed));
  }

  private boolean hasNoStagedFiles() {
    return group().members().stream().noneMatch(voter -> medium(cluster.member(voter)).hasLoad());
  }

  private boolean isAdopted() {
    return raft().snapshots().model().scan("").size() == KEYS.size();
  }

  /** Runs after each step of each actor. */
  private boolean allIsWell() {
    if (catalogs.latest().group(GROUP).isEmpty() || invariants.find(GROUP).isEmpty())
      return world.findings().none();
    // The adoption of a load that has ended changes nothing, so any copy may store it.
    if (adoptionIndex == 0 && isAdopted())
      for (LogEntry entry : raft().committed())
        if (StoreCommandCodec.isAdoption(entry.command())) adoptionIndex = entry.index();
    for (SimulatedMachine machine : cluster.members()) {
      Voter copy = raft().replicaOn(machine.voter);
      if (raft().commitOf(copy).isEmpty()) continue;
      if (machine.disk().states().contains(storageOf(machine)) && medium(machine).hasLoad())
        haveSealed.add(copy);
      world
          .findings()
          .check(
              haveSealed.contains(copy)
                  || raft().snapshots().baseOf(copy) >= adoptionIndex
                  || raft().logOf(copy).size() < adoptionIndex,
              "load: %s stores an adoption whose records it has not sealed",
              copy);
    }
    return world.findings().none();
  }

  private static StoreCommand command(LogEntry entry) {
    return Growth.bare(StateStore.Change.of(entry).command().orElse(null));
  }

  // ---- the cluster

  private void create(int replicas) {
    SortedSet<String> first = new TreeSet<>(replicas == 1 ? Set.of("node-1") : Set.of());
    KeyspaceSettings settings =
        new KeyspaceSettings(RaftStrategy.RAFT.strategy(), replicas, 1, first);
    pass(1000);
    askCatalog(
        to -> new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, to),
        () -> invariants.find(GROUP).flatMap(RaftInvariants::lastLeader).isPresent());
  }

  private void move() {
    Optional<SortedSet<String>> second = Optional.of(new TreeSet<>(Set.of("node-2")));
    KeyspaceChange change =
        new KeyspaceChange(Optional.empty(), second, Optional.empty(), new TreeMap<>());
    askCatalog(
        to -> new CatalogRequest.Alter(KEYSPACE, change, TIMEOUT, to),
        () -> group().members().first().nodeId().equals("node-2"));
  }

  private void askCatalog(
      Function<ActorRef<CatalogReply>, CatalogRequest> request, BooleanSupplier isDone) {
    for (int attempt = 0; attempt < 10 && !isDone.getAsBoolean(); attempt++) {
      cluster.askCatalog(cluster.members().get(0), request, TIMEOUT, reply -> {});
      run(1000, isDone);
    }
    require(isDone.getAsBoolean(), "the catalog does what it is asked");
  }

  private Keyspace.Group group() {
    return catalogs.latest().group(GROUP).orElseThrow();
  }

  private RaftInvariants raft() {
    return invariants.find(GROUP).orElseThrow();
  }

  private SimulatedMachine leader() {
    return cluster.member(raft().lastLeader().orElseThrow());
  }

  private String storageOf(SimulatedMachine machine) {
    return Keyspace.storageOf(GROUP, raft().replicaOn(machine.voter));
  }

  private SortedMapStateStore.Medium medium(SimulatedMachine machine) {
    return machine.disk().medium(storageOf(machine));
  }

  private LoadSteps.Result await(CompletableFuture<LoadSteps.Result> step) {
    run(2000, step::isDone);
    return step.getNow(new LoadSteps.Later("the simulation has stopped"));
  }

  private void until(String what, BooleanSupplier holds) {
    run(15_000, holds);
    require(holds.getAsBoolean(), what);
  }

  private void require(boolean holds, String what) {
    if (world.findings().none()) world.findings().check(holds, "load: it is not so that %s", what);
  }

  private void pass(int millis) {
    run(millis, () -> false);
  }

  private void run(int millis, BooleanSupplier isDone) {
    long end = world.time().nowNanos() + millis * 1_000_000L;
    world.time().runUntil(end, () -> allIsWell() && !isDone.getAsBoolean());
  }
}
