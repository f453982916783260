package folkmoot.node.simulation;

import folkmoot.client.tracing.Tracing;
import folkmoot.entity.ActivityWorker;
import folkmoot.node.Engines;
import folkmoot.node.NodeRules;
import folkmoot.node.engine.Engine;
import folkmoot.node.entity.ActivityThreads;
import folkmoot.node.entity.Entities;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.entity.Workers;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Gives the nodes of a cluster the code of entities, and one keyspace for them. */
final class EntityNodes {
  static final String KEYSPACE = "entities";

  /** Begins the keys of the events of entities. */
  static final String EVENTS = StreamKeys.EVENTS + EventKeys.STREAMS;

  private static final String CALLS = "e/" + EntityKeys.CALLS;

  /**
   * Says what the nodes run.
   *
   * @param participants answer the path and the body of a call, by their names
   * @param frames true for the real transport
   */
  record Parts(
      String strategy,
      int partitions,
      List<EntityCode<?, ?, ?>> types,
      SortedMap<String, BiFunction<String, String, CallResult>> participants,
      int maxBacklog,
      EntityRules rules,
      boolean frames) {}

  /** Holds further code for one start of a node. */
  record Extension(List<EntityCode<?, ?, ?>> types, List<ActivityWorker<?, ?>> workers) {
    static final Extension NONE = new Extension(List.of(), List.of());
  }

  /** Is asked for each node that has any code. */
  Function<SimulatedMachine, Extension> extension = machine -> Extension.NONE;

  final SimulatedCluster cluster;
  final Machines.World world;
  final EntityJudge judge;
  final EntityOperator operator;

  /** The backup that {@link Backups} restores, if there is one. */
  List<BackupRecord> restored = List.of();

  /** The name of the keyspace that the judges read. */
  String judged = KEYSPACE;

  private final Parts parts;
  private List<ActivityWorker<?, ?>> activities = List.of();
  private Optional<ActivityThreads> threads = Optional.empty();
  private Workers handlers = Workers.INLINE;
  private boolean delaysJobs;
  private Optional<LateCalls> late = Optional.empty();
  private NodeRules rules = NodeRules.STANDARD;
  private Optional<Keyspace> created = Optional.empty();
  private final SortedMap<String, List<EntityCode<?, ?, ?>>> installed = new TreeMap<>();

  /** Creates a cluster that runs nothing else. It also has PBFT. */
  EntityNodes(Machines.World world, Machines.Settings settings, Parts parts) {
    this(nodes -> nodes.new OwnCluster(world, settings), parts);
  }

  /** Joins a cluster that has not started. */
  EntityNodes(Function<EntityNodes, SimulatedCluster> clusterOf, Parts parts) {
    this.cluster = clusterOf.apply(this);
    this.world = cluster.world;
    cluster.entities = Optional.of(this);
    this.parts = parts;
    this.judge = new EntityJudge(cluster);
    this.operator = new EntityOperator(this);
  }

  /** Gives all nodes these workers, from their next start on. */
  void installActivities(List<ActivityWorker<?, ?>> workers) {
    activities = workers;
  }

  /** Does the same, and lets a test play their threads. */
  void installActivities(List<ActivityWorker<?, ?>> workers, ActivityThreads played) {
    activities = workers;
    threads = Optional.of(played);
  }

  /** Runs each attempt that succeeds twice, as after a failover. Some attempts take seconds. */
  private ActivityThreads simulatedThreads(SimulatedMachine machine, Random chance) {
    if (threads.isPresent()) return threads.get();
    return (request, attempt, then) -> {
      Optional<SimulatedNode> process = cluster.node(machine);
      world.after(
          1 + chance.nextInt(20),
          () -> {
            if (!cluster.node(machine).equals(process)) return;
            CallResult first = judge.called(request.idempotencyKey(), attempt.get());
            CallResult result = first instanceof CallResult.Succeeded ? attempt.get() : first;
            int millis = delaysJobs && chance.nextInt(8) == 0 ? 3000 : 30;
            world.after(1 + chance.nextInt(millis), () -> then.accept(result));
          });
    };
  }

  /** From now on, some jobs wait so long for a worker that joint turns go on without them. */
  void delaySomeJobs() {
    delaysJobs = true;
  }

