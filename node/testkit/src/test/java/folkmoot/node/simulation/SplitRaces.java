package folkmoot.node.simulation;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.split.SplitProgress;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.store.StoreCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Plays faults that must meet a split at one moment. The judges of the seeds watch three nodes and
 * one parent.
 */
final class SplitRaces {
  enum Race {
    SNAPSHOT_DURING_THE_FILL,
    SLOW_DISK,
    FOLLOWERS_LAG_BY_TURNS,
    RESTART_DURING_THE_FILL,
    NEW_LEADER_BEHIND_THE_SEAL,
    RESTART_BEFORE_THE_FINISH,
    RESTART_AFTER_THE_FINISH,
    CANCELLATION_BESIDE_THE_SWAP,
    LOST_ANSWER;

    /** Returns the violations. */
    List<String> run(long seed, SplitSimulation.Plan plan) {
      SplitRaces races =
          new SplitRaces(seed, plan, this == FOLLOWERS_LAG_BY_TURNS ? 1 << 20 : 4096);
      try (RaftCluster cluster = races.cluster) {
        cluster.startAll();
        races.play(this);
      }
      return races.log.violations();
    }
  }

  private static final String NAME = "stock";
  private static final String PARENT = NAME + ".2.0";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int KEYS = 60;

  private final Machines.World world;
  private final ViolationLog log;
  private final GroupInvariants invariants = new GroupInvariants();
  private final RaftCluster cluster;
  private final SplitJudge judge;

  private SplitRaces(long seed, SplitSimulation.Plan plan, int heldBytes) {
    world = Machines.World.of(seed, Optional.empty());
    log = world.findings();
    Conditions conditions =
        Conditions.draw(world.lots(), Simulation.Plan.small().withNodes(3))
            .with(
                new RaftSettings.Snapshots(0, 1, heldBytes, 16 << 10, 4, 2, Duration.ofSeconds(2)));
    IntFunction<RaftInvariants> ofVoters =
        voters -> new RaftInvariants(log, voters, conditions.applied(), TimeoutFactors.MOST);
    invariants.add(Keyspace.SYSTEM, ofVoters.apply(3));
    RaftCluster.Hosting hosting =
        new RaftCluster.Hosting(
            Machines.first(3),
            new PlacementSettings(1, 1 << 20, Optional.empty()),
            Optional.empty(),
            new CatalogJudge(log, invariants, ofVoters));
    cluster =
        new RaftCluster(
            world,
            conditions,
            invariants,
            NodeRules.STANDARD.with(plan.splits()).with(plan.catalog()),
            Optional.of(hosting));
    judge = new SplitJudge(cluster, NAME, (step, machine) -> {});
  }

  private void play(Race race) {
    begin(race == Race.FOLLOWERS_LAG_BY_TURNS ? 4 * KEYS : KEYS);
    switch (race) {
      case SNAPSHOT_DURING_THE_FILL -> snapshotDuringTheFill();
      case SLOW_DISK -> slowDisk();
      case FOLLOWERS_LAG_BY_TURNS -> followersLagByTurns();
      case RESTART_DURING_THE_FILL -> restartDuringTheFill();
      case NEW_LEADER_BEHIND_THE_SEAL -> newLeaderBehindTheSeal();
      case RESTART_BEFORE_THE_FINISH -> restartBeforeTheFinish();
      case RESTART_AFTER_THE_FINISH -> restartAfterTheFinish();
      case CANCELLATION_BESIDE_THE_SWAP -> cancellationBesideTheSwap();
      case LOST_ANSWER -> lostAnswer();
    }
    until("the split ends", () -> keyspace().splits().running().isEmpty());
    cluster.members().forEach(cluster.machines()::start);
    for (int step = 0; step < 100 && !judge.unfinished().isEmpty(); step++) pass(100);
    log.check(judge.unfinished().isEmpty(), "liveness: %s", judge.unfinished());
    log.check(
        race == Race.CANCELLATION_BESIDE_THE_SWAP || keyspace().groups().size() == 2,
        "liveness: %s",
        keyspace().splits());
  }

  /** Each key takes a page of the fill. */
  private void begin(int keys) {
    until(
        "the cluster is founded", () -> cluster.latestCatalog().find(Keyspace.DEFAULT).isPresent());
    KeyspaceSettings settings = new KeyspaceSettings("raft", 3, 1, new TreeSet<>());
    cluster.askCatalog(
        leader(Keyspace.SYSTEM),
        to -> new CatalogRequest.Create(NAME, settings, TIMEOUT, to),
        TIMEOUT,
        reply -> {});
    pass(1000);
    for (int key = 0; key < keys; key++) {
      put(leader(PARENT), "key-" + key, answer -> {});
      pass(10);
    }
    pass(1000);
    for (SimulatedMachine machine : cluster.members())
      put(machine, "opens-a-session", answer -> {});
    judge.follow();
    cluster.split(leader(Keyspace.SYSTEM), NAME, 2, reply -> {});
  }

  private void snapshotDuringTheFill() {
    SimulatedMachine behind = bystander();
    until("a key is copied", () -> progress(behind).percent() > 0);
    for (SimulatedMachine other : allBut(behind))
      world.network().cut(other.address(), behind.address());
    for (int key = 0; key < 30; key++) {
      put(leader(PARENT), "key-" + key, answer -> {});
      pass(100);
    }
    world.network().healAll();
  }

