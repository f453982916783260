package folkmoot.node.simulation;

import folkmoot.node.Engines;
import folkmoot.node.NodeRules;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.Engine;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.PbftObserver;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedSignatures;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/** Nodes with one PBFT group. Some of them lie, and one may run twice under one name. */
final class PbftCluster extends KeyspaceCluster {
  /**
   * @param members how many machines are members at first; the others are spare, or a twin
   * @param adversaries by the ids of the faulty nodes
   * @param keptBytes of batches that a member keeps for others
   * @param hasFullHeap whether other groups have filled the room for batches at each node
   */
  record Parts(
      int members,
      Optional<Twins> twins,
      PbftRules rules,
      SortedMap<String, SeededAdversary> adversaries,
      PbftEpochs epochs,
      StateMachineSettings state,
      long keptBytes,
      boolean hasFullHeap,
      boolean hasRealCatalog) {}

  /** A member is sure of half of this, which is a few batches. */
  private static final long FULL_SHARE_BYTES = 8000;

  private final Parts parts;

  PbftCluster(Machines.World world, Machines.Settings settings, Parts parts) {
    super(
        world,
        settings,
        new KeyspaceSettings("pbft", parts.members(), 1, new TreeSet<>()),
        parts.hasRealCatalog());
    this.parts = parts;
  }

  SimulatedMachine machine(String nodeId) {
    return machines().member(nodeId);
  }

  Optional<StateStore> storeOf(String nodeId) {
    return node(machine(nodeId)).map(node -> node.store(GROUP));
  }

  @Override
  void onLearned(SimulatedNode node, Keyspace.Group group) {
    if (node.environment.adversary() instanceof SeededAdversary liar) liar.enter(Epoch.of(group));
  }

  @Override
  public Optional<SimulatedMachine> primary() {
    Epoch epoch = Epoch.of(group());
    return Optional.of(machine(epoch.members().primary(parts.epochs().of(epoch).highestView())))
        .filter(SimulatedMachine::isAlive);
  }

  @Override
  SimulatedEnvironment environment(SimulatedMachine running) {
    String id = running.voter.nodeId();
    Optional<String> original =
        parts.twins().filter(twins -> twins.second().equals(id)).map(Twins::first);
    return new SimulatedEnvironment(
        running, world, NodeRules.STANDARD.with(parts.rules()), parts.hasRealCatalog()) {
      @Override
      List<Engine> engines(Engines factory) {
        if (parts.hasFullHeap())
          heap().account(Share.PBFT_BATCHES).limitTo(FULL_SHARE_BYTES).add(FULL_SHARE_BYTES);
        if (parts.hasRealCatalog() && adversary() instanceof SeededAdversary liar)
          liar.enter(Epoch.of(group()));
        return withCatalog(factory, factory.pbft());
      }

      @Override
      public NodeLocation location() {
        return new NodeLocation(
            new Voter(original.orElse(id), machine.voter.diskId()), "default", "default");
      }

      @Override
      public Signatures signatures() {
        return original.map(SimulatedSignatures::new).orElseGet(machine::signatures);
      }

      @Override
      List<String> route(String nodeId) {
        return parts
            .twins()
            .map(twins -> twins.route(id, nodeId, PbftCluster.this.world.time().nowNanos()))
            .orElse(List.of(nodeId));
      }

      @Override
      public Adversary adversary() {
        return Optional.<Adversary>ofNullable(parts.adversaries().get(original.orElse(id)))
            .orElse(Adversary.NONE);
      }

      @Override
      public PbftObserver pbftObserver(Keyspace.Group group) {
        return parts.epochs().of(Epoch.of(group));
      }

      @Override
      public StateMachineSettings stateMachine() {
        return parts.state();
      }

      @Override
      public long pbftKeptBytes() {
        return parts.keptBytes();
      }
    };
  }
}
