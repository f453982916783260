package folkmoot.node.simulation;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.Growth;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Plays the situations in which many changes compete for the catalog of three nodes. */
final class CatalogWriteStories extends SimulatedCluster {
  enum Story {
    FORTY_CREATIONS(CatalogWriteStories::fortyCreations),
    EQUAL_REQUESTS(CatalogWriteStories::equalRequests),
    RACING_NODES(CatalogWriteStories::racingNodes),
    LOST_AND_SLOW_DISK(CatalogWriteStories::lostAndSlowDisk),
    STEP_AMONG_REQUESTS(CatalogWriteStories::stepAmongRequests),
    REQUEST_AMONG_STEPS(CatalogWriteStories::requestAmongSteps),
    LAGGING_LEADER(CatalogWriteStories::laggingLeader);

    @SuppressWarnings("ImmutableEnumChecker") // It is a method reference.
    private final Consumer<CatalogWriteStories> script;

    Story(Consumer<CatalogWriteStories> script) {
      this.script = script;
    }

    /** Returns the violations. */
    List<String> run(long seed, NodeRules rules) {
      try (CatalogWriteStories cluster = new CatalogWriteStories(seed, rules)) {
        cluster.startAll();
        cluster.until("it is founded", () -> cluster.has(Keyspace.DEFAULT));
        cluster.pass(2000);
        cluster.logged.clear();
        script.accept(cluster);
        return cluster.world.findings().violations();
      }
    }
  }

  private static final int NODES = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final NodeRules rules;
  private final List<CatalogReply> replies = new ArrayList<>();

  /** The indexes of the entries that contain a whole catalog. */
  private final TreeSet<Long> logged = new TreeSet<>();

  private long committed;
  private int mostUncommitted;
  private SimulatedMachine leader;

  private CatalogWriteStories(long seed, NodeRules rules) {
    super(
        Machines.World.of(seed, Optional.empty()),
        new Machines.Settings(NODES, 0, 0, SimulatedConnections.Kind.SILENT));
    this.rules = rules;
  }

  // ---- the stories

  private void fortyCreations() {
    for (int number = 1; number <= 40; number++) create(follower(0), "new" + number, TIMEOUT);
    awaitReplies(40, CatalogReply.Created.class);
    require(logged.size() == 40, "40 creations write 40 catalogs, and not " + logged.size());
  }

  /** They are more than the queue takes of an operator. */
  private void equalRequests() {
    for (int number = 1; number <= 300; number++)
      ask(follower(0), to -> new CatalogRequest.CreateServices(TIMEOUT, to));
    awaitReplies(300, CatalogReply.Shown.class);
    require(logged.size() == 1, "equal requests write one catalog, and not " + logged.size());
  }

  private void racingNodes() {
    for (int number = 1; number <= 30; number++)
      create(members().get(number % NODES), "new" + number, TIMEOUT);
    awaitReplies(30, CatalogReply.Created.class);
    require(latestCatalog().keyspaces().size() == 31, "no creation undoes another one");
    require(logged.size() <= NODES * 30, "one node wins each round, unlike in " + logged.size());
  }

  /** Each commit needs the slow disk, and takes longer than the clients wait. */
  private void lostAndSlowDisk() {
    SimulatedMachine lost = follower(0);
    follower(1).disk().staySlow(400_000);
    machines().wipe(lost);
    createAgainAndAgain(leader, 1);
    createAgainAndAgain(follower(1), 1);
    until(
        "the repair has moved the copies",
        () ->
            latestCatalog().groups().stream()
                .filter(group -> group.members().size() == NODES)
                .allMatch(group ->
                    group.settled().stream().anyMatch(copy -> copy.disk().equals(lost.voter))));
    require(
        mostUncommitted <= NODES,
        "each node has one catalog under way, unlike with " + mostUncommitted + " in the log");
  }

  private void createAgainAndAgain(SimulatedMachine machine, int number) {
    create(machine, machine.voter.nodeId() + "-" + number, Duration.ofMillis(300));
    world.after(100, () -> createAgainAndAgain(machine, number + 1));
  }

  private void stepAmongRequests() {
    for (int number = 1; number <= 20; number++) create(leader, "new" + number, TIMEOUT);
    until("the first is written", () -> !logged.isEmpty());
    step(1);
    until("the step is recorded", () -> recordedSteps() == 1);
    require(latestCatalog().keyspaces().size() <= 4, "a step passes the requests that wait");
  }