  private void slowDisk() {
    SimulatedMachine slow = bystander();
    writeUntilTheSwap(round -> slow.disk().slow(1000));
  }

  private void followersLagByTurns() {
    writeUntilTheSwap(round -> {
      if (round % 4 == 0) allBut(leader(PARENT)).get(round / 4 % 2).disk().hang(400);
    });
  }

  private void writeUntilTheSwap(IntConsumer beforeRound) {
    for (int round = 0; round < 100 && keyspace().groups().size() == 1; round++) {
      beforeRound.accept(round);
      for (int key = 0; key < 6; key++) {
        put(leader(PARENT), "key-" + key, answer -> {});
        pass(25);
      }
    }
    log.check(keyspace().groups().size() == 2, "liveness: the split does not end under load");
  }

  /**
   * The parent may have a leader before the nodes have applied the split to their catalogs again.
   */
  private void restartDuringTheFill() {
    until("the fill begins", () -> progress(leader(PARENT)).command().isRunning());
    restart(cluster.members());
    for (int round = 0; round < 4; round++) {
      int terms = raft(Keyspace.SYSTEM).termsLed();
      until("the catalog has a leader", () -> raft(Keyspace.SYSTEM).termsLed() > terms);
      restart(List.of(leader(Keyspace.SYSTEM)));
    }
  }

  private void newLeaderBehindTheSeal() {
    untilSealIsCommitted();
    SimulatedMachine former = leader(PARENT);
    cluster.machines().crash(former);

    until("another node leads", () -> !leader(PARENT).equals(former));
    cluster.machines().hangDisk(leader(PARENT), 200);
    put(leader(PARENT), "late", answer -> {});
  }

  private void restartBeforeTheFinish() {
    untilSealIsCommitted();
    restart(allBut(leader(PARENT)));
  }

  /**
   * The swap waits a second for the third node. The next leader of the catalog begins by closing
   * the parent.
   */
  private void restartAfterTheFinish() {
    until("the switch begins", () -> keyspace().splits().isSwitching());
    SimulatedMachine away = bystander();
    cluster.machines().crash(away);
    untilFinished(allBut(away));
    restart(allBut(away));
  }

  private void cancellationBesideTheSwap() {
    untilFinished(cluster.members());
    cluster.members().forEach(machine -> cluster.machines().hangDisk(machine, 100));
    cluster.split(leader(Keyspace.SYSTEM), NAME, 1, reply -> {});
  }

  private void lostAnswer() {
    SimulatedMachine gateway = bystander();

    until("the switch begins", () -> keyspace().splits().isSwitching());
    world.network().cut(leader(PARENT).address(), gateway.address());
    put(
        gateway,
        "unanswered",
        answer ->
            log.check(
                CrossWorld.mayBeApplied(answer)
                    || raft(PARENT).snapshots().model().scan("unanswered").isEmpty(),
                "not applied: an applied write is told %s",
                answer));
    untilSealIsCommitted();
    world.network().healAll();
  }

  private void put(SimulatedMachine at, String key, Consumer<Answer> then) {
    Operation put = new Operation.Put(key, new byte[700], CrossWorld.MAJORITY);
    cluster.running(at).actors.client.submit(PARENT, put, RequestOptions.of(TIMEOUT), then);
  }

  private void restart(List<SimulatedMachine> machines) {
    machines.forEach(machine -> cluster.machines().crash(machine, 20));
  }

  private Keyspace keyspace() {
    return cluster.latestCatalog().find(NAME).orElseThrow();
  }

  private RaftInvariants raft(String group) {
    return invariants.find(group).orElseThrow();
  }

  private SimulatedMachine leader(String group) {
    return cluster.member(raft(group).lastLeader().orElseThrow());
  }

  /** Returns a node that leads neither the parent nor the catalog. */
  private SimulatedMachine bystander() {
    return allBut(leader(PARENT)).stream()
        .filter(machine -> !machine.equals(leader(Keyspace.SYSTEM)))
        .findFirst()
        .orElseThrow();
  }

  private List<SimulatedMachine> allBut(SimulatedMachine one) {
    return cluster.members().stream().filter(machine -> !machine.equals(one)).toList();
  }

  private SplitProgress progress(SimulatedMachine machine) {
    return cluster
        .running(machine)
        .openStore(PARENT)
        .map(StateStore::split)
        .orElse(SplitProgress.NONE);
  }

  private void untilSealIsCommitted() {
    List<LogEntry> committed = raft(PARENT).committed();
    until(
        "the seal is committed",
        () ->
            History.command(committed.get(committed.size() - 1)).orElse(null)
                    instanceof StoreCommand.Split split
                && split.command().stage() == SplitStage.SEALED);
  }

  /** Returns when the judge has seen it, too. */
  private void untilFinished(List<SimulatedMachine> machines) {
    until(
        "the children are finished",
        () ->
            machines.stream()
                .allMatch(machine -> progress(machine).fill() == SplitProgress.Fill.FINISHED));
    pass(3);
  }

  private void until(String what, BooleanSupplier condition) {
    world
        .time()
        .runUntil(
            world.time().nowNanos() + Duration.ofSeconds(20).toNanos(),
            () -> log.none() && !condition.getAsBoolean());
    log.check(condition.getAsBoolean(), "liveness: it never happens that %s", what);
  }

  private void pass(int millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000L, log::none);
  }
}
