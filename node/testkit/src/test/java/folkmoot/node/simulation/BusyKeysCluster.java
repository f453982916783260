package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Operation;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs a Raft keyspace with four partitions on three nodes that are 20 ms apart. */
final class BusyKeysCluster extends SimulatedCluster {
  static final int NODES = 3;
  static final int PARTITIONS = 4;
  static final RequestOptions OPTIONS = RequestOptions.of(Duration.ofSeconds(5));
  private static final Duration ONE_WAY = Duration.ofMillis(20);
  private static final String KEYSPACE = "bank";

  private final NodeRules rules;

  BusyKeysCluster(NodeRules rules) {
    super(
        Machines.World.of(1, Optional.empty()),
        new Machines.Settings(NODES, 0, 0, SimulatedConnections.Kind.PROMPT));
    this.rules = rules;
    startAll();
    run(Duration.ofSeconds(5));
    Duration timeout = OPTIONS.timeout();
    KeyspaceSettings settings = new KeyspaceSettings("raft", NODES, PARTITIONS, new TreeSet<>());
    askCatalog(new CatalogRequest.Create(KEYSPACE, settings, timeout, system().nobody()));
    setOneWayTime(ONE_WAY);
  }

  void setOneWayTime(Duration oneWay) {
    for (SimulatedMachine from : members())
      for (SimulatedMachine to : members())
        world.network().narrow(from.address(), to.address(), new NarrowLink(1L << 30, oneWay));
  }

  private void askCatalog(CatalogRequest request) {
    node(0).orElseThrow().actors.tellCatalog(new Keyspaces.Asked(request));
    run(Duration.ofSeconds(2));
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, rules, true) {
      @Override
      public Settings settings() {
        RaftSettings.Limits limits =
            new RaftSettings.Limits(128 << 10, 64, 8 << 20, 16 << 20, 1000, 4 << 20, 4 << 20, 1000);
        return settings(
            new RaftEngine.Settings(
                Conditions.TIMING,
                limits,
                RaftSettings.Memory.DEFAULT,
                RaftSettings.Snapshots.DEFAULT),
            new JournalSettings(4 << 20, 1 << 20, 64 << 20, 0),
            PlacementSettings.DEFAULT);
      }

      @Override
      Duration patienceOfWrites() {
        return Duration.ofSeconds(1);
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(machines().voters());
  }

  StoreClient client(int node) {
    return node(node % NODES).orElseThrow().actors.client;
  }

  Keyspace keyspace() {
    return client(0).keyspaces().find(KEYSPACE).orElseThrow();
  }

  /** Returns the first key with a prefix that is in a partition. */
  String keyIn(int partition, String prefix) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> prefix + "-" + number)
        .filter(key -> keyspace().partitionOf(key) == partition)
        .findFirst()
        .orElseThrow();
  }

  void send(int node, Operation operation, RequestOptions options, Consumer<Answer> then) {
    client(node)
        .execute(keyspace(), operation, options, told -> world.after(1, () -> then.accept(told)));
  }

  /** Lets time pass until the operation has its answer. */
  Answer await(int node, Operation operation, RequestOptions options) {
    AtomicReference<Answer> answer = new AtomicReference<>();
    send(node, operation, options, answer::set);
    while (answer.get() == null) run(Duration.ofMillis(1));
    return answer.get();
  }

  void run(Duration time) {
    world.time().runUntil(world.time().nowNanos() + time.toNanos(), world.findings()::none);
    assertThat(world.findings().violations()).isEmpty();
  }
}