  private void requestAmongSteps() {
    for (int number = 1; number <= 20; number++) step(number);
    until("the first is written", () -> !logged.isEmpty());
    create(leader, "new", TIMEOUT);
    until("the keyspace is created", () -> has("new"));
    require(recordedSteps() <= 3, "a request gets every second turn");
  }

  /** The leader does not apply what its followers commit, so it cannot answer a read. */
  private void laggingLeader() {
    SimulatedMachine lagging = leader;
    create(follower(0), "opens-a-session", TIMEOUT);
    create(lagging, "opens-another", TIMEOUT);
    awaitReplies(2, CatalogReply.Created.class);
    machines().hangDisk(lagging, 4000);
    create(follower(0), "first", TIMEOUT);
    until("the catalog has changed", () -> has("first"));
    create(lagging, "second", TIMEOUT);
    pass(500);
    require(has("second"), "a leader that lags reads the catalog at another voter");
  }

  // ---- their steps

  private void create(SimulatedMachine machine, String name, Duration timeout) {
    SortedSet<String> here = new TreeSet<>(List.of(leader.voter.nodeId()));
    KeyspaceSettings settings = new KeyspaceSettings("raft", 1, 1, here);
    ask(machine, to -> new CatalogRequest.Create(name, settings, timeout, to));
  }

  /** Any change of a keyspace can stand for the step of a split. */
  private void step(int number) {
    ask(
        leader,
        to ->
            new CatalogRequest.AdvanceSplit(
                Keyspace.DEFAULT,
                keyspace -> {
                  SortedMap<String, VersionPin> pins = new TreeMap<>(keyspace.pins());
                  pins.put("type" + number, new VersionPin(1, new TreeSet<>(), 1));
                  return keyspace.withPins(pins);
                },
                TIMEOUT,
                to));
  }

  private int recordedSteps() {
    return latestCatalog().find(Keyspace.DEFAULT).orElseThrow().pins().size();
  }

  private void ask(
      SimulatedMachine machine, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    askCatalog(machine, request, TIMEOUT.multipliedBy(2), reply -> reply.ifPresent(replies::add));
  }

  private void awaitReplies(int count, Class<? extends CatalogReply> expected) {
    until("all requests are answered", () -> replies.size() == count);
    for (CatalogReply reply : replies)
      require(expected.isInstance(reply), "each request succeeds, unlike with " + reply);
  }

  private boolean has(String keyspace) {
    return latestCatalog().find(keyspace).isPresent();
  }

  private SimulatedMachine follower(int number) {
    return members().stream().filter(each -> each != leader).toList().get(number);
  }

  private void until(String what, BooleanSupplier holds) {
    run(60_000, holds);
    require(holds.getAsBoolean(), what);
  }

  private void require(boolean holds, String what) {
    if (world.findings().none())
      world.findings().check(holds, "catalog: it is not so that %s", what);
  }

  private void pass(int millis) {
    run(millis, () -> false);
  }

  private void run(int millis, BooleanSupplier isDone) {
    long end = world.time().nowNanos() + millis * 1_000_000L;
    world.time().runUntil(end, () -> world.findings().none() && !isDone.getAsBoolean());
  }

  // ---- the cluster

  private final class CatalogCounter implements ReplicaObserver {
    @Override
    public void log(Voter self, long truncateFrom, List<LogEntry> entries) {
      for (LogEntry entry : entries)
        if (entry.kind() == LogEntry.Kind.COMMAND
            && Growth.put(StoreCommandCodec.decode(entry.command()))
                .filter(put -> put.key().equals(Catalog.KEY))
                .isPresent()) logged.add(entry.index());
      mostUncommitted = Math.max(mostUncommitted, logged.tailSet(committed, false).size());
    }

    @Override
    public void committed(Voter self, long commitIndex, long durableIndex) {
      committed = Math.max(committed, commitIndex);
    }
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, rules, false) {
      @Override
      public RepairOffer repairOffer() {
        return new RepairOffer(Optional.of(4000L), Optional.empty());
      }

      @Override
      public ReplicaObserver raftObserver(Keyspace.Group group) {
        return group.id().equals(Keyspace.SYSTEM) ? new CatalogCounter() : ReplicaObserver.NONE;
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(Machines.first(NODES));
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Leads leads && leads.group().equals(Keyspace.SYSTEM))
      leader = node.machine;
    super.onRaftNotice(node, notice);
  }
}
