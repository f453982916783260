package folkmoot.node.simulation;

import folkmoot.client.transport.Response;
import folkmoot.entity.ActivityWorker;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.entities.StateAnswer;
import folkmoot.node.entity.Entities;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.watch.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lets {@code folkmoot.testkit.EntityCluster} drive simulated nodes. It is no published API. */
public final class ScriptedEntities implements AutoCloseable {
  /**
   * Says what is simulated.
   *
   * @param participants answer the path and the body of a call, by their names
   */
  public record Settings(
      long seed,
      int nodes,
      String strategy,
      int partitions,
      List<EntityCode<?, ?, ?>> types,
      List<ActivityWorker<?, ?>> activities,
      SortedMap<String, BiFunction<String, String, CallResult>> participants,
      int maxBacklog) {}

  private static final int FAULT_PAUSE_MILLIS = 1500;

  /** The default of {@code gateway.scan-max-keys}. */
  private static final int MAX_PAGE = 1000;

  /** The clocks jump to so long before a timer, so that the nodes find it before it is due. */
  private static final long LEAD_MILLIS = 100;

  private static final Duration STEP = Duration.ofMillis(100);

  private final Machines.World world;
  final EntityNodes nodes;
  private final EntityCalls calls;
  private final EntityQueries queries;
  private final LivelockInvariant livelock;
  private Optional<Faults> faults = Optional.empty();
  private int openCalls;
  final List<EntityWatch> watches = new ArrayList<>();
  public final ScriptedControls controls;

  /** Starts the nodes, and returns when they have the keyspace. */
  public ScriptedEntities(Settings settings) {
    this(settings, EntityRules.STANDARD);
  }

  public ScriptedEntities(Settings settings, EntityRules rules) {
    world = Machines.World.of(settings.seed(), Optional.empty());
    nodes =
        new EntityNodes(
            world,
            new Machines.Settings(settings.nodes(), 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                settings.strategy(),
                settings.partitions(),
                settings.types(),
                settings.participants(),
                settings.maxBacklog(),
                rules,
                false));
    nodes.installActivities(settings.activities());
    calls = new EntityCalls(nodes);
    queries = new EntityQueries(nodes, 1000, Duration.ofSeconds(20));
    livelock = new LivelockInvariant(world.time(), world.findings());
    controls = new ScriptedControls(this);
    nodes.startAll();
  }

  public List<String> nodeIds() {
    return nodes.cluster.members().stream().map(machine -> machine.voter.nodeId()).toList();
  }

  /** Runs a command, and tells the answer as the HTTP API would. */
  public void ask(
      EntityId entity,
      String command,
      byte[] body,
      Optional<String> idempotencyKey,
      long rememberMillis,
      Optional<Operation.Ask.Caller> caller,
      Consumer<Response> then) {
    openCalls++;
    calls.ask(
        entity,
        command,
        body,
        idempotencyKey,
        rememberMillis,
        caller,
        result -> {
          openCalls--;
          then.accept(
              result.last().clientReply().orElse(null) instanceof ClientReply.EntityAnswer answer
                  ? response(answer.status(), answer.json())
                  : failure(result));
        });
  }

  /** Reads a state, and tells the answer as the HTTP API would. */
  public void read(EntityId entity, ReadLevel level, Consumer<Response> then) {
    calls.read(
        entity,
        level,
        result -> {
          ClientReply reply = result.last().clientReply().orElse(null);
          if (reply instanceof ClientReply.Found found)
            then.accept(state(entity, StoredEntity.decode(found.value())));
          else if (reply instanceof ClientReply.Absent)
            then.accept(state(entity, StoredEntity.NONE));
          else then.accept(failure(new EntityCalls.Result(result.last(), false)));
        });
  }

