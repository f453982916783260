package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.ReplicaFailures;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.raft.ReplicaView;
import folkmoot.node.raft.WriteLoad;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RestRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs so many groups that they go by the heartbeats of their nodes. */
final class ManyGroupsCluster extends SplitStoryCluster {
  /** Says how many partitions there are, and whether they get writes. */
  enum Scene {
    /** The nodes list their replicas, but resting groups have no grace. */
    SOME_REST(12),
    MANY_REST(54),
    BUSY(18),
    /** The nodes have too few replicas to list them, and all get writes. */
    FEW(3);

    final int partitions;

    Scene(int partitions) {
      this.partitions = partitions;
    }
  }

  /** Decides as the product does, unless a subclass changes a decision. */
  static class SoundRestRule implements RestRule {
    @Override
    public boolean mayRest(Duration quiet, Duration restAfter) {
      return RestRule.bounded().mayRest(quiet, restAfter);
    }

    @Override
    public long heard(long voiceNanos, OptionalLong pulseNanos, Duration atMost) {
      return RestRule.bounded().heard(voiceNanos, pulseNanos, atMost);
    }
  }

  private static final class WithoutLists extends SoundRestRule {
    @Override
    public boolean lists(boolean hasRole, int beatsInMessage) {
      return false;
    }

    @Override
    public boolean isListCurrent(long storedVersion, long heardVersion) {
      return false;
    }
  }

  private record Copy(int node, String group) {}

  final Scene scene;

  /** Sees each message with its sender, and returns true if it is lost. */
  BiPredicate<Integer, Transport.Send> loses = (from, send) -> false;

  /** From their next start on, these nodes neither send lists nor read them. */
  final Set<Integer> older = new HashSet<>();

  int messages;
  int preVotes;

  private final Map<Copy, ReplicaView> views = new HashMap<>();
  private final Map<Copy, Runnable> interruptions = new HashMap<>();
  private final Map<Copy, Duration> intervals = new HashMap<>();
  private final Random chance = world.lots().of("story", 0);

  ManyGroupsCluster(long seed, int nodes, Scene scene, NodeRules rules) {
    super(seed, nodes, rules);
    // With a put every 2 ms, the random delays of a simulated disk can fill a window of 64
    // messages. A follower that is so far behind rightly keeps its group from slow heartbeats.
    window = 1024;
    this.scene = scene;
  }

  /** Creates the partitions on the first three nodes, and lets them find their pace. */
  void begin() {
    found();
    create(scene.partitions, KeyspaceContent.KEYS, Set.of("node-1", "node-2", "node-3"));
    if (scene == Scene.BUSY || scene == Scene.FEW) keepWriting(0);
    settle();
    preVotes = 0;
  }

  /** Ends at any point between two heartbeats. */
  void settle() {
    pass((scene == Scene.BUSY ? 2500 : 4000) + chance.nextInt(scene == Scene.BUSY ? 250 : 1000));
  }

  private void keepWriting(int partition) {
    int node = chance.nextInt(3);
    if (node(node).flatMap(each -> each.actors.keyspaces.find(NAME)).isPresent())
      send(node, new Operation.Put(key(partition), new byte[] {'1'}, MAJORITY), OPTIONS, any -> {});
    world.after(10, () -> keepWriting((partition + 1) % scene.partitions));
  }

  String key(int partition) {
    return keyIn(partition, scene.partitions, "k");
  }

  /** Returns the node that leads the first partition. */
  int leader() {
    return nodes().filter(node -> leads(node, group(0))).findFirst().orElseThrow();
  }

  /** Returns the first or the second follower of the first partition. */
  int follower(int number) {
    return (leader() + number) % 3;
  }

  SimulatedMachine machine(int node) {
    return members().get(node);
  }

  boolean leads(int node, String group) {
    ReplicaView view = views.get(new Copy(node, group));
    return view != null && view.role() == Role.LEADER;
  }

  Duration heartbeatInterval() {
    return intervals.get(new Copy(leader(), group(0)));
  }

  boolean knowsLeader(int node) {
    ReplicaView view = views.get(new Copy(node, group(0)));
    return view != null && view.leaderId().isPresent();
  }

  boolean isLedWithout(int absent, String group) {
    return nodes().anyMatch(node -> node != absent && leads(node, group));
  }

  Stream<String> groups() {
    return keyspace().groups().stream().map(Keyspace.Group::id);
  }

  long millisUntil(String what, BooleanSupplier holds) {
    long began = millis();
    while (!holds.getAsBoolean()) {
      assertThat(millis() - began).as("milliseconds until %s", what).isLessThan(20_000);
      pass(1);
    }
    return millis() - began;
  }

  void cut(int from, int to) {
    world.network().cut(machine(from).address(), machine(to).address());
  }

  void stopReplica(int node) {
    interrupt(
        node,
        () -> {
          throw ReplicaFailures.lostState();
        });
    views.remove(new Copy(node, group(0)));
  }

  /** Runs an action inside a step of a replica of the first partition. */
  void interrupt(int node, Runnable action) {
    interruptions.put(new Copy(node, group(0)), action);
    tell(node, from -> new RaftMessage.RequestPreVote(group(0), 0, from, 0, 0));
    until("the replica refuses an old pre-vote", interruptions::isEmpty);
  }

  /** Only this replica of the first partition learns of a later term. */
  void raiseTerm(int node) {
    long term = views.get(new Copy(node, group(0))).term() + 1;
    tell(
        node,
        from -> new RaftMessage.AppendEntriesReply(group(0), term, from, false, 0, 0, 0, 0, 0));
    until("the term rises", () -> views.get(new Copy(node, group(0))).term() >= term);
  }

  private void tell(int node, Function<Voter, RaftMessage> message) {
    SimulatedMachine from = machine((node + 1) % 3);
    running(from)
        .actors
        .transport
        .tell(new Transport.Send(machine(node).voter.nodeId(), message.apply(from.voter)));
  }

  @Override
  NodeRules rulesOf(SimulatedMachine machine) {
    NodeRules rules = super.rulesOf(machine);
    return older.contains(members().indexOf(machine)) ? rules.with(new WithoutLists()) : rules;
  }

  /** So few writes make a node busy, since each costs the simulation time. */
  @Override
  WriteLoad load() {
    return scene == Scene.BUSY ? new WriteLoad(2) : super.load();
  }

  @Override
  boolean arrives(SimulatedMachine from, Transport.Command command) {
    if (!(command instanceof Transport.Send send)) return true;
    messages++;
    if (send.message() instanceof RaftMessage.RequestPreVote asked && asked.term() > 0) preVotes++;
    return !loses.test(members().indexOf(from), send) && super.arrives(from, command);
  }

  @Override
  ReplicaObserver observer(SimulatedMachine machine, String group) {
    Copy copy = new Copy(members().indexOf(machine), group);
    return new ReplicaObserver() {
      @Override
      public void role(Voter self, ReplicaView view) {
        views.put(copy, view);
      }

      @Override
      public void beatsEvery(Voter self, Duration interval) {
        intervals.put(copy, interval);
      }

      @Override
      public void sent(Voter self, Voter to, RaftMessage message) {
        if (message instanceof RaftMessage.PreVoteReply && interruptions.containsKey(copy))
          interruptions.remove(copy).run();
      }
    };
  }

  @Override
  public void ended(SimulatedMachine machine) {
    super.ended(machine);
    views.keySet().removeIf(copy -> machine(copy.node()) == machine);
  }
}
