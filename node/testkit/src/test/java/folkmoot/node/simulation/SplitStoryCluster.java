package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.tracing.Tracing;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.Engines;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.engine.Engine;
import folkmoot.node.entity.Entities;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.entity.EntityObserver;
import folkmoot.node.entity.Workers;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.raft.WriteLoad;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.WatchSettings;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Forwarded;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.split.AncestorRule;
import folkmoot.protocol.split.SplitStage;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** Runs the real catalog and one Raft keyspace for a {@link SplitStory}. It counts nodes from 0. */
class SplitStoryCluster extends SimulatedCluster {
  static final String NAME = "stock";
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  static final RequestOptions OPTIONS = RequestOptions.of(TIMEOUT);
  static final WriteConcern MAJORITY = new WriteConcern.Majority();
  static final WriteConcern ONE = new WriteConcern.Copies(1);
  static final int REMEMBERED_KEYS = 100;
  static final int MAX_BACKLOG = 20;

  private static final RaftSettings.Memory MEMORY =
      new RaftSettings.Memory(
          Keeping.ofKeys(REMEMBERED_KEYS, 600_000, 0), new Keeping(1024, 600_000));

  private record Deafness(String nodeId, String group) {}

  /**
   * The participant answers no call by itself. These take the results, by the paths of the calls.
   */
  final Map<String, Consumer<CallResult>> openCalls = new TreeMap<>();

  /** The nodes have these settings from their next start on. */
  RaftSettings.Snapshots snapshots = RaftSettings.Snapshots.DEFAULT;

  RaftSettings.Timing timing = Conditions.TIMING;

  /** A leader has at most so many messages on their way to a follower. */
  int window = 64;

  /** Only frames cross a narrow link. */
  boolean sendsFrames;

  /** All nodes expect a long pause of the garbage collector. */
  boolean warnsOfPauses;

  /** The keyspace is created with this strategy. */
  RaftStrategy strategy = RaftStrategy.RAFT;

  int replicas = 3;

  /** Says which other messages are lost. */
  Predicate<Transport.Send> losesMessage = send -> false;

  Consumer<Transport.Send> onSend = send -> {};

  /** Says which requests are lost on their way to another node. */
  Predicate<Operation> losesRequest = operation -> false;

  private final NodeRules rules;
  private final List<Deafness> deaf = new ArrayList<>();
  private List<EntityCode<?, ?, ?>> types = List.of();
  private Catalog catalog = Catalog.EMPTY;
  private long version;
  private int catalogLeader;

  SplitStoryCluster(long seed, int nodes, NodeRules rules) {
    super(
        Machines.World.of(seed, Optional.empty()),
        new Machines.Settings(nodes, 0, 0, SimulatedConnections.Kind.PROMPT));
    this.rules = rules;
  }

  // ---- the keyspace

  /** The nodes have these types from their next start on. */
  void install(List<EntityCode<?, ?, ?>> installed) {
    types = installed;
  }

  void start(int partitions) {
    start(partitions, KeyspaceContent.KEYS);
  }

  void start(int partitions, KeyspaceContent content) {
    found();
    create(partitions, content, Set.of());
  }

  void found() {
    startAll();
    until("the cluster is founded", () -> catalog.find(Keyspace.DEFAULT).isPresent());
  }

  void create(int partitions, KeyspaceContent content, Set<String> nodeIds) {
    create(NAME, partitions, content, nodeIds);
  }

  void create(String name, int partitions, KeyspaceContent content, Set<String> nodeIds) {
    KeyspaceSettings settings =
        new KeyspaceSettings(
            strategy.strategy(),
            replicas,
            partitions,
            new TreeSet<>(nodeIds),
            Optional.empty(),
            new TreeMap<>(Map.of(KeyspaceContent.OPTION, content.label())));
    assertThat(ask(catalogLeader, to -> new CatalogRequest.Create(name, settings, TIMEOUT, to)))
        .isInstanceOf(CatalogReply.Created.class);
    awaitAllCopies();
  }

  void split(int partitions) {
    beginSplit(partitions);
    awaitSwap();
    awaitAllCopies();
  }

  void beginSplit(int partitions) {
    assertThat(ask(catalogLeader, to -> new CatalogRequest.Split(NAME, partitions, TIMEOUT, to)))
        .isInstanceOf(CatalogReply.Altered.class);
  }

  void awaitStage(int node, SplitStage stage) {
    String parent = group(0);
    until("the parent is " + stage, () -> state(node, parent).split().command().stage() == stage);
  }

  void awaitSwap() {
    until("the split ends", () -> keyspace().splits().running().isEmpty());
    assertThat(keyspace().splits().failure()).as("the failure of the split").isEmpty();
  }

