package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Runs a paced load on nodes that a {@link SickNodeStory} makes sick. It counts nodes from 0. */
final class SickNodeCluster extends SplitStoryCluster {
  private static final int PUT_EVERY_MILLIS = 50;

  /** These nodes have the setting {@code avoid-leading}. */
  final Set<Integer> avoiding = new TreeSet<>();

  /** All timeouts have backed off by at least this factor. */
  int backOff = 1;

  /** The load goes to this node. */
  int gateway;

  /** The nodes that have won an election in any group, once for each. */
  final List<Integer> elected = new ArrayList<>();

  private final Map<String, Integer> leaders = new TreeMap<>();
  private final List<Long> putMillis = new ArrayList<>();
  private int partitions;

  SickNodeCluster(long seed, int nodes, NodeRules rules) {
    super(seed, nodes, rules);
    onEnvironment =
        environment -> {
          int node = members().indexOf(environment.machine);
          environment.avoidsLeading = () -> avoiding.contains(node);
        };
  }

  /** Creates the keyspace, and puts to its partitions in turn from now on. */
  void begin(int partitions) {
    this.partitions = partitions;
    start(partitions);
    keepPutting(0);
    pass(1000);
    elected.clear();
  }

  private void keepPutting(int partition) {
    long began = world.time().nowNanos();
    Operation put =
        new Operation.Put(keyIn(partition, partitions, "k"), new byte[] {'1'}, MAJORITY);
    send(
        gateway,
        put,
        OPTIONS,
        answer ->
            putMillis.add(
                answer.clientReply().orElse(null) instanceof ClientReply.Written
                    ? (world.time().nowNanos() - began) / 1_000_000
                    : Long.MAX_VALUE));
    world.after(PUT_EVERY_MILLIS, () -> keepPutting((partition + 1) % partitions));
  }

  // ---- illnesses

  SimulatedMachine machine(int node) {
    return members().get(node);
  }

  /** Each sync takes so much longer; 0 heals the disk. */
  void slowSyncs(int node, int millis) {
    machine(node).disk().staySlow(1000 * millis);
  }

  void hangStates(int node, int millis) {
    machine(node).life().holdStates(Duration.ofMillis(millis).toNanos());
  }

  /** From now on the node runs for 10 ms in every 100. */
  void starve(int node) {
    if (!machine(node).isAlive()) return;
    machines().pause(machine(node), 90);
    world.after(100, () -> starve(node));
  }

  /** From now on the states of whichever node this names stand still for 2 s in every 2.5. */
  void overload(IntSupplier node) {
    hangStates(node.getAsInt(), 2000);
    world.after(2500, () -> overload(node));
  }

  // ---- what a story checks

  /** Returns the node that was last elected in the first partition. */
  int leader() {
    return leaders.get(group(0));
  }

  /** Returns the first or the second node after this one. */
  int after(int node, int number) {
    return (node + number) % members().size();
  }

  /** Returns the groups in which a node was the last one to be elected. */
  List<String> ledBy(int node) {
    return leaders.keySet().stream().filter(group -> leaders.get(group) == node).toList();
  }

  boolean leadsAll(int node) {
    return ledBy(node).size() == leaders.size();
  }

  boolean isSlow(int node) {
    return node(node).filter(each -> each.actors.health.isSlow()).isPresent();
  }

  boolean isAnySlow() {
    return nodes().anyMatch(this::isSlow);
  }

  void within(int millis, String what, BooleanSupplier holds) {
    for (int passed = 0; passed < millis && !holds.getAsBoolean(); passed += 10) pass(10);
    assertThat(holds.getAsBoolean()).as("within %d ms, %s", millis, what).isTrue();
  }

  void throughout(int millis, String what, BooleanSupplier holds) {
    for (int passed = 0; passed < millis && holds.getAsBoolean(); passed += 10) pass(10);
    assertThat(holds.getAsBoolean()).as("for %d ms, %s", millis, what).isTrue();
  }

  /** Requires that the puts of the next second succeed, and that most take less than 50 ms. */
  void requireUsualPuts() {
    putMillis.clear();
    pass(1000);
    List<Long> sorted = putMillis.stream().sorted().toList();
    assertThat(sorted).as("the puts").hasSizeGreaterThan(15).doesNotContain(Long.MAX_VALUE);
    assertThat(sorted.get(sorted.size() / 2)).as("the median put").isLessThan(50);
  }

  // ---- the nodes

  @Override
  NodeRules rulesOf(SimulatedMachine machine) {
    return super.rulesOf(machine)
        .with(
            new BackOffRule() {
              @Override
              public int factor(BackOff steps) {
                return Math.max(backOff, BackOffRule.DOUBLING.factor(steps));
              }
            });
  }

  @Override
  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.RoleChanged changed && changed.view().role() == Role.LEADER) {
      leaders.put(changed.group(), members().indexOf(node.machine));
      elected.add(members().indexOf(node.machine));
    }
    super.onRaftNotice(node, notice);
  }
}
