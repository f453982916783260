package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.placement.PlacementRule;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Takes a cluster through the loss of a node and a doubling. It has four Raft partitions for each
 * of its first nodes, up to the limit of a keyspace, and the default heartbeats and timeouts.
 */
final class LargeCluster extends SimulatedCluster {
  /** Tells what a change of the nodes has cost. Its time is simulated. */
  record Change(
      long millis,
      int moves,
      int mostAtOnce,
      int mostAtOneNode,
      int catalogChanges,
      long catalogEntries) {}

  /** Tells how the work of an idle cluster is spread over its nodes. */
  record Rest(
      IntSummaryStatistics copies, Traffic medianNode, Traffic busiestNode, int catalogBytes) {}

  /** Counts what is sent, in a second or for a put. The bytes are without those of frames. */
  record Traffic(double messages, double bytes) {
    static final Traffic NONE = new Traffic(0, 0);

    Traffic plus(Traffic other) {
      return new Traffic(messages + other.messages, bytes + other.bytes);
    }

    Traffic times(double factor) {
      return new Traffic(messages * factor, bytes * factor);
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.1f messages of %.0f bytes", messages, bytes);
    }
  }

  private static final WireCodec CODEC = new WireCodec();
  private static final String KEYSPACE = "many";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final int size;
  private final int founders;
  private final int partitions;
  private final PlacementSettings placement;
  private final Queue<String> toAdd = new ArrayDeque<>();
  private final SortedMap<String, Traffic> sent = new TreeMap<>();
  private final SortedMap<String, String> leaders = new TreeMap<>();

  /** The groups that move in each version of the catalog, since the present change began. */
  private final List<List<Keyspace.Group>> moving = new ArrayList<>();

  private Catalog catalog = Catalog.EMPTY;
  private long version;
  private int catalogBytes;
  private int rounds;
  private boolean isCounting;

