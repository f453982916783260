package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.Engines;
import folkmoot.node.NodeActors;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SeededExecutor;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Props;

/**
 * Runs one keyspace on nodes with the limits of production. The last node has a copy of all data,
 * avoids leading, and can be put behind narrow links. The clients use the first node.
 */
final class SlowLinkCluster extends SimulatedCluster {
  static final Duration ROUND_TRIP = Duration.ofMillis(80);

  private static final String KEYSPACE = "bulk";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BALANCE_AFTER = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final String strategy;
  private final RaftSettings.Snapshots snapshots;
  private final boolean quorumReadsWait;
  private final List<NarrowLink> toSlowNode = new ArrayList<>();
  private final Set<String> ledBySlowNode = new TreeSet<>();
  private boolean slowNodeAvoidsLeading = true;
  private BiPredicate<String, Adversary.Draft> isSent = (sender, draft) -> true;
  private long mostBudgetUsed;
  private long mostCatchUpBytes;

  SlowLinkCluster(long seed, String strategy, int partitions, RaftSettings.Snapshots snapshots) {
    this(seed, strategy, partitions, snapshots, true);
  }

  /**
   * @param quorumReadsWait false if a slow disk delays only the writes of quorum keyspaces
   */
  SlowLinkCluster(
      long seed,
      String strategy,
      int partitions,
      RaftSettings.Snapshots snapshots,
      boolean quorumReadsWait) {
    super(
        Machines.World.of(seed, Optional.empty()),
        new Machines.Settings(nodesFor(strategy), 0, 0, SimulatedConnections.Kind.PROMPT));
    this.strategy = strategy;
    this.snapshots = snapshots;
    this.quorumReadsWait = quorumReadsWait;
    startAll();
    runUntil("a catalog", () -> first().keyspaces.find(Keyspace.DEFAULT).isPresent());
    KeyspaceSettings settings =
        new KeyspaceSettings(strategy, nodesFor(strategy), partitions, new TreeSet<>());
    run(TIMEOUT);
    first()
        .tellCatalog(
            new Keyspaces.Asked(
                new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, system().nobody())));
    run(TIMEOUT);
    cutOffTheSlowNode();
    run(TIMEOUT);
  }

  private static int nodesFor(String strategy) {
    return strategy.equals("pbft") ? 4 : 3;
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, NodeRules.STANDARD, true) {
      private final Queue<Props> nextThreads = new ArrayDeque<>();

      @Override
      List<Engine> engines(Engines factory) {
        Engine raft = factory.raft();
        Engine pbft = factory.pbft();
        // The quorum engine gets the threads of its disk first, and then those of its replicas.
        if (!quorumReadsWait) nextThreads.addAll(List.of(SeededExecutor.USES_DISK, Props.empty()));
        return List.of(raft, pbft, factory.quorum());
      }

      @Override
      public Props threads(Pool pool) {
        return nextThreads.isEmpty() ? super.threads(pool) : nextThreads.remove();
      }

      @Override
      public Settings settings() {
        RaftSettings.Limits limits =
            new RaftSettings.Limits(128 << 10, 64, 8 << 20, 16 << 20, 1000, 4 << 20, 4 << 20, 1000);
        return settings(
            new RaftEngine.Settings(
                Conditions.TIMING, limits, RaftSettings.Memory.DEFAULT, snapshots),
            new JournalSettings(4 << 20, 1 << 20, 64 << 20, 0),
            new PlacementSettings(2, 32 << 20, Optional.of(BALANCE_AFTER)));
      }

      @Override
      public Adversary adversary() {
        return draft -> isSent.test(machine.voter.nodeId(), draft) ? List.of(draft) : List.of();
      }

      @Override
      public boolean avoidsLeading() {
        return slowNodeAvoidsLeading && machine.equals(slow());
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(machines().voters());
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    super.onRaftNotice(node, notice);
    if (!node.machine.equals(slow()) || !(notice instanceof RaftReplica.RoleChanged changed))
      return;
    if (changed.view().role() == Role.LEADER) ledBySlowNode.add(changed.group());
    else ledBySlowNode.remove(changed.group());
  }

  /** Begins to move the keyspace to the first so many nodes. */
  void moveToFirst(int nodes) {
    SortedSet<String> ids = new TreeSet<>();
    members().subList(0, nodes).forEach(machine -> ids.add(machine.voter.nodeId()));
    KeyspaceChange change =
        new KeyspaceChange(Optional.of(nodes), Optional.of(ids), Optional.empty(), new TreeMap<>());
    first()
        .tellCatalog(
            new Keyspaces.Asked(
                new CatalogRequest.Alter(KEYSPACE, change, TIMEOUT, system().nobody())));
  }

  void setAvoidLeadingAtTheSlowNode(boolean avoids) {
    slowNodeAvoidsLeading = avoids;
  }

  /** Lets a test decide which of its own PBFT messages a node sends. */
  void sendOnly(BiPredicate<String, Adversary.Draft> isSent) {
    this.isSent = isSent;
  }

  int groupsLedByTheSlowNode() {
    return ledBySlowNode.size();
  }

  private NodeActors first() {
    return node(0).orElseThrow().actors;
  }

  private SimulatedMachine slow() {
    return members().get(members().size() - 1);
  }

  private void cutOffTheSlowNode() {
    world.network().cutOff(slow().address());
  }

  void interruptTheSlowNode(Duration time) {
    cutOffTheSlowNode();
    run(time);
    world.network().rejoin(slow().address());
  }

  /** Ends the absence of the slow node. Each of its links has this bandwidth in both directions. */
  void connectTheSlowNode(long bitsPerSecond) {
    Duration oneWay = ROUND_TRIP.dividedBy(2);
    for (SimulatedMachine other : members().subList(0, members().size() - 1)) {
      NarrowLink link = new NarrowLink(bitsPerSecond, oneWay);
      toSlowNode.add(link);
      world.network().narrow(other.address(), slow().address(), link);
      world
          .network()
          .narrow(slow().address(), other.address(), new NarrowLink(bitsPerSecond, oneWay));
    }
    world.network().rejoin(slow().address());
  }

  long bytesToTheSlowNode() {
    return toSlowNode.stream().mapToLong(NarrowLink::carriedBytes).sum();
  }

  /** Returns the most bytes that a link has had in the queue of remoting. */
  long mostQueuedInRemoting() {
    return toSlowNode.stream().mapToLong(NarrowLink::mostQueuedBytes).max().orElseThrow();
  }

  /** Returns the most bytes that the links of a node have held together. */
  long mostBudgetUsed() {
    return mostBudgetUsed;
  }

  /** Returns the most bytes that a node has set aside for transfers of states. */
  long mostCatchUpBytes() {
    return mostCatchUpBytes;
  }

  Duration now() {
    return Duration.ofNanos(world.time().nowNanos());
  }

  /** Sends a write, and tells {@code then} whether it was acknowledged. */
  void put(String key, int bytes, Consumer<Boolean> then) {
    byte[] value = ('"' + "v".repeat(bytes - 2) + '"').getBytes(UTF_8);
    Operation put =
        strategy.equals("quorum")
            ? new Operation.EngineCall(
                "put", key, new TreeMap<>(Map.of("w", "quorum")), value, true)
            : new Operation.Put(key, value, new WriteConcern.Majority());
    first()
        .client
        .submit(
            groupOf(key),
            put,
            RequestOptions.of(TIMEOUT),
            answer -> world.after(0, () -> then.accept(isAcknowledged(answer))));
  }

  /** Sends an operation to a keyspace of one partition, and adds its reply to a list. */
  void ask(Operation operation, List<ClientReply> replies) {
    first()
        .client
        .submit(
            groupOf("any"),
            operation,
            RequestOptions.of(TIMEOUT),
            answer -> replies.add(answer.clientReply().orElseThrow()));
  }

  private static boolean isAcknowledged(Answer answer) {
    ClientReply reply = answer.clientReply().orElse(null);
    return reply instanceof ClientReply.Written
        || (reply instanceof ClientReply.EngineAnswer engine && engine.status() == 200);
  }

  private String groupOf(String key) {
    return first().keyspaces.find(KEYSPACE).orElseThrow().groupOf(key).id();
  }

  /** Asks the own copy of the slow node, so nothing crosses a link for it. */
  boolean slowNodeHas(String key) {
    AtomicReference<Answer> answer = new AtomicReference<>();
    running(slow())
        .actors
        .client
        .submitAt(
            groupOf(key),
            slow().voter.nodeId(),
            new Operation.Scan(new ScanRange(key, Optional.empty(), 1, 1), ReadLevel.EVENTUAL),
            STEP,
            answer::set);
    while (answer.get() == null) run(Duration.ofMillis(1));
    return answer.get().clientReply().orElse(null) instanceof ClientReply.Page page
        && page.served().nodeId().equals(slow().voter.nodeId())
        && page.items().stream().anyMatch(item -> item.key().equals(key));
  }

  void run(Duration time) {
    world.time().runUntil(world.time().nowNanos() + time.toNanos(), this::observe);
    assertThat(world.findings().violations()).isEmpty();
  }

  private boolean observe() {
    for (SimulatedMachine machine : members()) node(machine).ifPresent(this::observe);
    return world.findings().none();
  }

  private void observe(SimulatedNode node) {
    mostBudgetUsed = Math.max(mostBudgetUsed, node.actors.sendBudget.used());
    mostCatchUpBytes =
        Math.max(mostCatchUpBytes, node.environment.heap().account(Share.CATCH_UP).used());
  }

  void runUntil(String what, BooleanSupplier condition) {
    Duration deadline = now().plus(PATIENCE);
    while (!condition.getAsBoolean()) {
      assertThat(now()).as("the virtual time when %s was still awaited", what).isLessThan(deadline);
      run(STEP);
    }
  }
}