  /**
   * Lists entities, and tells them as the HTTP API would tell one page.
   *
   * @param parameters of that API
   * @param limit empty for all entities
   */
  public void list(
      String type, Map<String, String> parameters, OptionalInt limit, Consumer<Response> then) {
    Function<EntityQuery.Page, JsonWriter> json =
        page ->
            parameters.containsKey("index")
                ? StateAnswer.ofIndex(
                    type, page, steps(type), nodes.offeredCode(), queries.hostCode)
                : StateAnswer.of(type, page, steps(type), nodes.offeredCode());
    if (limit.isPresent() && (limit.getAsInt() < 1 || limit.getAsInt() > MAX_PAGE))
      then.accept(error(400, "invalid_limit", "limit must be from 1 to " + MAX_PAGE));
    else
      queries.read(
          type,
          parameters,
          limit.orElse(Integer.MAX_VALUE),
          result -> then.accept(page(type, result, json)));
  }

  private static Response page(
      String type, EntityQuery.Result result, Function<EntityQuery.Page, JsonWriter> json) {
    return switch (result) {
      case EntityQuery.Page page -> response(200, json.apply(page).toBytes());
      case EntityQuery.Failed failed -> failure(new EntityCalls.Result(failed.answer(), false));
      case EntityQuery.Incomplete _ ->
          error(503, "index_building", "The index of " + type + " is not complete yet");
    };
  }

  /**
   * One change of an entity.
   *
   * @param state as the HTTP API would tell it
   */
  public record Changed(String id, long version, Response state) {}

  /**
   * Begins a watch, and returns what tells whether it is open.
   *
   * @throws UnsupportedOperationException if the strategy has no watches
   */
  public BooleanSupplier watch(String type, String idPrefix, Consumer<Changed> listener) {
    if (nodes.keyspace().orElseThrow().settings().strategy().equals("pbft"))
      throw new UnsupportedOperationException("PBFT has no watches: use await");
    String records = EntityKeys.records(type);
    EntityWatch watch =
        new EntityWatch(
            nodes,
            "entity-watch-" + (watches.size() + 1),
            records + idPrefix,
            change -> {
              EntityId entity = new EntityId(type, change.key().substring(records.length()));
              StoredEntity stored =
                  change.kind() == ChangeEvent.Kind.PUT
                      ? StoredEntity.decode(change.value())
                      : StoredEntity.NONE;
              listener.accept(
                  new Changed(entity.id(), change.position().index(), state(entity, stored)));
            });
    watches.add(watch);
    watch.connect();
    return watch::hasBegun;
  }

  public void after(int millis, Runnable task) {
    world.after(millis, task);
  }

  /** Returns the time that has passed, with all that was skipped. */
  public long nanos() {
    return nodes.wallMillis() * 1_000_000;
  }

  /** Lets time pass while anything is under way, and moves the wall clocks over the rest. */
  public void skip(Duration span) {
    long end = nodes.wallMillis() + span.toMillis();
    while (world.findings().none() && nodes.wallMillis() < end) {
      // What waits for ten minutes waits for a node or a participant that does not come back.
      for (int step = 0;
          step < 6000 && isBusy() && nodes.wallMillis() < end && world.findings().none();
          step++) runUntil(() -> false, STEP);
      long next = Math.min(end, nodes.nextTimerMillis().orElse(end));
      passTo(next - LEAD_MILLIS);
      for (SimulatedMachine machine : nodes.cluster.members())
        nodes
            .cluster
            .node(machine)
            .flatMap(node -> node.actors.entities())
            .ifPresent(Entities::poll);
      runUntil(() -> false, Duration.ofMillis(Math.max(0, next - nodes.wallMillis())).plus(STEP));
    }
  }

  private StepList steps(String type) {
    return stored(StepList.key(type)).map(StepList::decode).orElse(StepList.NONE);
  }

  private Optional<byte[]> stored(String key) {
    return nodes.storedInAll(key).stream()
        .filter(item -> item.key().equals(key))
        .map(ScanRange.Item::value)
        .findFirst();
  }

  private boolean isBusy() {
    return openCalls > 0 || (!nodes.isSuspended() && !nodes.unfinished().isEmpty());
  }

  private Response state(EntityId entity, StoredEntity stored) {
    return stored.hasState()
        ? response(
            200,
            StateAnswer.of(entity.type(), stored, steps(entity.type()), nodes::offeredCode)
                .toBytes())
        : error(404, "entity_not_found", "Entity not found");
  }