  /** Unless it may double, it has no further machines, and three copies of {@code default}. */
  LargeCluster(int size, PlacementSettings placement, boolean mayDouble) {
    super(
        Machines.World.of(1, Optional.empty()),
        new Machines.Settings(
            mayDouble ? 2 * size + 1 : size, 0, 0, SimulatedConnections.Kind.SILENT));
    this.size = size;
    this.founders = Math.min(5, size);
    this.partitions = Math.min(4 * size, KeyspaceRule.MAX_PARTITIONS);
    helloMillis = 2000;
    this.placement = placement;
    startAll();
    pass(1);
    for (int number = founders + 1; number <= members().size(); number++)
      machines().crash(machine(number));
    until(() -> catalog.find(Keyspace.DEFAULT).isPresent());
    KeyspaceChange three =
        new KeyspaceChange(Optional.of(3), Optional.empty(), Optional.empty(), new TreeMap<>());
    if (!mayDouble)
      ask(new CatalogRequest.Alter(Keyspace.DEFAULT, three, TIMEOUT, system().nobody()));
    add(founders + 1, size);
    until(() -> isSettledWith(size));
    KeyspaceSettings settings = new KeyspaceSettings("raft", 3, partitions, new TreeSet<>());
    ask(new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, system().nobody()));
    until(() -> catalog.find(KEYSPACE).isPresent());
    pass(1000);
    List<Answer> answers = increment();
    until(() -> answers.size() == partitions);
  }

  /** Removes the node with the most copies, after it has crashed. */
  Change loseANode() {
    String nodeId =
        Collections.max(
            living().filter(node -> !node.equals("node-1")).toList(),
            Comparator.comparingInt(node -> countAt(node, keyspace().groups())));
    machines().crash(machines().member(nodeId));
    pass(7500);
    ask(new CatalogRequest.RemoveNode(nodeId, TIMEOUT, system().nobody()));
    return awaitChange(size - 1);
  }

  /** Follows {@link #loseANode}, and adds all other machines. */
  Change doubleTheNodes() {
    add(size + 1, 2 * size + 1);
    return awaitChange(2 * size);
  }

  Rest restFor(Duration time) {
    pass(time.toMillis());
    List<Traffic> nodes = count(() -> pass(10_000));
    List<Keyspace.Group> groups = keyspace().groups();
    return new Rest(
        living().mapToInt(node -> countAt(node, groups)).summaryStatistics(),
        nodes.get(nodes.size() / 2).times(0.1),
        nodes.get(nodes.size() - 1).times(0.1),
        catalogBytes);
  }

  /**
   * Returns what all nodes send for a put of 256 bytes, beyond what they send at rest. Each
   * partition gets ten a second, at its leader or at another node.
   */
  Traffic put(boolean atLeader) {
    Traffic atRest = count(() -> pass(2000)).stream().reduce(Traffic.NONE, Traffic::plus);
    putRounds(10, atLeader);
    Traffic busy =
        count(() -> putRounds(20, atLeader)).stream().reduce(Traffic.NONE, Traffic::plus);
    pass(10_000);
    return busy.plus(atRest.times(-1)).times(1.0 / (20 * partitions));
  }

  private void putRounds(int count, boolean atLeader) {
    List<Answer> answers = new ArrayList<>();
    for (int round = 0; round < count; round++) {
      for (String key : keys()) {
        int leader =
            members().indexOf(machines().member(leaders.get(keyspace().groupOf(key).id())));
        Operation put = new Operation.Put(key, new byte[256], new WriteConcern.Majority());
        node(atLeader ? leader : (leader + size / 2) % size)
            .orElseThrow()
            .actors
            .client
            .execute(keyspace(), put, RequestOptions.of(TIMEOUT), answers::add);
      }
      pass(100);
    }
    until(() -> answers.size() == count * partitions);
    assertThat(answers)
        .allMatch(answer -> answer.clientReply().orElse(null) instanceof ClientReply.Written);
  }

  /** Returns what each node sends meanwhile, in ascending order. */
  private List<Traffic> count(Runnable meanwhile) {
    sent.clear();
    isCounting = true;
    meanwhile.run();
    isCounting = false;
    return sent.values().stream().sorted(Comparator.comparingDouble(Traffic::messages)).toList();
  }

  int mostCopies() {
    return living().mapToInt(node -> countAt(node, keyspace().groups())).max().orElseThrow();
  }

  int mostLeaders() {
    List<String> all = keyspace().groups().stream().map(group -> leaders.get(group.id())).toList();
    return living().mapToInt(node -> Collections.frequency(all, node)).max().orElseThrow();
  }

  /** Each partition takes a write while the groups move, and has all its writes afterwards. */
  private Change awaitChange(int nodes) {
    moving.clear();
    long firstVersion = version;
    long began = world.time().nowNanos();
    List<Answer> writes = increment();
    until(() -> isSettledWith(nodes));
    long millis = (world.time().nowNanos() - began) / 1_000_000;
    until(() -> writes.size() == partitions);
    List<Answer> reads = inEachPartition(key -> new Operation.Read(key, ReadLevel.STRONG, 0));
    until(() -> reads.size() == partitions);
    for (Answer read : reads)
      assertThat(read.clientReply().orElse(null))
          .as("%s", read)
          .isInstanceOfSatisfying(
              ClientReply.Found.class,
              found -> assertThat(found.value()).asString().isEqualTo(Integer.toString(rounds)));
    return new Change(
        millis,
        (int)
            moving.stream()
                .flatMap(List::stream)
                .map(group -> List.of(group.id(), group.members()))
                .distinct()
                .count(),
        moving.stream().mapToInt(List::size).max().orElseThrow(),
        moving.stream()
            .flatMapToInt(groups -> living().mapToInt(node -> countAt(node, groups)))
            .max()
            .orElseThrow(),
        moving.size(),
        version - firstVersion);
  }

  private List<Answer> increment() {
    rounds++;
    return inEachPartition(key -> new Operation.Increment(key, 1, new WriteConcern.Majority()));
  }

  private Collection<String> keys() {
    SortedMap<Integer, String> keys = new TreeMap<>();
    for (int number = 0; keys.size() < partitions; number++)
      keys.putIfAbsent(keyspace().partitionOf("k" + number), "k" + number);
    return keys.values();
  }

  /** Returns a list that fills as time passes. */
  private List<Answer> inEachPartition(Function<String, Operation> operation) {
    List<Answer> answers = new ArrayList<>();
    for (String key : keys())
      running(machine(1))
          .actors
          .client
          .execute(keyspace(), operation.apply(key), RequestOptions.of(TIMEOUT), answers::add);
    return answers;
  }

  private void add(int first, int last) {
    for (int number = first; number <= last; number++) machines().start(machine(number));
    pass(1000);
    for (int number = first; number <= last; number++) toAdd.add("node-" + number);
    addNext();
  }

  /** An operator waits for the answer to one request, but not for its moves. */
  private void addNext() {
    String nodeId = toAdd.poll();
    if (nodeId != null)
      askCatalog(
          machine(1),
          to -> new CatalogRequest.AddNode(nodeId, TIMEOUT, to),
          TIMEOUT,
          reply -> addNext());
  }

  private void ask(CatalogRequest request) {
    running(machine(1)).actors.tellCatalog(new Keyspaces.Asked(request));
  }

  private boolean isSettledWith(int nodes) {
    return catalog.topology().filter(topology -> topology.nodes().size() == nodes).isPresent()
        && catalog.groups().stream().allMatch(group -> group.move().isEmpty())
        && PlacementRule.pending(catalog, running(machine(1)).actors.keyspaces.types()).isEmpty();
  }

  private static int countAt(String nodeId, List<Keyspace.Group> groups) {
    return (int) groups.stream().filter(group -> group.isAt(nodeId)).count();
  }

  private Stream<String> living() {
    return members().stream().filter(SimulatedMachine::isAlive).map(each -> each.voter.nodeId());
  }

  private SimulatedMachine machine(int number) {
    return machines().member("node-" + number);
  }

  private Keyspace keyspace() {
    return catalog.find(KEYSPACE).orElseThrow();
  }

  private void until(BooleanSupplier holds) {
    for (int millis = 0; !holds.getAsBoolean(); millis += 50) {
      assertThat(millis).as("simulated time").isLessThan(180_000);
      pass(50);
    }
  }

  private void pass(long millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000, world.findings()::none);
    assertThat(world.findings().violations()).isEmpty();
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, NodeRules.STANDARD, false) {
      @Override
      public Settings settings() {
        RaftSettings.Limits limits =
            new RaftSettings.Limits(128 << 10, 64, 8 << 20, 16 << 20, 1000, 4 << 20, 4 << 20, 1000);
        Settings usual =
            settings(
                new RaftEngine.Settings(
                    Conditions.TIMING,
                    limits,
                    RaftSettings.Memory.DEFAULT,
                    RaftSettings.Snapshots.DEFAULT),
                new JournalSettings(256 << 10, 128 << 10),
                placement);
        return new Settings(
            usual.raft(),
            usual.journal(),
            usual.watch(),
            placement,
            usual.gateway(),
            Duration.ofSeconds(5));
      }

      @Override
      public Behavior<Transport.Command> transport(ActorSystem<?> system, SendBudget budget) {
        return Behaviors.intercept(
            () ->
                new BehaviorInterceptor<Transport.Command, Transport.Command>(
                    Transport.Command.class) {
                  @Override
                  public Behavior<Transport.Command> aroundReceive(
                      TypedActorContext<Transport.Command> context,
                      Transport.Command command,
                      ReceiveTarget<Transport.Command> target) {
                    if (isCounting && command instanceof Transport.Send send)
                      sent.merge(
                          self().nodeId(),
                          new Traffic(1, CODEC.encode(send.message()).length),
                          Traffic::plus);
                    return target.apply(context, command);
                  }
                },
            super.transport(system, budget));
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(Machines.first(founders));
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Announced told && told.value().version() > version) {
      version = told.value().version();
      catalog = CatalogCodec.decode(told.value().value());
      catalogBytes = told.value().value().length;
      moving.add(catalog.groups().stream().filter(group -> group.move().isPresent()).toList());
    }
    if (notice instanceof RaftReplica.RoleChanged changed && changed.view().role() == Role.LEADER)
      leaders.put(changed.group(), node.machine.voter.nodeId());
    super.onRaftNotice(node, notice);
  }
}