  /** From their next start on, the nodes run handlers by these workers, which a test plays. */
  void installWorkers(Workers played) {
    handlers = played;
  }

  /** From now on, some commits come late. */
  void delaySomeCommits(LateCalls calls) {
    late = Optional.of(calls);
  }

  /** Sets the rules of cuts and of gateways, before the nodes start. */
  void use(NodeRules ofNodes) {
    rules = ofNodes;
  }

  private Workers delaying(Random chance) {
    List<Workers.Job> waiting = new ArrayList<>();
    return job -> {
      if (waiting.isEmpty() && chance.nextInt(12) != 0) {
        Workers.INLINE.submit(job);
        return;
      }
      waiting.add(job);
      if (waiting.size() > 1) return;
      world.after(
          10 + chance.nextInt(50),
          () -> {
            List<Workers.Job> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Workers.INLINE::submit);
          });
    };
  }

  /** From its next start on, a machine has these types instead of the usual ones. */
  void install(SimulatedMachine machine, List<EntityCode<?, ?, ?>> types) {
    installed.put(machine.voter.nodeId(), types);
  }

  /** Returns the types that a node has at its next start. */
  List<EntityCode<?, ?, ?>> typesOf(SimulatedMachine machine) {
    return installed.getOrDefault(machine.voter.nodeId(), parts.types());
  }

  private final class OwnCluster extends SimulatedCluster {
    OwnCluster(Machines.World world, Machines.Settings settings) {
      super(world, settings);
    }

    @Override
    SimulatedEnvironment environment(SimulatedMachine running) {
      return new SimulatedEnvironment(running, world, rules, parts.frames()) {
        @Override
        List<Engine> engines(Engines factory) {
          return List.of(factory.raft(), factory.pbft());
        }

        @Override
        Map<String, Participants> participants() {
          return Map.of();
        }
      };
    }

    @Override
    void onStarted(SimulatedNode node) {
      node.startCatalog(machines().voters());
    }

    @Override
    public Optional<SimulatedMachine> primary() {
      return parts.types().stream()
          .findFirst()
          .flatMap(type -> hostOf(new EntityId(type.name(), "0")));
    }
  }

  Entities.Setup setupAt(SimulatedMachine machine) {
    List<EntityCode<?, ?, ?>> types = typesOf(machine);
    Extension more = types.isEmpty() ? Extension.NONE : extension.apply(machine);
    return new Entities.Setup(
        Stream.concat(types.stream(), more.types().stream()).toList(),
        code -> delaysJobs ? delaying(machine.lot("workers")) : handlers,
        Stream.concat(activities.stream(), more.workers().stream()).toList(),
        worker -> simulatedThreads(machine, machine.lot("activity " + worker.activity().name())),
        parts.participants().keySet(),
        parts.maxBacklog(),
        parts.rules(),
        judge.observerAt(machine, () -> late.ifPresent(calls -> calls.mayDelayCommit(machine))),
        Tracing.NONE);
  }

  /** Returns the participants that the entities of a machine call, by their names. */
  Map<String, Participants> participantsAt(SimulatedMachine machine) {
    Random chance = machine.lot("calls");
    Participants network =
        (request, result) ->
            world.after(
                1 + chance.nextInt(50),
                () -> result.accept(judge.called(request.idempotencyKey(), answer(request))));
    Map<String, Participants> byName = new TreeMap<>();
    parts.participants().keySet().forEach(name -> byName.put(name, network));
    return byName;
  }

  private CallResult answer(CallRequest request) {
    try {
      return parts
          .participants()
          .get(request.participant())
          .apply(request.path(), new String(request.body(), StandardCharsets.UTF_8));
    } catch (RuntimeException failed) {
      return new CallResult.Failed(CallResult.Cause.ERROR, failed.toString(), Duration.ZERO);
    }
  }

  void startAll() {
    cluster.startAll();
    createKeyspace();
  }

  void createKeyspace() {
    createKeyspace(parts.partitions());
  }

  /** Returns when all members know the keyspace. */
  void createKeyspace(int partitions) {
    KeyspaceSettings settings =
        new KeyspaceSettings(
            parts.strategy(),
            KeyspaceSettings.USUAL,
            partitions,
            new TreeSet<>(),
            Optional.empty(),
            new TreeMap<>(Map.of(KeyspaceContent.OPTION, KeyspaceContent.ENTITIES.label())));
    for (int attempt = 0; attempt < 120 && world.findings().none() && !isCreated(); attempt++) {
      if (knows(cluster.members().get(0), Keyspace.DEFAULT))
        cluster.askCatalog(
            cluster.members().get(0),
            replyTo ->
                new CatalogRequest.Create(KEYSPACE, settings, Duration.ofSeconds(1), replyTo),
            Duration.ofSeconds(1),
            reply ->
                reply
                    .filter(CatalogReply.Refused.class::isInstance)
                    .ifPresent(refused -> world.findings().violated("settings: %s", refused)));
      world.time().runUntil(world.time().nowNanos() + 500_000_000L, world.findings()::none);
    }
    if (world.findings().none())
      world.findings().check(isCreated(), "liveness: the keyspace is not created");
    created = keyspace();
  }

  private boolean isCreated() {
    return cluster.members().stream()
        .filter(machine -> !cluster.isNew(machine.voter))
        .allMatch(machine -> knows(machine, KEYSPACE));
  }

  /** The machine may be down, since an upgrade restarts all nodes at a time of its own. */
  private boolean knows(SimulatedMachine machine, String keyspace) {
    return cluster.node(machine).flatMap(node -> node.actors.keyspaces.find(keyspace)).isPresent();
  }

  /** Returns the partition of an entity, also while no node runs. */
  String groupOf(EntityId entity) {
    return cluster
        .latestCatalog()
        .find(KEYSPACE)
        .orElseGet(this::created)
        .groupOf(entity.toString())
        .id();
  }

  /** Returns the keyspace as it was before any split. */
  Keyspace created() {
    return created.orElseThrow();
  }

  AncestorRule ancestorRule() {
    return rules.splits().ancestors();
  }

  Optional<Keyspace> keyspace() {
    return cluster.members().stream()
        .flatMap(machine -> cluster.node(machine).stream())
        .flatMap(node -> node.actors.keyspaces.find(judged).stream())
        .max(Comparator.comparingLong(Keyspace::number));
  }

  /** Returns what the first node that runs knows of the code at all nodes. */
  SortedMap<String, SortedMap<String, OfferedCode>> offeredCode() {
    return cluster.members().stream()
        .flatMap(machine -> cluster.node(machine).flatMap(node -> node.actors.entities()).stream())
        .findFirst()
        .map(entities -> entities.table().all())
        .orElseGet(TreeMap::new);
  }

  /** Returns a node that takes itself for the host of an entity. */
  Optional<SimulatedMachine> hostOf(EntityId entity) {
    return keyspace()
        .flatMap(keyspace ->
            cluster.members().stream()
                .filter(machine ->
                    cluster
                        .node(machine)
                        .flatMap(node ->
                            node.actors
                                .entities()
                                .orElseThrow()
                                .table()
                                .host(keyspace.groupOf(entity.toString()).id(), entity.type()))
                        .filter(machine.voter.nodeId()::equals)
                        .isPresent())
                .findFirst());
  }

  /**
   * Returns the keys with a prefix in all partitions, as the most advanced readable copy of each
   * has them now.
   */
  SortedMap<String, List<ScanRange.Item>> stored(String prefix) {
    SortedMap<String, List<ScanRange.Item>> byGroup = new TreeMap<>();
    ScanRange all = new ScanRange(prefix, Optional.empty(), Integer.MAX_VALUE, Integer.MAX_VALUE);
    for (Keyspace.Group group : keyspace().map(Keyspace::groups).orElse(List.of()))
      cluster.members().stream()
          .flatMap(machine -> cluster.node(machine).stream())
          .flatMap(node -> node.openStore(group.id()).stream())
          .sorted(Comparator.comparingLong(StateStore::appliedIndex).reversed())
          .flatMap(store -> scanIfReadable(store, all).stream())
          .findFirst()
          .ifPresent(items -> byGroup.put(group.id(), items));
    return byGroup;
  }

  private static Optional<List<ScanRange.Item>> scanIfReadable(StateStore store, ScanRange range) {
    try {
      return Optional.of(store.scan(range).items());
    } catch (StoreFailedException damaged) {
      return Optional.empty();
    }
  }

  List<ScanRange.Item> storedInAll(String prefix) {
    return stored(prefix).values().stream().flatMap(List::stream).toList();
  }

  List<Parked> parked() {
    return storedInAll(StreamKeys.events(EntityKeys.PARKED)).stream()
        .map(item -> Parked.decode(StreamEvent.of(item).data()))
        .toList();
  }

  IndexRule indexRule() {
    return parts.rules().index();
  }

  /** Returns the time of the wall clock that is most behind. */
  long wallMillis() {
    return cluster.members().stream().mapToLong(SimulatedMachine::wallMillis).min().orElseThrow();
  }

  /**
   * Returns the next time at which a timer is due, a call has its deadline or a stored retry, or a
   * quarantine ends.
   */
  OptionalLong nextTimerMillis() {
    long now = wallMillis();
    return LongStream.concat(
            timed().mapToLong(EntityNodes::dueMillis),
            storedInAll(CALLS).stream().mapToLong(item -> nextMillis(item, now)))
        .filter(due -> due >= now && due < Long.MAX_VALUE)
        .min();
  }

  private static long nextMillis(ScanRange.Item item, long now) {
    Call call = Call.of(item);
    long deadline = call.deadlineMillis(StreamEvent.of(item).atMillis());
    return call.retry()
        .map(Call.Retry::nextMillis)
        .filter(next -> next >= now && next < deadline)
        .orElse(deadline);
  }

  /** Tells whether a record is a call in a long pause between two attempts. */
  private static boolean pauses(ScanRange.Item item, long now) {
    return item.key().startsWith(CALLS)
        && Call.of(item).retry().filter(retry -> retry.nextMillis() >= now).isPresent()
        && nextMillis(item, now) >= now;
  }

  private Stream<ScanRange.Item> timed() {
    return Stream.of(EntityKeys.TIMERS, "z/").flatMap(prefix -> storedInAll(prefix).stream());
  }

  private static long dueMillis(ScanRange.Item timed) {
    return StreamKeys.numberOf(timed.key().substring(0, timed.key().indexOf('\1')));
  }

  boolean isSuspended() {
    return !storedInAll(EntityKeys.SUSPENDED).isEmpty();
  }

  List<EntityJudge.Proposed> committed() {
    return judge.committed(storedInAll(EntityJudge.WITNESSES));
  }

  /** Returns the keys of the messages, calls, due timers and steps of erasures that wait. */
  List<String> unfinished() {
    long now = wallMillis();
    return Stream.concat(
            storedInAll("e/").stream()
                .filter(item -> !item.key().startsWith(EVENTS) && !pauses(item, now))
                .filter(item -> !item.key().startsWith(StreamKeys.events(EntityKeys.PARKED))),
            timed().filter(item -> dueMillis(item) < now))
        .map(item -> item.key().replace('\1', '/'))
        .toList();
  }

  /** Lets time pass until nothing waits, and has all that was committed judged. */
  void drainAndJudge(Consumer<Duration> run) {
    // A copy that has just started may lack what it had applied before.
    run.accept(Duration.ofSeconds(5));
    drain(run);
    if (world.findings().none()) judge.judge(this::storedInAll);
  }

  void drain(Consumer<Duration> run) {
    ViolationLog log = world.findings();
    for (int step = 0; step < 3000 && log.none() && !unfinished().isEmpty(); step++)
      run.accept(Duration.ofMillis(100));
    if (log.none())
      log.check(
          unfinished().isEmpty(),
          "liveness: these still wait: %s",
          unfinished().stream().limit(10).toList());
  }

  /** Returns faults of all kinds that the seed draws. They have not begun. */
  Faults faults(Selection selection, int pauseMillis) {
    return new Faults(world, cluster.machines(), selection, pauseMillis) {
      @Override
      void strike(String id, Random chance) {
        QuorumFaults.ANY.draw(chance).accept(new Fault(id, chance, this, 64 << 10));
      }
    };
  }
}