  void awaitCatalogAt(int node) {
    until(
        "the catalog arrives",
        () ->
            node(node)
                .flatMap(each -> each.actors.keyspaces.find(NAME))
                .filter(known -> known.number() == keyspace().number())
                .isPresent());
  }

  /** Waits until all nodes know the partitions, and each copy has applied an entry of its own. */
  void awaitAllCopies() {
    nodes().forEach(this::awaitCatalogAt);
    until("all copies run", () -> keyspace().groups().stream().allMatch(this::runsEverywhere));
  }

  private boolean runsEverywhere(Keyspace.Group group) {
    return group.members().stream()
        .map(copy -> state(indexOf(copy.nodeId()), group.id()))
        .allMatch(state -> state != null && state.appliedIndex() > group.parentSeal().index());
  }

  Catalog catalog() {
    return catalog;
  }

  Keyspace keyspace() {
    return catalog.find(NAME).orElseThrow();
  }

  String group(int partition) {
    return keyspace().groups().get(partition).id();
  }

  /** Returns the first key with a prefix that is in one of so many partitions. */
  static String keyIn(int partition, int partitions, String prefix) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> prefix + number)
        .filter(key -> Partitioning.KEY.partitionOf(key, partitions) == partition)
        .findFirst()
        .orElseThrow();
  }

  AncestorRule rule() {
    return rules.splits().ancestors();
  }

  // ---- requests

  StoreClient client(int node) {
    return node(node).orElseThrow().actors.client;
  }

  CatalogReply ask(int node, Function<ActorRef<CatalogReply>, CatalogRequest> request) {
    Optional<CatalogReply> reply =
        await(then -> askCatalog(members().get(node), request, TIMEOUT.multipliedBy(2), then));
    return reply.orElseThrow();
  }

  /** Sends an operation to the partitions that a node knows. */
  void send(int node, Operation operation, RequestOptions options, Consumer<Answer> then) {
    client(node)
        .execute(
            client(node).keyspaces().find(NAME).orElseThrow(),
            operation,
            options,
            answer -> world.after(1, () -> then.accept(answer)));
  }

  Answer execute(int node, Operation operation, RequestOptions options) {
    return await(then -> send(node, operation, options, then));
  }

  Answer submit(String group, Operation operation, RequestOptions options) {
    return await(then -> client(catalogLeader).submit(group, operation, options, then));
  }

  Answer.Replied put(int node, String key, String value, WriteConcern concern) {
    Answer answer = execute(node, new Operation.Put(key, value.getBytes(UTF_8), concern), OPTIONS);
    reply(answer, ClientReply.Written.class);
    return (Answer.Replied) answer;
  }

  Answer read(int node, String key, ReadLevel level, SessionToken token) {
    return execute(node, new Operation.Read(key, level, 0), OPTIONS.withToken(token));
  }

  /** Returns all keys with their values, and requires each to be in its partition. */
  Map<String, String> content() {
    Map<String, String> values = new TreeMap<>();
    for (Keyspace.Group group : keyspace().groups())
      for (ScanRange.Item item : scan(group.id(), "")) {
        assertThat(group.id())
            .as("the group of %s", item.key())
            .isEqualTo(keyspace().groupOf(item.key()).id());
        values.put(item.key(), new String(item.value(), UTF_8));
      }
    return values;
  }

  List<ScanRange.Item> scan(String group, String prefix) {
    Operation scan =
        new Operation.Scan(
            new ScanRange(prefix, Optional.empty(), 10_000, 1 << 20), ReadLevel.STRONG);
    return reply(submit(group, scan, OPTIONS), ClientReply.Page.class).items();
  }

  static <T> T reply(Answer answer, Class<T> kind) {
    assertThat(answer.clientReply()).as("%s", answer).containsInstanceOf(kind);
    return kind.cast(answer.clientReply().orElseThrow());
  }

  /** Returns the idempotency key of a call that begins now. */
  IdempotencyKey stampedKey(String name) {
    Digest digest = Digest.of(name.getBytes(UTF_8));
    return new IdempotencyKey(digest, digest).stamped(Optional.of(1000 * millis()));
  }

  // ---- time and faults

  long millis() {
    return members().get(0).wallMillis();
  }

  <T> T await(Consumer<Consumer<T>> request) {
    List<T> answers = new ArrayList<>();
    request.accept(answers::add);
    until("a request is answered", () -> !answers.isEmpty());
    return answers.get(0);
  }

  void until(String what, BooleanSupplier holds) {
    run(60_000, holds);
    assertThat(holds.getAsBoolean()).as(what).isTrue();
  }

  /** Waits for a condition that sends requests itself. */
  void poll(String what, BooleanSupplier holds) {
    for (int round = 0; round < 300 && !holds.getAsBoolean(); round++) pass(200);
    assertThat(holds.getAsBoolean()).as(what).isTrue();
  }

  void pass(int millis) {
    run(millis, () -> false);
  }

  private void run(int millis, BooleanSupplier isDone) {
    world
        .time()
        .runUntil(
            world.time().nowNanos() + millis * 1_000_000L,
            () -> world.findings().none() && !isDone.getAsBoolean());
    assertThat(world.findings().violations()).isEmpty();
  }

  /** From now on a node gets no entries and no votes of a group. */
  void deafen(int node, String group) {
    deaf.add(new Deafness(members().get(node).voter.nodeId(), group));
  }

  /** Keeps a split in its phase until {@link #heal}. */
  void stallCatalog() {
    nodes().forEach(node -> deafen(node, Keyspace.SYSTEM));
  }

  void heal() {
    deaf.clear();
    losesMessage = send -> false;
    world.network().healAll();
  }

  // ---- the nodes

  IntStream nodes() {
    return IntStream.range(0, members().size());
  }

  int catalogLeader() {
    return catalogLeader;
  }

  /** Returns the first node that is neither this one nor the leader of the catalog. */
  int followerBeside(int other) {
    return nodes().filter(node -> node != other && node != catalogLeader).findFirst().orElseThrow();
  }

  int leaderOf(Answer written) {
    return indexOf(reply(written, ClientReply.Written.class).served().nodeId());
  }

  int indexOf(String nodeId) {
    return members().indexOf(machines().member(nodeId));
  }

  StateStore state(int node, String group) {
    return node(node).orElseThrow().store(group);
  }

  ReplicaObserver observer(SimulatedMachine machine, String group) {
    return ReplicaObserver.NONE;
  }

  WriteLoad load() {
    return WriteLoad.standard();
  }

  NodeRules rulesOf(SimulatedMachine machine) {
    return rules;
  }

  boolean arrives(SimulatedMachine from, Transport.Command command) {
    if (command instanceof Transport.Send sent) onSend.accept(sent);
    if (command instanceof Transport.Send sent && losesMessage.test(sent)) return false;
    if (command instanceof Transport.Send sent
        && sent.message() instanceof Forwarded.Request request
        && losesRequest.test(request.operation())) return false;
    return !(command instanceof Transport.Send send)
        || deaf.stream()
            .noneMatch(each ->
                each.nodeId().equals(send.toNode())
                    && send.message().channel().endsWith(each.group()));
  }

  private RaftSettings.Limits limits() {
    return new RaftSettings.Limits(
        128 << 10, window, 8 << 20, 16 << 20, 1000, 4 << 20, 4 << 20, 1000);
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, rulesOf(machine), sendsFrames) {
      @Override
      public ReplicaObserver raftObserver(Keyspace.Group group) {
        return observer(machine, group.id());
      }

      @Override
      public WriteLoad writeLoad() {
        return load();
      }

      @Override
      public BooleanSupplier pauseForecast() {
        return () -> warnsOfPauses;
      }

      @Override
      public Settings settings() {
        Settings usual = super.settings();
        return new Settings(
            new RaftEngine.Settings(timing, limits(), MEMORY, snapshots),
            new JournalSettings(1 << 20, 256 << 10),
            WatchSettings.DEFAULT,
            usual.placement(),
            usual.gateway(),
            PRESENCE);
      }

      @Override
      List<Engine> engines(Engines factory) {
        return List.of(factory.raft());
      }

      @Override
      Duration patienceOfWrites() {
        return Duration.ofSeconds(1);
      }

      @Override
      public Behavior<Transport.Command> transport(ActorSystem<?> system, SendBudget budget) {
        return MessageFilter.around(
            super.transport(system, budget),
            Transport.Command.class,
            command -> arrives(machine, command));
      }

      @Override
      Map<String, Participants> participants() {
        return SimulatedServices.named((request, result) -> openCalls.put(request.path(), result));
      }

      @Override
      public Optional<Entities.Setup> entities() {
        return Optional.of(
            new Entities.Setup(
                types,
                code -> Workers.INLINE,
                List.of(),
                worker -> (request, attempt, then) -> then.accept(attempt.get()),
                Set.of("payments"),
                MAX_BACKLOG,
                EntityRules.STANDARD,
                EntityObserver.NONE,
                Tracing.NONE));
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(machines().voters());
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Leads leads && leads.group().equals(Keyspace.SYSTEM))
      catalogLeader = members().indexOf(node.machine);
    if (notice instanceof RaftReplica.Announced told) {
      Catalog next = CatalogCodec.decode(told.value().value());
      // A recovery uses the versions of lost catalogs again.
      if (told.value().version() > version || next.created() > catalog.created()) {
        version = told.value().version();
        catalog = next;
      }
    }
    super.onRaftNotice(node, notice);
  }
}