  private static Response failure(EntityCalls.Result result) {
    ClientReply reply = result.last().clientReply().orElse(null);
    if (result.isUncertain())
      return error(504, "write_quorum_not_reached", "No answer before the deadline");
    if (reply instanceof ClientReply.Refused refused)
      return error(BadRequest.of(refused).status(), refused.code(), refused.reason());
    if (reply instanceof ClientReply.Conflict conflict)
      return error(409, conflict.code(), conflict.reason());
    if (result.isOverfull()) return error(429, EntityRefusals.BUSY, EntityRefusals.OVERFULL_TEXT);
    if (reply instanceof ClientReply.Overloaded overloaded)
      return error(429, overloaded.limit(), "Limit reached");
    return result.last() instanceof Answer.CannotServe cannot
            && EntityRefusals.isNoHost(cannot.reason())
        ? error(503, "no_entity_host", cannot.reason())
        : error(503, "unavailable", "No node can serve");
  }

  private static Response error(int status, String code, String text) {
    return response(status, new JsonWriter(100).field("error", text).field("code", code).toBytes());
  }

  static Response response(int status, byte[] json) {
    return new Response(status, Map.of(), new String(json, StandardCharsets.UTF_8));
  }

  /** Lets time pass until the condition holds, something is violated, or the limit is reached. */
  public void runUntil(BooleanSupplier condition, Duration limit) {
    world
        .time()
        .runUntil(
            world.time().nowNanos() + limit.toNanos(),
            () -> livelock.allIsWell() && !condition.getAsBoolean());
  }

  public Optional<String> hostOf(EntityId entity) {
    return nodes.hostOf(entity).map(machine -> machine.voter.nodeId());
  }

  private SimulatedMachine machine(String nodeId) {
    if (!nodeIds().contains(nodeId))
      throw new IllegalArgumentException("there is no node " + nodeId + ", only " + nodeIds());
    return nodes.cluster.machines().member(nodeId);
  }

  public void crash(String nodeId) {
    nodes.cluster.machines().crash(machine(nodeId));
  }

  public void start(String nodeId) {
    nodes.cluster.machines().start(machine(nodeId));
  }

  public void install(String nodeId, List<EntityCode<?, ?, ?>> types) {
    nodes.install(machine(nodeId), types);
  }

  public List<EntityCode<?, ?, ?>> typesOf(String nodeId) {
    return nodes.typesOf(machine(nodeId));
  }

  public long wallMillis() {
    return nodes.wallMillis();
  }

  /** Moves all wall clocks on to a time, while nothing runs. */
  public void passTo(long millis) {
    long jump = Math.max(0, millis - nodes.wallMillis());
    nodes.cluster.members().forEach(machine -> machine.pass(jump));
  }

  public void pause(String nodeId, Duration span) {
    nodes.cluster.machines().pause(machine(nodeId), Math.toIntExact(span.toMillis()));
  }

  public void isolate(String nodeId) {
    world.network().cutOff(machine(nodeId).address());
  }

  public void startFaults() {
    if (faults.isPresent()) return;
    faults = Optional.of(nodes.faults(Selection.ALL, FAULT_PAUSE_MILLIS));
    faults.get().begin();
  }

  public void heal() {
    faults.ifPresent(Faults::heal);
    faults = Optional.empty();
    world.network().healAll();
  }

  public List<Parked> parked() {
    return nodes.parked();
  }

  void awaitCalls() {
    runUntil(() -> openCalls == 0, Duration.ofMinutes(1));
  }

  void recover() {
    heal();
    nodeIds().forEach(this::start);
    awaitCalls();
    controls.awaitSplit();
  }

  /** Heals, starts all nodes, ends a pause, lets all work end, and judges. */
  public void judge() {
    recover();
    if (controls.hasPaused) controls.suspend(false);
    if (world.findings().none()) nodes.drainAndJudge(span -> runUntil(() -> false, span));
    controls.awaitConsumers();
  }

  public List<String> violations() {
    return world.findings().violations();
  }

  public List<String> trace() {
    return world.findings().trace();
  }

  @Override
  public void close() {
    nodes.cluster.close();
  }
}
