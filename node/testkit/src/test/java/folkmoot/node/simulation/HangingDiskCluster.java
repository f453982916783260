package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeActors;
import folkmoot.node.NodeRules;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.raft.RaftEngine;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Runs a keyspace of one partition on all nodes, with the times of production. Nodes count from 0.
 */
final class HangingDiskCluster extends SimulatedCluster {
  private static final String KEYSPACE = "data";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Holds the answer to a request, and how long it took. */
  record Result(Answer answer, long millis) {
    boolean isServed() {
      ClientReply reply = answer.clientReply().orElse(null);
      return reply instanceof ClientReply.Written
          || reply instanceof ClientReply.Found
          || (reply instanceof ClientReply.EngineAnswer engine && engine.status() == 200);
    }
  }

  private final String strategy;
  private final NodeRules rules;

  HangingDiskCluster(long seed, String strategy, NodeRules rules) {
    super(
        Machines.World.of(seed, Optional.empty()),
        new Machines.Settings(
            strategy.equals("pbft") ? 4 : 3, 0, 0, SimulatedConnections.Kind.PROMPT));
    this.strategy = strategy;
    this.rules = rules;
    startAll();
    pass(3000);
    KeyspaceSettings settings =
        new KeyspaceSettings(strategy, members().size(), 1, new TreeSet<>());
    actors(0)
        .tellCatalog(
            new Keyspaces.Asked(
                new CatalogRequest.Create(KEYSPACE, settings, TIMEOUT, system().nobody())));
    pass(3000);
    for (int node : nodes()) assertThat(put(node).isServed()).as("a first put").isTrue();
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine machine) {
    return new SimulatedEnvironment(machine, world, rules, false) {
      @Override
      public Settings settings() {
        Settings usual = super.settings();
        return settings(
            new RaftEngine.Settings(
                Conditions.TIMING,
                usual.raft().limits(),
                RaftSettings.Memory.DEFAULT,
                RaftSettings.Snapshots.DEFAULT),
            new JournalSettings(64 << 10, 16 << 10),
            PlacementSettings.DEFAULT);
      }
    };
  }

  @Override
  void onStarted(SimulatedNode node) {
    node.startCatalog(machines().voters());
  }

  List<Integer> nodes() {
    return IntStream.range(0, members().size()).boxed().toList();
  }

  private NodeActors actors(int node) {
    return node(node).orElseThrow().actors;
  }

  void hang(int node, int millis) {
    members().get(node).disk().hang(millis);
  }

  Result put(int node) {
    byte[] value = Long.toString(world.time().nowNanos()).getBytes(UTF_8);
    return ask(
        node,
        KEYSPACE,
        strategy.equals("quorum")
            ? new Operation.EngineCall(
                "put", "k", new TreeMap<>(Map.of("w", "quorum")), value, true)
            : new Operation.Put("k", value, new WriteConcern.Majority()));
  }

  Result get(int node) {
    return ask(
        node,
        KEYSPACE,
        strategy.equals("quorum")
            ? new Operation.EngineCall(
                "read", "k", new TreeMap<>(Map.of("r", "quorum")), new byte[0], false)
            : new Operation.Read("k", ReadLevel.STRONG, 0));
  }

  /** Asks as the route {@code /health/ready} does, which waits for a second. */
  String whyNotReady(int node) {
    Result result = ask(node, Keyspace.DEFAULT, new Operation.Describe(0));
    return result.millis() < 1000
            && result.answer().clientReply().orElse(null) instanceof NodeStatus status
        ? status.notReadyReason()
        : "it does not answer";
  }

  private Result ask(int node, String keyspace, Operation operation) {
    long began = world.time().nowNanos();
    AtomicReference<Answer> answer = new AtomicReference<>();
    String group = actors(node).keyspaces.find(keyspace).orElseThrow().groups().get(0).id();
    actors(node).client.submit(group, operation, RequestOptions.of(TIMEOUT), answer::set);
    while (answer.get() == null) pass(1);
    return new Result(answer.get(), (world.time().nowNanos() - began) / 1_000_000);
  }

  void pass(int millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000L, world.findings()::none);
    assertThat(world.findings().violations()).isEmpty();
  }
}
