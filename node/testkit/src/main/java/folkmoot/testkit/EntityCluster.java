package folkmoot.testkit;

import folkmoot.client.Change;
import folkmoot.client.Clients;
import folkmoot.client.Range;
import folkmoot.client.Runs;
import folkmoot.client.Versioned;
import folkmoot.client.VersionedPage;
import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.gateway.outgoing.AnswerRule;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.ScriptedEntities;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Repairs;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.WorkflowRef;
import folkmoot.workflow.WorkflowType;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunHandler;
import folkmoot.workflow.run.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the user's entities on simulated nodes, with the code of real ones. It has no threads,
 * sockets or files, and its time passes only in {@link #await}, {@link #run}, {@link #skip}, {@link
 * #verify} and the other methods that wait for the nodes. The same seed and the same calls do the
 * same.
 *
 * <p>Each command runs twice, and both results must be equal. A handler runs on the thread of the
 * test, so no time limit stops it.
 */
public final class EntityCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A node that has started hosts its types after this time, and has looked at all their work. */
  private static final Duration RESTART = Duration.ofSeconds(12);

  private final long seed;
  final ScriptedEntities cluster;

  /** Has what is wrong with the code of workflows that a real node would still run. */
  private final NavigableSet<String> faults;

  private EntityCluster(
      ScriptedEntities.Settings settings, EntityRules rules, NavigableSet<String> faults) {
    this.faults = faults;
    this.seed = settings.seed();
    this.cluster = new ScriptedEntities(settings, rules);
  }

  /** Begins to describe a cluster of 1 to 9 nodes, named {@code node-1} and so on. */
  public static Builder of(int nodes) {
    if (nodes < 1 || nodes > 9)
      throw new IllegalArgumentException("a cluster has 1 to 9 nodes, not " + nodes);
    Clients.requireJackson();
    return new Builder(nodes);
  }

  /** What a simulated participant answers. */
  public record HttpAnswer(int status, String body) {}

  /** Describes a cluster with one keyspace of entities. */
  public static final class Builder {
    private final int nodes;
    private final List<EntityType<?, ?, ?>> types = new ArrayList<>();
    private final SortedMap<String, BiFunction<String, String, CallResult>> participants =
        new TreeMap<>();
    private final SortedMap<String, ActivityWorker<?, ?>> activities = new TreeMap<>();
    private final NavigableSet<String> faults = new TreeSet<>();
    EntityRules rules = EntityRules.STANDARD;
    private Instant start = Instant.EPOCH;
    private long seed = 1;
    private String strategy = "raft";
    private int partitions = 1;
    private int maxBacklog = 100_000;

    private Builder(int nodes) {
      this.nodes = nodes;
    }

    public Builder seed(long seed) {
      this.seed = seed;
      return this;
    }

    /** Chooses {@code raft}, which is the default, {@code single} or {@code pbft}. */
    public Builder strategy(String strategy) {
      this.strategy = strategy;
      return this;
    }

    public Builder partitions(int partitions) {
      this.partitions = partitions;
      return this;
    }

    /** Sets {@code folkmoot.entities.max-backlog}. */
    public Builder maxBacklog(int maxBacklog) {
      this.maxBacklog = maxBacklog;
      return this;
    }

    /** Adds types that all nodes have. */
    public Builder types(EntityType<?, ?, ?>... more) {
      types.addAll(List.of(more));
      return this;
    }

    /**
     * Adds types of workflows that all nodes have. The cluster fails if their code catches the
     * error by which a call waits, or if a run reaches half of its greatest size.
     */
    public Builder workflows(WorkflowType<?, ?>... more) {
      for (WorkflowType<?, ?> type : more) types.add(RunHandler.entityType(type, faults::add));
      return this;
    }

    /** Sets the time at which the cluster is ready. By default that is early on 1 January 1970. */
    public Builder startAt(Instant time) {
      this.start = time;
      return this;
    }

    /**
     * Adds workers that all nodes have. They run on the thread of the test. An attempt that
     * succeeds runs twice with one idempotency key, and the entity gets the second result.
     *
     * @throws IllegalArgumentException if two are for one activity
     */
    public Builder activities(ActivityWorker<?, ?>... workers) {
      for (ActivityWorker<?, ?> worker : workers)
        if (activities.putIfAbsent(worker.activity().name(), worker) != null)
          throw new IllegalArgumentException("the " + worker.activity() + " has two workers");
      return this;
    }

    /**
     * Adds a participant that handlers may call. It replaces an earlier one of this name.
     *
     * @param succeeds gets the path and the JSON of each attempt. False is a rejection; after an
     *     exception the call is repeated.
     */
    public Builder participant(String name, BiPredicate<String, String> succeeds) {
      return httpParticipant(
          name, (path, json) -> new HttpAnswer(succeeds.test(path, json) ? 200 : 400, ""));
    }

    /**
     * Adds a participant that answers the path and the JSON of each attempt as a server does. After
     * an exception the call is repeated. It replaces an earlier participant of this name.
     */
    public Builder httpParticipant(String name, BiFunction<String, String, HttpAnswer> server) {
      participants.put(
          name, server.andThen(answer -> AnswerRule.result(answer.status(), answer.body())));
      return this;
    }

    /**
     * Starts the nodes, and creates the keyspace.
     *
     * @throws IllegalArgumentException if real nodes would refuse a type or the keyspace
     */
    public EntityCluster start() {
      EntityCluster started =
          new EntityCluster(
              new ScriptedEntities.Settings(
                  seed,
                  nodes,
                  strategy,
                  partitions,
                  code(types),
                  List.copyOf(activities.values()),
                  new TreeMap<>(participants),
                  maxBacklog),
              rules,
              faults);
      started.cluster.passTo(start.toEpochMilli());
      if (started.cluster.violations().isEmpty()) return started;
      started.close();
      throw new IllegalArgumentException(
          "the cluster does not start: " + started.cluster.violations().get(0));
    }
  }

  private static List<EntityCode<?, ?, ?>> code(List<EntityType<?, ?, ?>> types) {
    if (types.stream().map(EntityType::name).distinct().count() < types.size())
      throw new IllegalArgumentException("two entity types have one name: " + types);
    return EntityCode.withSchedules(
        types.stream().<EntityCode<?, ?, ?>>map(EntityCode::checked).toList());
  }

  public List<String> nodes() {
    return cluster.nodeIds();
  }

  /** Names an entity. Its calls go to any node, and are repeated for 20 s of simulated time. */
  public <C, S, R> EntityRef<C, S, R> entity(EntityType<C, S, R> type, String id) {
    return new SimulatedEntity<>(cluster, type, new EntityId(type.name(), id));
  }

  /** Names a run of a workflow. */
  public <I, R> WorkflowRef<I, R> workflow(WorkflowType<I, R> type, String id) {
    return Runs.of(type, id, entity(type.runs(), id));
  }

  /** Creates or changes a schedule, as {@link folkmoot.client.KeyspaceClient#schedule} does. */
  public CompletableFuture<Void> schedule(
      String name, String cron, ZoneId zone, WorkflowType<Instant, ?> type) {
    return Runs.schedule(entity(Schedule.TYPE, name), cron, zone, type);
  }

  public CompletableFuture<Void> unschedule(String name) {
    return entity(Schedule.TYPE, name).ask(new Schedule.RemoveSchedule());
  }

  /** Lists the runs of a type that are in a phase, in the order of their ids. */
  public CompletableFuture<List<RunInfo>> runs(WorkflowType<?, ?> type, RunInfo.Phase phase) {
    return find(type, Run.PHASE_INDEX, Run.indexValue(phase));
  }

  /** Finds the runs whose status has this value in an index. */
  public CompletableFuture<List<RunInfo>> find(
      WorkflowType<?, ?> type, String index, String value) {
    return find(type.runs(), index, value)
        .thenApply(found -> found.stream().map(run -> Runs.info(type, run)).toList());
  }

  /** Lists the open runs that would be stuck under this code. It changes nothing. */
  public CompletableFuture<List<RunInfo>> check(WorkflowType<?, ?> type) {
    return entities(type.runs(), "")
        .thenApply(
            all -> all.stream().flatMap(run -> Runs.ifStuck(type, run, now()).stream()).toList());
  }

  /** Acts on a run as an operator does. */
  public RunOperator operate(WorkflowRef<?, ?> run) {
    return new RunOperator(this, (SimulatedEntity<?, ?, ?>) Runs.entityOf(run));
  }

  /** Returns the time of the nodes. */
  public Instant now() {
    return Instant.ofEpochMilli(cluster.wallMillis());
  }

  /** Lists the entities of a type whose ids have a prefix. The key of each is its id. */
  public <S> CompletableFuture<List<Versioned<S>>> entities(
      EntityType<?, S, ?> type, String idPrefix) {
    return query(type, Map.of("prefix", idPrefix), OptionalInt.empty())
        .thenApply(VersionedPage::items);
  }

  /**
   * Finds the entities whose states have this value in an index.
   *
   * @throws IllegalArgumentException if the type has no such index
   */
  public <S> CompletableFuture<List<Versioned<S>>> find(
      EntityType<?, S, ?> type, String index, String value) {
    requireIndex(type, index);
    return query(type, Map.of("index", index, "value", value), OptionalInt.empty())
        .thenApply(VersionedPage::items);
  }

  /**
   * Reads one page of a sorted index, as {@link folkmoot.client.KeyspaceClient#findPage} does.
   *
   * @throws IllegalArgumentException if the type has no such index
   */
  public <S> CompletableFuture<VersionedPage<S>> findPage(
      EntityType<?, S, ?> type, String index, Range range, int limit, String cursor) {
    requireIndex(type, index);
    Map<String, String> parameters = parameters(range, cursor);
    parameters.put("index", index);
    return query(type, parameters, OptionalInt.of(limit));
  }

  /** Reads one page of the entities whose ids are within a range. The first has the cursor null. */
  public <S> CompletableFuture<VersionedPage<S>> entitiesPage(
      EntityType<?, S, ?> type, Range range, int limit, String cursor) {
    return query(type, parameters(range, cursor), OptionalInt.of(limit));
  }

  private static Map<String, String> parameters(Range range, String cursor) {
    Map<String, String> parameters = new TreeMap<>(Clients.parameters(range));
    if (cursor != null && !cursor.isEmpty()) parameters.put("cursor", cursor);
    return parameters;
  }

  private static void requireIndex(EntityType<?, ?, ?> type, String index) {
    if (!type.indexes().containsKey(index))
      throw new IllegalArgumentException(
          type + " has no index " + index + ", only " + type.indexes().keySet());
  }

  /**
   * Lets time pass until a watch of the entities with this prefix of ids is open. From then on, the
   * listener gets their puts and deletes while time passes, each once. The changes have no ids.
   *
   * @throws UnsupportedOperationException with PBFT, which has no watches
   */
  public <S> void watch(EntityType<?, S, ?> type, String idPrefix, Consumer<Change<S>> listener) {
    BooleanSupplier isOpen =
        cluster.watch(
            type.name(),
            idPrefix,
            changed -> {
              boolean isPut = changed.state().isOk();
              S state = isPut ? Clients.state(type, changed.state()) : null;
              listener.accept(
                  new Change<>(
                      isPut ? Change.Kind.PUT : Change.Kind.DELETE,
                      changed.id(),
                      state,
                      changed.version(),
                      ""));
            });
    runUntil(isOpen, "no node has begun the watch");
  }

  private <S> CompletableFuture<VersionedPage<S>> query(
      EntityType<?, S, ?> type, Map<String, String> parameters, OptionalInt limit) {
    CompletableFuture<VersionedPage<S>> found = new CompletableFuture<>();
    cluster.list(
        type.name(),
        parameters,
        limit,
        answer -> SimulatedEntity.complete(found, answer, () -> Clients.entities(type, answer)));
    return found;
  }

  /**
   * Lets time pass until a future completes, and returns its value.
   *
   * @throws folkmoot.client.FolkmootException if a call has failed
   */
  public <T> T await(CompletableFuture<T> future) {
    runUntil(future::isDone, "the future has not completed");
    try {
      return future.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /**
   * Lets a long time pass quickly. The timers fire in their order, and all that each one causes
   * happens before the clocks jump to the next.
   */
  public void skip(Duration span) {
    cluster.skip(span);
    requireSound();
  }

  public void run(Duration span) {
    cluster.runUntil(() -> false, span);
    requireSound();
  }

  /**
   * Lets time pass until a node hosts an entity of this cluster, and returns that node. With PBFT
   * it is the one that runs the timers.
   */
  public String hostOf(EntityRef<?, ?, ?> entity) {
    EntityId id = ((SimulatedEntity<?, ?, ?>) entity).id();
    runUntil(() -> cluster.hostOf(id).isPresent(), "no node hosts " + id);
    return cluster.hostOf(id).orElseThrow();
  }

  /** Does the same for a run. */
  public String hostOf(WorkflowRef<?, ?> run) {
    return hostOf(Runs.entityOf(run));
  }

  private void runUntil(BooleanSupplier condition, String otherwise) {
    cluster.runUntil(condition, PATIENCE);
    requireSound();
    if (!condition.getAsBoolean())
      throw new PromiseBroken(seed, List.of(otherwise + " within a minute"), cluster.trace());
  }

  /** The machine stops at once, and may lose what it has not synced. */
  public void crash(String node) {
    cluster.crash(node);
  }

  /** Starts a node that is down. */
  public void restart(String node) {
    cluster.start(node);
  }

  /** Crashes a node, and starts it with these types and no others. */
  public void upgrade(String node, EntityType<?, ?, ?>... types) {
    cluster.install(node, code(List.of(types)));
    cluster.crash(node);
    cluster.start(node);
  }

  /** Restarts one node after the other with these types, in place of those with their names. */
  public void deploy(EntityType<?, ?, ?>... types) {
    List<EntityCode<?, ?, ?>> deployed = code(List.of(types));
    Set<String> names = deployed.stream().map(EntityCode::name).collect(Collectors.toSet());
    for (String node : nodes()) {
      Stream<EntityCode<?, ?, ?>> kept =
          cluster.typesOf(node).stream().filter(code -> !names.contains(code.name()));
      cluster.install(node, Stream.concat(kept, deployed.stream()).toList());
      cluster.crash(node);
      cluster.start(node);
      run(RESTART);
    }
  }

  /** Does the same for types of workflows. */
  public void deploy(WorkflowType<?, ?>... types) {
    deploy(
        Stream.of(types)
            .map(type -> RunHandler.entityType(type, faults::add))
            .toArray(EntityType<?, ?, ?>[]::new));
  }

  /** The process does not run for a time, and then gets all that has come meanwhile. */
  public void pause(String node, Duration span) {
    cluster.pause(node, span);
  }

  /** Cuts a node off from all others. Clients still reach it. */
  public void isolate(String node) {
    cluster.isolate(node);
  }

  /**
   * Lets the seed draw crashes, pauses, partitions, lost messages and faults of disks, until {@link
   * #heal}.
   */
  public void startFaults() {
    cluster.startFaults();
  }

  /** Ends the drawn faults, and mends all links. */
  public void heal() {
    cluster.heal();
  }

  /** Describes the messages, timers and activities that have failed. */
  public List<String> parked() {
    return cluster.parked().stream()
        .map(parked ->
            parked.message().command() + " of " + parked.message().to() + ": " + parked.error())
        .toList();
  }

  /** Describes the messages of {@code send} that their targets have rejected and dropped. */
  public List<String> rejected() {
    return cluster.controls.rejected();
  }

  /** Returns the events of a type that are still kept, by their entities' ids and their numbers. */
  public List<EntityEvent> events(EntityType<?, ?, ?> type) {
    List<EntityEvent> events = cluster.controls.events(type);
    requireSound();
    return events;
  }

  /**
   * Creates a consumer, which polls each second while time passes. A batch comes again if the
   * handler throws an exception.
   *
   * @return stops the reading. The consumer keeps its position
   */
  public AutoCloseable consume(
      EntityType<?, ?, ?> type, String consumer, Consumer<List<EntityEvent>> handler) {
    AutoCloseable reading = cluster.controls.consume(type, consumer, handler);
    requireSound();
    return reading;
  }

  /**
   * Begins to split the keyspace, which goes on while time passes. A backup, a restore and {@link
   * #verify} wait for its end.
   *
   * @throws IllegalArgumentException if real nodes would refuse it
   */
  public void split(int partitions) {
    cluster.controls.split(partitions);
    requireSound();
  }

  /** Waits for the open commands, and takes a backup of one instant. It replaces the last one. */
  public void backup() {
    cluster.controls.backup();
    requireSound();
  }

  /**
   * Heals, starts all nodes, drops the keyspace, and restores the last backup with its pins, as
   * {@code moot restore --resume} does. The clocks do not go back.
   */
  public void restore() {
    cluster.controls.restore(false);
    requireSound();
  }

  /**
   * Does the same as {@link #restore}, but leaves the entities paused, as {@code moot restore}
   * does.
   */
  public void restorePaused() {
    cluster.controls.restore(true);
    requireSound();
  }

  /** Stops all timers, messages and new attempts. The commands of clients still run. */
  public void pauseEntities() {
    cluster.controls.suspend(true);
    requireSound();
  }

  /** Ends a pause. The hosts go on within 5 s. */
  public void resumeEntities() {
    cluster.controls.suspend(false);
    requireSound();
  }

  /**
   * Keeps a type at a version.
   *
   * @param except the partitions that run compatible newer code instead, if a node has any
   * @throws IllegalArgumentException if no node can serve the version, a partition does not exist,
   *     or the strategy is PBFT
   */
  public void pin(EntityType<?, ?, ?> type, int version, int... except) {
    cluster.controls.pin(
        type.name(), Optional.of(version), Set.copyOf(IntStream.of(except).boxed().toList()));
    requireSound();
  }

  public void unpin(EntityType<?, ?, ?> type) {
    cluster.controls.pin(type.name(), Optional.empty(), Set.of());
    requireSound();
  }

  /** Sets a state as an operator does. The host migrates the JSON from this version of the type. */
  public void setState(EntityRef<?, ?, ?> entity, int stateVersion, String json) {
    if (stateVersion < 1)
      throw new IllegalArgumentException("a version is 1 or more, not " + stateVersion);
    await(((SimulatedEntity<?, ?, ?>) entity).repair(Repairs.set(stateVersion), json));
  }

  /** Erases an entity as an operator does. */
  public void erase(EntityRef<?, ?, ?> entity) {
    await(((SimulatedEntity<?, ?, ?>) entity).repair(Repairs.ERASE, ""));
  }

  /**
   * Heals, starts all nodes, ends a pause, and waits until no call, message or due timer is left,
   * and the open consumers have read all events. Then it replays the committed turns of each entity
   * in order.
   *
   * @throws PromiseBroken if a command, a timer or a message was lost, repeated or out of order
   */
  public void verify() {
    cluster.judge();
    requireSound();
  }

  private void requireSound() {
    if (!faults.isEmpty()) throw new PromiseBroken(seed, List.copyOf(faults), cluster.trace());
    if (!cluster.violations().isEmpty())
      throw new PromiseBroken(seed, cluster.violations(), cluster.trace());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
