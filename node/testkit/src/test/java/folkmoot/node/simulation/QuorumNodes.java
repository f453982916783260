package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.Engine;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SeededRandom;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.simulation.machine.VirtualTime;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.QuorumRules;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Three nodes on virtual time, and a client that keeps its answers. */
final class QuorumNodes implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(10);
  static final int PART_BYTES = 1000;

  private final VirtualTime time;
  private final ViolationLog log;
  final SimulatedNetwork network;
  final QuorumCluster cluster;
  private final SimulatedSystem system;
  private final ActorRef<ClientReply> client;
  final List<ClientReply> replies = new ArrayList<>();

  QuorumNodes(long seed, int skewMillis, QuorumRules rules, QuorumObserver observer) {
    this(
        seed,
        skewMillis,
        3,
        new QuorumCluster.Parts(ConflictPolicy.SIBLINGS, rules, 1, PART_BYTES, observer, false));
  }

  QuorumNodes(ConflictPolicy policy, QuorumObserver observer) {
    this(
        1,
        0,
        3,
        new QuorumCluster.Parts(policy, QuorumRules.standard(), 1, PART_BYTES, observer, false));
  }

  /** Makes a call. Its JSON has single quotes. */
  static Operation.EngineCall operation(String verb, String key, String level, String json) {
    boolean writes = !verb.equals("read") && !verb.equals("replicas");
    return new Operation.EngineCall(
        verb,
        key,
        new TreeMap<>(Map.of(writes ? "w" : "r", level)),
        json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
        writes);
  }

  /** Writes at the first two nodes. The third one does not know of it when this returns. */
  ClientReply writeWithoutThird(Operation write) {
    network.cutOff(address(2));
    ClientReply reply = answer(0, write);
    assertThat(status()).isEqualTo(200);
    go(Duration.ofMillis(20));
    network.rejoin(address(2));
    return reply;
  }

  /** Adds a fourth node without a copy, and writes 30 keys. */
  static QuorumNodes withSpare() {
    QuorumNodes nodes =
        new QuorumNodes(
            1,
            0,
            4,
            new QuorumCluster.Parts(
                ConflictPolicy.SIBLINGS,
                QuorumRules.standard(),
                1,
                PART_BYTES,
                QuorumObserver.NONE,
                false));
    for (int key = 0; key < 30; key++) nodes.put(0, "k" + key, "all");
    nodes.go(PATIENCE);
    nodes.replies.clear();
    return nodes;
  }

  QuorumNodes(long seed, int skewMillis, int machines, QuorumCluster.Parts parts) {
    SeededRandom lots = new SeededRandom(seed);
    time = new VirtualTime(lots);
    log = new ViolationLog(time::nowNanos);
    network = new SimulatedNetwork(time, lots);
    cluster =
        new QuorumCluster(
            new Machines.World(time, network, log, lots),
            new Machines.Settings(machines, 0, skewMillis, SimulatedConnections.Kind.SILENT),
            3,
            parts);
    cluster.startAll();
    system = cluster.system();
    client =
        system.spawn(
            Behaviors.receive(ClientReply.class)
                .onAnyMessage(reply -> {
                  replies.add(reply);
                  return Behaviors.same();
                })
                .build(),
            "client");
    go(Duration.ofSeconds(3));
  }

  void go(Duration span) {
    time.runUntil(time.nowNanos() + span.toNanos(), log::none);
    assertThat(log.none()).isTrue();
  }

  SimulatedMachine machine(int node) {
    return cluster.machines().members().get(node);
  }

  List<String> ids(int... some) {
    return Arrays.stream(some).mapToObj(node -> machine(node).voter.nodeId()).toList();
  }

  void crash(int node) {
    cluster.machines().crash(machine(node));
  }

  /** Gives a move enough time, and tells whether it has ended. */
  boolean moveEnds() {
    go(PATIENCE.multipliedBy(3));
    return cluster.group().move().isEmpty();
  }

  String address(int node) {
    return cluster.machines().members().get(node).address();
  }

  /** By how many milliseconds the clock of a node is ahead of the next one behind it. */
  long ahead(int node) {
    long own = cluster.machines().members().get(node).wallMillis();
    return cluster.machines().members().stream()
        .filter(machine -> machine != cluster.machines().members().get(node))
        .mapToLong(machine -> own - machine.wallMillis())
        .min()
        .orElseThrow();
  }

  void put(int node, String key, String level) {
    call(node, "put", key, level);
  }

  /** Returns the answer to one call. */
  ClientReply ask(int node, String verb, String key, String level) {
    replies.clear();
    call(node, verb, key, level);
    go(Duration.ofSeconds(1));
    assertThat(replies).hasSize(1);
    return replies.get(0);
  }

  int status(int node, String verb, String key, String level) {
    ask(node, verb, key, level);
    return status();
  }

  private void call(int node, String verb, String key, String level) {
    boolean writes = !verb.equals("read");
    SortedMap<String, String> parameters = new TreeMap<>(Map.of(writes ? "w" : "r", level));
    byte[] value = ("\"" + "x".repeat(100) + "\"").getBytes(StandardCharsets.UTF_8);
    send(node, new Operation.EngineCall(verb, key, parameters, value, writes));
  }

  /** Returns the answer to one operation as soon as it is there. */
  ClientReply answer(int node, Operation operation) {
    replies.clear();
    send(node, operation);
    time.runUntil(time.nowNanos() + PATIENCE.toNanos(), replies::isEmpty);
    assertThat(replies).hasSize(1);
    return replies.get(0);
  }

  void send(int node, Operation operation) {
    cluster
        .node(node)
        .map(running -> running.actors.engines.all().get(0).actor())
        .orElseThrow()
        .tell(
            new Engine.Execute(
                new ClientRequest(
                    "client",
                    replies.size() + 1,
                    QuorumCluster.GROUP,
                    operation,
                    PATIENCE,
                    client)));
  }

  /** The status of the only answer. */
  int status() {
    assertThat(replies).hasSize(1);
    assertThat(replies.get(0)).isInstanceOf(ClientReply.EngineAnswer.class);
    return ((ClientReply.EngineAnswer) replies.get(0)).status();
  }

  @Override
  public void close() {
    system.close();
  }
}
