package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.membership.NodeHeartbeat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Runs nodes whose clocks a {@link ClockStory} sets wrong. It counts nodes from 0. */
final class ClockCluster extends SplitStoryCluster {
  static final long HOUR = 3_600_000;
  private static final int KEYS = 30;

  /** These nodes have the setting {@code avoid-leading}. */
  final Set<Integer> avoiding = new TreeSet<>();

  /** No heartbeat that tells a time arrives before this. */
  long silentUntilNanos;

  private final Map<Integer, Long> wrongMillis = new TreeMap<>();
  private final Map<String, Integer> leaders = new TreeMap<>();

  ClockCluster(long seed, int nodes, NodeRules rules) {
    super(seed, nodes, rules);
    replicas = nodes;
    members().forEach(SimulatedMachine::useTimeService);
    onEnvironment =
        environment -> {
          int node = members().indexOf(environment.machine);
          environment.wrongMillis = wrongMillis.getOrDefault(node, 0L);
          environment.avoidsLeading = () -> avoiding.contains(node);
        };
  }

  /** Puts keys that live for half an hour into three partitions. */
  void begin() {
    start(3);
    putKeys(HOUR / 2);
  }

  void putKeys(long ttlMillis) {
    for (int key = 0; key < KEYS; key++) {
      Operation put = new Operation.PutFor("k" + key, new byte[] {'1'}, ttlMillis, MAJORITY);
      reply(execute(0, put, OPTIONS), ClientReply.Written.class);
    }
  }

  void setAllClocks(long aheadMillis) {
    nodes().forEach(node -> setClock(node, aheadMillis));
  }

  /** Gives all partitions to one node. */
  void letLead(int leader) {
    avoiding.clear();
    nodes().filter(node -> node != leader).forEach(avoiding::add);
    until("it leads", () -> IntStream.range(0, 3).allMatch(each -> leads(leader, each)));
  }

  private boolean leads(int node, int partition) {
    return Objects.equals(leaders.get(group(partition)), node);
  }

  void setClock(int node, long aheadMillis) {
    wrongMillis.put(node, aheadMillis);
    node(node).ifPresent(running -> running.environment.wrongMillis = aheadMillis);
  }

  IdempotencyKey callersKey(String name) {
    return stampedKey(name).stamped(Optional.empty());
  }

  void restart(int node) {
    machines().crash(members().get(node), 100);
  }

  boolean leads(int node) {
    return leaders.containsValue(node);
  }

  Optional<String> skewOf(int node) {
    return node(node).orElseThrow().actors.health.clockSkew();
  }

  void requireAllKeys() {
    requireKeys(KEYS);
  }

  /** A write moves the time of its log. */
  void requireKeys(int count) {
    for (int partition = 0; partition < 3; partition++)
      put(0, keyIn(partition, 3, "other"), "1", MAJORITY);
    assertThat(content().keySet().stream().filter(key -> key.startsWith("k")))
        .as("the keys that have not expired")
        .hasSize(count);
  }

  @Override
  boolean arrives(SimulatedMachine from, Transport.Command command) {
    boolean tellsTime =
        command instanceof Transport.Send send
            && send.message() instanceof NodeHeartbeat beat
            && beat.wallMillis().isPresent();
    return !(tellsTime && world.time().nowNanos() < silentUntilNanos)
        && super.arrives(from, command);
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.RoleChanged changed && changed.view().role() == Role.LEADER)
      leaders.put(changed.group(), members().indexOf(node.machine));
    super.onRaftNotice(node, notice);
  }
}
